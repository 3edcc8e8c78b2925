import assert from 'node:assert/strict';
import { describeError } from '../../../static/js/lib/error_text.js';
import { setLanguage } from '../../../static/js/lib/i18n.js';
import '../english.js';
import { test } from '../suite.js';

test("shows a server error in the page's language", () => {
  const error = {
    message: 'node1 is down',
    where: 'crash',
    remedy: null,
    said: { en: 'node1 is down', zh: 'node1 已停机' },
  };
  assert.equal(describeError(error), 'node1 is down');
  setLanguage('zh', {});
  assert.equal(describeError(error), 'node1 已停机');
});

test('shows an untranslated error verbatim, with its field and hint', () => {
  setLanguage('zh', { 'error.field': '{field}：{message}', 'error.remedy': '{message}；{remedy}' });
  assert.equal(
    describeError({ message: 'it is late', remedy: 'go home', where: 'day.hour' }),
    'hour：it is late；go home',
  );
});
