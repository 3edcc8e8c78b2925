/** Tests the heartbeat interval in the form for a new sandbox. */

import assert from 'node:assert/strict';

import { t } from '../../../static/js/lib/i18n.js';
import { PROTOCOLS } from '../../../static/js/lib/protocols.js';
import { setupFields } from '../../../static/js/views/parts/setup_fields.js';
import { useHappyDom } from '../happy_dom.js';
import { all, fill } from '../room_page.js';
import { test } from '../suite.js';

const LABEL = t('rule.heartbeat_interval');

function openFields(protocol) {
  useHappyDom();
  const fields = setupFields(PROTOCOLS[protocol], () => 3);
  document.body.append(fields.root);
  return fields;
}

test('a valid interval is passed on, and an invalid one blocks the form', () => {
  const { parameters } = openFields('raft');
  for (const [input, expected, isValid] of [
    ['400 ms', { heartbeat_interval: 400 }, true],
    ['0', {}, false],
    ['200-300', {}, false],
    [' ', {}, true],
  ]) {
    fill(LABEL, input);
    assert.deepEqual(parameters(), expected, input);
    assert.equal(
      all('input, select').every((each) => each.validity.valid),
      isValid,
      input,
    );
  }
});

test('a protocol without heartbeats has no field', () => {
  assert.ok(!openFields('paxos').root.textContent.includes(LABEL));
});
