import assert from 'node:assert/strict';
import { CLIENT_ICONS } from '../../../../../static/js/ui/client_icons.js';
import { clientEventIcon, createClientLane } from '../../../../../static/js/views/inspect/timeline/client_lane.js';
import { lastMessageText } from '../../../../../static/js/stage/clients.js';
import { event, journalOf, recorded } from '../../../recorded.js';
import { test } from '../../../suite.js';

test('each kind of client event has a distinct icon', () => {
  const icon = (/** @type {string} */ kind, /** @type {object} */ data) => clientEventIcon(event(1, { kind, data }));
  assert.equal(icon('client_request', { attempt: 1 }), 'request');
  assert.equal(icon('client_request', { attempt: 2 }), 'retry');
  assert.equal(icon('client_reply', { outcome: 'ok' }), 'ok');
  assert.equal(icon('client_reply', { outcome: 'failed', hint: 'node1' }), 'redirect');
  assert.equal(icon('client_reply', { outcome: 'failed', hint: null }), 'failed');
  assert.equal(icon('client_timed_out', {}), 'timeout');
  assert.equal(icon('client_gave_up', { outcome: 'unknown' }), 'unknown');
  assert.equal(icon('applied', {}), null);
  const icons = Object.values(CLIENT_ICONS);
  assert.equal(new Set(icons).size, icons.length);
});

test('the lane shows client events at their times and takes no space when empty', () => {
  const journal = journalOf(recorded('partition'));
  const lane = createClientLane();
  /** @type {any} */
  const model = { events: journal.events, event: journal.event, first: 1, last: journal.last(), pOf: journal.pOf };
  const all = lane.all(model);
  assert.deepEqual(
    all.map(({ icon, node }) => `${icon} ${node}`),
    ['request node1', 'ok node1'],
  );
  assert.equal(all[0].p, journal.pOf(all[0].seq));
  assert.ok(lane.room(model, 1) > 0);
  const silent = { ...model, events: journal.events.slice(0, 50), last: 50 };
  assert.equal(createClientLane().room(silent, 1), 0);
});

test("a client's label shows the attempt number of a retry", () => {
  const client = /** @type {any} */ ({
    id: 'c',
    request: { op: 'set', key: 'x', value: 1 },
    outcome: 'waiting',
    attempt: 3,
  });
  assert.equal(lastMessageText(client), 'x=1 … retry (3)');
  assert.equal(lastMessageText({ ...client, attempt: 1 }), 'x=1 …');
});
