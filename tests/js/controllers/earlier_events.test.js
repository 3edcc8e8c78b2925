import assert from 'node:assert/strict';
import { fetchAndSeek } from '../../../static/js/controllers/earlier_events.js';
import { fetchOtherRun, isBehind } from '../../../static/js/features/compare/other_run.js';
import { EMPTY } from '../../../static/js/store/changes.js';
import { createJournal } from '../../../static/js/store/journal.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { createUndo } from '../../../static/js/controllers/undo.js';
import { event, recorded } from '../recorded.js';
import { test } from '../suite.js';

/** The number of events in the room. */
const LAST = 120_000;

/** The number of events sent to a late joiner, and per request for earlier events. */
const INITIAL_EVENTS = 10_000;
const BATCH_SIZE = 50_000;

/** Returns one event per millisecond. @param {number} from @param {number} to */
const events = (from, to) =>
  Array.from({ length: to - from }, (_, i) =>
    event(from + i + 1, { time: (from + i + 1) * 1000, kind: from + i + 1 === 70_000 ? 'command' : 'applied' }),
  );

/**
 * Returns a response with `count` events up to `to` and the snapshot before them.
 * @param {number} to
 * @param {number} count
 */
function batch(to, count) {
  const seq = Math.max(0, to - count);
  return { snapshot: seq ? { view: { ...EMPTY, time: seq * 1000 }, seq } : null, events: events(seq, to) };
}

/** Returns a page that joined the room late. */
function latePage() {
  const store = createStore();
  const session = recorded('sandbox');
  const branches = [{ ...session.branches[0], last: LAST, now: LAST * 1000 }];
  store.opened({ ...session, branches, ...batch(LAST, INITIAL_EVENTS), from: LAST - INITIAL_EVENTS + 1 });
  const player = createPlayer(store.journal(), 1);
  const uiState = createUiState();
  /** @type {Array<[string, any]>} */
  const asked = [];
  const ask = async (/** @type {string} */ name, /** @type {any} */ request) => {
    asked.push([name, request]);
    if (name === 'earlier') return batch(Math.min(request.before - 1, LAST), BATCH_SIZE);
    if (name === 'resync') return { ...batch(LAST, INITIAL_EVENTS), now: LAST * 1000 };
    return { branch: 'b1', last: request.at.seq };
  };
  const room = /** @type {any} */ ({ ask });
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  const model = () => createModel(store, player, lessonPlayer, uiState, () => null);
  return { store, player, uiState, room, changed() {}, asked, model };
}

test.slow('fetches earlier events until the requested one is loaded', async () => {
  const page = latePage();
  assert.equal(page.model().first, LAST - INITIAL_EVENTS + 1);
  await fetchAndSeek(page, 50_000);
  assert.deepEqual([page.model().seq, page.model().first, page.model().time], [50_000, 10_001, 50_000_000]);
  await fetchAndSeek(page, 60_000);
  assert.equal(page.asked.length, 2, 'loaded events are not fetched again');
});

test('keeps the cursor in place if the user seeks while earlier events load', async () => {
  const page = latePage();
  const back = fetchAndSeek(page, 50_000);
  page.player.seekSeq(LAST);
  await back;
  assert.equal(page.player.seq(), LAST);
});

test('a branch forked before the first loaded event is marked as partial', () => {
  const { store, player, model } = latePage();
  const at = LAST - INITIAL_EVENTS;
  store.branched({ ...store.branches()[0], id: 'b1', parent: 'main', at, last: at }, 'b1');
  player.use(store.journal());
  assert.deepEqual([model().events.length, model().first, model().partial], [0, at + 1, true]);
});

test('undoes a command that is no longer loaded', async () => {
  const page = latePage();
  const { undo } = createUndo({ ...page, arrival: async () => {} });
  assert.equal(await undo(), true);
  assert.deepEqual(page.asked.at(-1), ['fork', { at: { branch: 'main', seq: 69_999 } }]);
});

test.slow('comparing with a long branch fetches only the time range of the current run', async () => {
  const { store, model, room } = latePage();
  const main = store.branches()[0];
  for (const [first, at] of [
    [1, 30_000],
    [25_001, 30_000],
    [32_001, 30_000],
  ]) {
    const own = createJournal(first > 1 ? { ...EMPTY, seq: first - 1, time: (first - 1) * 1000 } : undefined);
    own.append(events(first - 1, 35_000));
    const branches = [main, { ...main, id: 'b1', parent: 'main', at, last: 35_000 }];
    const page = { ...model(), branch: 'b1', branches, span: /** @type {[number, number]} */ ([0, own.end()]) };
    const other = await fetchOtherRun(room.ask, { ...page, timeAt: own.timeAt }, own, 'branch:main');
    assert.ok(other.journal.timeAt(0) <= own.timeAt(0), `from ${first}: starts no later than this run`);
    assert.ok(other.journal.now() > own.now() && other.journal.last() < LAST, 'extends slightly past this run');
    assert.equal(isBehind(other, { ...page, timeAt: own.timeAt }), false);
  }
});
