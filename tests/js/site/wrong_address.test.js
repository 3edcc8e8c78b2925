import assert from 'node:assert/strict';
import { explainAddress } from '../../../static/js/site/wrong_address.js';
import { test } from '../suite.js';

const explain = (/** @type {string} */ url, file = '/zh/docs/index.html') =>
  explainAddress(new URL(url, 'https://school.example'), '/raft/assets/1', { file, disk: 'disk', moved: '{base}' });

test('a moved page names the base that it needs', () => {
  for (const end of ['', '/', '/index.html']) assert.equal(explain(`/~ann/course/zh/docs${end}`), '/~ann/course');
  assert.equal(explain('/raft/public/zh/docs/'), '/raft/public');
  assert.equal(explain('/', '/index.html'), '/');
});

test('a page on the disk needs a preview', () => {
  assert.equal(explain('file:///raft/zh/docs/index.html'), 'disk');
});

test('an address that is right or unknown is not blamed', () => {
  assert.equal(explain('/raft/zh/docs/'), '');
  assert.equal(explain('/raft/nowhere/', '/404.html'), '');
});
