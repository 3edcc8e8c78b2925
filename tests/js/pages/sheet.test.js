import assert from 'node:assert/strict';

import { useHappyDom } from '../happy_dom.js';
import { test } from '../suite.js';

test('a worksheet prints the address that the browser used', async () => {
  useHappyDom();
  location.href = 'https://class.example:8443/raft/lesson/gaps/sheet';
  document.documentElement.dataset.base = '/raft';
  document.body.innerHTML = '<span id="address" data-path="/lesson/gaps">http://inner/raft/lesson/gaps</span>';
  await import('../../../static/js/pages/sheet.js');
  assert.equal(document.body.textContent, 'https://class.example:8443/raft/lesson/gaps');
});
