// The links of Share, and the moment that each one opens, with the real server and a fake clock.

import assert from 'node:assert/strict';

import { parseRunFragment, unpack } from '../../../static/js/features/share/packing.js';
import { createShare } from '../../../static/js/features/share/share.js';
import { test } from '../suite.js';
import { until } from '../until.js';
import { startPages } from './pages.js';

const momentOf = (page) => ['branch', 'seq', 'view'].map((field) => page.model()[field]);

/** Opens Share on a page, and returns the address in each of its rows. */
async function linksOf(page) {
  const ask = async (_name, request) => ({ session: await page.save(request) });
  createShare({ model: page.model, ask, draft: null }).show(null);
  const popover = document.getElementById('share');
  const urlIn = (row) => popover.querySelector(`[data-link=${row}] input`).value;
  await until(() => urlIn('run'));
  popover.remove();
  return { moment: new URL(urlIn('moment')), run: new URL(urlIn('run')) };
}

const queryOf = ({ searchParams }) => Object.fromEntries(searchParams);

async function openAtStep9(context) {
  const room = await startPages(context);
  const page = await room.open({ lesson: 'partition', query: { step: '9' } }, { reducesMotion: true });
  return { room, page };
}

/** Crashes the leader, and goes back by one event. */
async function fork(page) {
  await page.act('command', { command: { crash: 'node1' } });
  await page.act('pause');
  await page.act('toEnd');
  await page.act('seekSeq', { seq: page.model().last - 1 });
  assert.ok(page.model().view.nodes.node1.crashed);
}

test.slow("the link to a lesson's step opens the same event in a room of its own", async (context) => {
  const { room, page } = await openAtStep9(context);
  await page.act('seekSeq', { seq: page.model().seq - 1 });
  const { moment } = await linksOf(page);
  assert.equal(moment.pathname + moment.search, `/lesson/partition?step=9&event=${page.model().seq}`);
  assert.deepEqual(momentOf(await room.open({ lesson: 'partition', query: queryOf(moment) })), momentOf(page));
});

test.slow("a viewer opens an experiment's event, even after the room has switched branches", async (context) => {
  const { room, page } = await openAtStep9(context);
  await fork(page);
  const [shared, { moment }] = [momentOf(page), await linksOf(page)];
  const address = { room: moment.pathname.replace('/room/', ''), query: queryOf(moment) };
  const viewer = await room.open(address);
  assert.deepEqual([viewer.model().role, ...momentOf(viewer)], ['viewer', ...shared]);
  assert.equal((await linksOf(viewer)).moment.href, moment.href);

  await page.act('branch', { id: 'main' });
  assert.deepEqual(momentOf(await room.open(address)), shared);
  assert.equal(page.model().branch, 'main');
});

test.slow('a saved experiment opens at its moment, and leads back to its step of the lesson', async (context) => {
  const { room, page } = await openAtStep9(context);
  await fork(page);
  const session = await unpack(parseRunFragment((await linksOf(page)).run.hash));
  const copy = await room.open({ session, query: { event: session.moment.event } });
  assert.deepEqual([copy.model().role, ...momentOf(copy)], ['presenter', ...momentOf(page)]);
  assert.deepEqual(
    copy.model().branches.map(({ name }) => name),
    ['The lesson', 'What if 1'],
  );
  await copy.act('forward');
  assert.deepEqual([copy.model().branch, copy.model().step], ['main', 8]);
});
