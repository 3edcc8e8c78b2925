/** Tests that the marks of a slide are true and complete, in runs of what lecturers do. */

import assert from 'node:assert/strict';
import { drawSlides, hasSlides } from '../../../../static/js/features/export/slide.js';
import { PROTOCOLS } from '../../../../static/js/queries/cluster/protocols.js';
import { LECTURE_RUNS, SAMPLE_RUNS, openLectureRun, runName } from '../../lecture_runs.js';
import { openBareRoom } from '../../room_page.js';
import { frozen } from '../../split_brain.js';
import { sampleOf, test } from '../../suite.js';
import { assertTrue, deckOf, marksIn, openLedRoom, readingOf } from './slide_decks.js';

for (const run of sampleOf(LECTURE_RUNS, SAMPLE_RUNS)) {
  if (!hasSlides({ protocol: PROTOCOLS[run.protocol] })) continue;
  test.slow(`every mark is true, and no commit or answered read lacks one: ${runName(run)}`, async () => {
    assertTrue(deckOf(await openLectureRun(run)), runName(run));
  });
}

const WRITE = { write: { key: 'x', value: 1, to: 'node1' } };
const READ = { read: { key: 'x', to: 'node1' } };

/** Lists the words of a run's marks of one kind. */
const textsOf = (room, kind) =>
  deckOf(room)
    .columns.flatMap(marksIn)
    .flatMap((mark) => (mark.kind === kind ? mark.text : []));

test("the reply to a write is not taken for the client's later read", async () => {
  const room = await openLedRoom();
  await room.run(WRITE, READ, { advance: 200 });
  assert.deepEqual(textsOf(room, 'client'), ['read x', 'reads x=1']);
});

test('a read is answered although its client has written since', async () => {
  const room = await openLedRoom();
  await room.run(READ, WRITE, { advance: 200 });
  assert.deepEqual(textsOf(room, 'client'), ['read x', 'reads x=1']);
});

test('a deposed leader fails the read and leaves the write unknown', async () => {
  const room = await openLedRoom();
  await room.run({ isolate: 'node1' }, READ, WRITE, { advance: 600 }, { heal: true }, { advance: 200 });
  assert.deepEqual(textsOf(room, 'client'), ['read x', 'x=1: result unknown', 'read x fails']);
});

test('a failed compare-and-set is not called a failed write', async () => {
  const room = await openLedRoom();
  await room.run(WRITE, { cas: { key: 'x', expected: 0, value: 1 } }, { advance: 200 });
  assert.deepEqual(textsOf(room, 'client'), ['x: 0→1 fails']);
});

test('a leader that removes itself commits, and then steps down', async () => {
  const room = await openLedRoom();
  await room.run(WRITE, { advance: 200 }, { remove_node: 'node1' }, { advance: 100 });
  assert.match(readingOf(room).at(-1), /^node1 commits .* \(#2\), node1 steps down$/);
});

test('a commit names its entry although a snapshot compacts it at once', async () => {
  const room = await openLedRoom({ options: { snapshot_threshold: 1 } });
  await room.run(WRITE, { advance: 200 });
  assert.deepEqual(textsOf(room, 'outcome'), ['leader t1', 'commits x=1']);
});

test('Multi-Paxos strikes out a value that another one replaces', async () => {
  const room = await openLedRoom({ protocol: 'multipaxos' });
  await room.run({ isolate: 'node1' }, WRITE, { timeout: 'node2' }, { advance: 100 });
  await room.run({ write: { key: 'z', value: 3, to: 'node2' } }, { advance: 100 }, { heal: true }, { advance: 300 });
  assert.deepEqual(textsOf(room, 'deleted'), ['x=1']);
  assert.match(readingOf(room).at(-1), /node1 x=1 \(#1\), node1 .*z=3/);
});

/** Opens a Paxos sandbox in which node1 has begun to propose the value 7. */
async function openProposal() {
  const room = await openBareRoom({ sandbox: { protocol: 'paxos', nodes: 3, seed: 1 } });
  await room.run({ write: { key: 'x', value: 7, to: 'node1' } });
  return room;
}

/** Lists the nodes whose promises are marked as late. */
const lateNodes = (room) =>
  deckOf(room)
    .columns.flatMap(marksIn)
    .flatMap(({ node, note }) => (/too late/.test(note) ? node : []));

test('every Paxos node accepts a pair of a ballot and a value, and learns the value', async () => {
  const room = await openProposal();
  await room.run({ advance: 200 });
  assert.deepEqual(textsOf(room, 'accept'), Array(3).fill('accept (11, 7)'));
  assert.deepEqual([...textsOf(room, 'outcome'), ...textsOf(room, 'plain')], Array(3).fill('learns 7'));
});

test('a promise is marked as late once it has arrived without being counted', async () => {
  const room = await openProposal();
  const promise = (from) => ({ from, to: 'node1', type: 'Prepare' });
  await room.run({ deliver: 'all' }, { duplicate: promise('node3') }, { deliver: promise('node3') });
  assert.deepEqual(lateNodes(room), []);
  await room.run({ advance: 200 });
  assert.deepEqual(lateNodes(room), ['node2']);
});

test("the promise that a duel's winner seems to ignore is marked as late", async () => {
  const room = await openBareRoom({ sandbox: { protocol: 'paxos', seed: 4 } });
  await room.run({ duel: ['node1', 'node2'] }, { advance: 2000 });
  assert.ok(
    readingOf(room).some((column) => /node1 promise \d+ \(reports \(11, ann\), arrives too late\)/.test(column)),
  );
});

test.slow('a slide gives no times while timers are fired by hand', async () => {
  function hasTimes(room) {
    const slides = drawSlides(frozen(room), { seen: room.model().last, theme: 'light', legend: false });
    return slides.some(({ svg }) => />[\d,.]+\sms</.test(svg));
  }
  assert.equal(hasTimes(await openBareRoom({ lesson: 'partition' })), false);
  assert.equal(hasTimes(await openLedRoom()), true);
});

test('a snapshot that arrives too late is marked as ignored', async () => {
  const room = await openLedRoom();
  await room.run({ isolate: 'node3' }, WRITE, { advance: 40 }, { snapshot: 'node1' }, { heal: true });
  await room.run({ heartbeat: 'node1' }, { duplicate: 'all' }, { advance: 100 });
  assert.ok(textsOf(room, 'plain').includes('ignores snapshot'));
  assertTrue(deckOf(room), 'a late snapshot');
});

test("a deposed leader's snapshot is rejected for its term, even if it is also too late", async () => {
  const room = await openLedRoom();
  await room.run({ isolate: 'node3' }, WRITE, { advance: 40 }, { snapshot: 'node1' }, { heal: true });
  const snapshot = { to: 'node3', type: 'InstallSnapshot' };
  await room.run({ heartbeat: 'node1' }, { deliver: snapshot }, { heartbeat: 'node1' });
  await room.run({ timeout: 'node3' }, { deliver: snapshot });
  assert.deepEqual(textsOf(room, 'refusal'), ['rejects']);
  assertTrue(deckOf(room), 'a stale snapshot');
});
