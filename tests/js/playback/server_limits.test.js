// What a page offers at the server's limits, which are lowered here so that a short run reaches them.

import assert from 'node:assert/strict';

// The lazily loaded modules are loaded now, so that their imports end within a frame.
import '../../../static/js/commands/restore_defaults.js';
import '../../../static/js/views/banners/restore_timing.js';
import '../../../static/js/views/inspect/timeline/overview.js';
import { t } from '../../../static/js/lib/i18n.js';
import { all, texts } from '../room_page.js';
import { test } from '../suite.js';
import { findButton, startPages } from './pages.js';

const SANDBOX = { sandbox: { nodes: 3, seed: 1 } };
const DRAWER = { views: ['overview', 'panel-why'] };

/** Reloads a page after a run of which the server sends only the end. */
async function joinLate(context) {
  const room = await startPages(context, { limits: { events_without_snapshot: 200, events_after_snapshot: 100 } });
  globalThis.devicePixelRatio = 1;
  const early = await room.open(SANDBOX, DRAWER);
  await early.act('pause');
  await early.run({ advance: 3000 });
  await early.act('tab', { id: 'spacetime' });
  assert.ok(!findButton('Earlier'));
  const page = await room.reload(early, DRAWER);
  assert.ok(page.model().first > 1);
  return { room, page };
}

test.slow('a late joiner loads the earlier events, and returns to one after a reload', async (context) => {
  const { room, page } = await joinLate(context);
  const { first, last, view } = page.model();
  await page.act('tab', { id: 'spacetime' });
  await room.press('Earlier');
  assert.deepEqual([page.model().first, page.model().seq], [1, first - 1]);
  await page.act('zoom', { factor: 0.5 }); // Otherwise the whole overview might be hidden.
  assert.equal(all('#overview').length, 1);
  assert.ok(!findButton('Earlier'));
  await page.act('toStart');
  assert.equal(page.model().time, 0);

  await page.act('seekSeq', { seq: 50 });
  const reloaded = await room.reload(page, DRAWER);
  assert.equal(reloaded.model().seq, 50);
  await reloaded.act('toEnd');
  assert.deepEqual([reloaded.model().seq, reloaded.model().view.nodes], [last, view.nodes]);
});

test.slow('Why? tells a late joiner that a cause has not been loaded', async (context) => {
  const { page } = await joinLate(context);
  await page.act('why', { question: { kind: 'event', seq: page.model().first + 10 } });
  assert.notEqual(all('#panel-why li').length, 0);
  assert.ok(texts('#panel-why').join().includes(t('why.before')));
});

test.slow('playback stops at the limit of messages in flight, and one button recovers', async (context) => {
  const room = await startPages(context, { limits: { messages_in_flight: 30 } });
  const page = await room.open(SANDBOX, { views: ['status'] });
  await page.act('pause');
  await page.run(
    { advance: 500 },
    { option: { heartbeat_interval: 1 } },
    { advance: 50 },
    { network: { latency: [60_000, 60_000] } },
    { advance: 20 },
  );
  assert.ok(page.model().flights.length > 30);
  await page.act('play');
  await room.until(() => findButton(t('banner.restore')));
  assert.equal(all('[role=alert]').length, 1);
  await room.press(t('banner.restore'));
  await room.until(() => page.model().flights.length < 10);
  assert.ok(!findButton(t('banner.restore')));
});
