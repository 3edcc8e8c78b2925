import assert from 'node:assert/strict';

import { preferredLanguage, rememberLanguage } from '../../../static/js/site/site_language.js';
import { test } from '../suite.js';

const OFFERED = ['en', 'zh'];

function emptyStorage() {
  const items = new Map();
  return () => ({
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, text) => items.set(key, text),
    removeItem: (key) => items.delete(key),
  });
}

test('a page whose path names no language opens in the first language of the browser that the site has', () => {
  const opened = [['zh-CN', 'en'], ['fr', 'ZH-TW'], ['en-US', 'zh'], ['fr'], []].map((accepted) =>
    preferredLanguage('en', OFFERED, accepted, emptyStorage()),
  );
  assert.deepEqual(opened, ['zh', 'zh', 'en', 'en', 'en']);
});

test("a choice overrides the browser's language, and a path that names a language overrides both", () => {
  const storage = emptyStorage();
  rememberLanguage('en', storage);
  assert.equal(preferredLanguage('en', OFFERED, ['zh'], storage), 'en');
  assert.equal(preferredLanguage('zh', OFFERED, ['en'], storage), 'zh');
  rememberLanguage('zh', storage);
  assert.equal(preferredLanguage('en', OFFERED, ['en'], storage), 'zh');
});

test('English stays reachable if storage is blocked', () => {
  const blocked = () => assert.fail('blocked');
  assert.equal(preferredLanguage('en', OFFERED, ['zh'], blocked), 'en');
});
