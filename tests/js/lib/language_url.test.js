import assert from 'node:assert/strict';

import { urlInLanguage } from '../../../static/js/lib/language_url.js';
import { useHappyDom } from '../happy_dom.js';
import { test } from '../suite.js';

/** Returns the URL in `code` of a page at `url`. Only a static site has `roots`. */
function switched(url, code, base = '', roots = null) {
  useHappyDom();
  location.href = `http://localhost${url}`;
  document.documentElement.dataset.base = base;
  if (roots) document.head.innerHTML = `<meta name="roots" content='${JSON.stringify(roots)}'>`;
  return urlInLanguage(code);
}

test('a server takes the language from the query', () => {
  assert.equal(switched('/edit?a=1#b', 'zh'), '/edit?a=1&lang=zh#b');
});

test('a static site has a folder for each language', () => {
  const roots = { en: '/raft', zh: '/raft/zh' };
  assert.equal(switched('/raft/edit/?lang=zh&a=1#b', 'zh', '/raft', roots), '/raft/zh/edit/?a=1#b');
  assert.equal(switched('/raft/zh/', 'en', '/raft/zh', roots), '/raft/');
});

test('repeated slashes cannot lead to another host', () => {
  assert.equal(switched('/zh//edit/', 'en', '/zh', { en: '', zh: '/zh' }), '/edit/');
});

test('a link may spell the base differently', () => {
  const roots = { en: '/~ann/raft', zh: '/~ann/raft/zh' };
  assert.equal(switched('/%7Eann/raft/edit/?lang=zh', 'zh', roots.en, roots), '/~ann/raft/zh/edit/');
  assert.equal(switched('/%7eann//raft/zh/edit/', 'en', roots.zh, roots), '/~ann/raft/edit/');
});
