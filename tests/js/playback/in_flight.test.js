// The stop at the limit of messages in flight, with the real server and a fake clock.

import assert from 'node:assert/strict';

import { errorReporter, showsFlightLimit } from '../../../static/js/lib/error_text.js';
import { changedSettings } from '../../../static/js/queries/cluster/changed_settings.js';
import '../../../static/js/views/tools/random_faults.js'; // Loaded now, so that lazy imports end within a frame.
import '../../../static/js/commands/restore_defaults.js';
import { createRestoreTiming } from '../../../static/js/views/banners/restore_timing.js';
import { test } from '../suite.js';
import { startPages } from './pages.js';

test.slow('a run with too many messages in flight plays only after the offered action', async (context) => {
  const room = await startPages(context);
  const page = await room.open({ sandbox: { nodes: 9, seed: 1, options: { conflict_hints: true } } });
  const action = createRestoreTiming(page.dispatch);
  function isOffered() {
    action.update(page.model());
    return !action.root.hidden;
  }
  const timeouts = Object.fromEntries(page.model().nodes.map((id) => [id, 60_000]));
  const commands = [
    { advance: 500 },
    { option: { heartbeat_interval: 1, election_timeouts: timeouts } },
    { advance: 50 },
    { network: { latency: [60_000, 60_000] } },
    { advance: 650 },
  ];
  await page.act('gesture', { commands });
  await room.until(isOffered);

  await page.act('toEnd');
  const { last, flights } = page.model();
  assert.equal(flights.length, 500);
  for (const type of ['play', 'randomFaults', 'play']) {
    await page.act('dismissError');
    assert.ok(!isOffered());
    await page.act(type);
    await room.until(() => isOffered() && !page.model().randomFaults);
    assert.equal(page.model().last, last, type);
  }

  action.root.querySelector('.primary').click();
  await room.until(() => page.model().live && Object.keys(page.model().view.messages).length < 100);
  const { timing, options } = changedSettings(page.model());
  assert.deepEqual([timing, options.map(({ name }) => name), isOffered()], [[], ['conflict_hints'], false]);
});

test('a canceled command offers the same action as stopped playback', () => {
  const error = Object.assign(new Error('canceled'), { kind: 'flight.canceled' });
  const uiState = { error: null, refusal: null };
  errorReporter(uiState, () => {})(error);
  assert.ok(showsFlightLimit(uiState));
});

test.slow('playback that another page starts clears the stop, but no other error', async (context) => {
  const room = await startPages(context);
  const page = await room.open({ sandbox: { nodes: 3, seed: 1 } });
  const other = await room.open({ room: page.model().room, token: page.token() });
  page.receive({ name: 'notice', body: { kind: 'flight.limit', message: 'stopped' } });
  await other.act('pause');
  assert.equal(page.model().error, 'stopped');
  await other.act('play');
  assert.deepEqual([page.model().error, page.model().notice], [null, null]);

  await other.act('pause');
  await page.act('command', { command: { crash: 'node9' } });
  await other.act('play');
  assert.ok(page.model().error);
});
