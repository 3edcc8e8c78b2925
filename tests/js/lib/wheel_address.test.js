import assert from 'node:assert/strict';

import { showWheelAddress } from '../../../static/js/lib/wheel_address.js';
import { useHappyDom } from '../happy_dom.js';
import { test } from '../suite.js';

test('the install command names the host that served the page', () => {
  useHappyDom();
  location.href = 'https://example.edu:8443/raft/zh/docs/lab/?lang=zh#stages';
  showWheelAddress(); // Most pages have no command.
  document.body.innerHTML = '<span id="wheel-address" data-path="/raft/a.whl">placeholder</span>';
  showWheelAddress();
  assert.equal(document.body.textContent, 'https://example.edu:8443/raft/a.whl');
});
