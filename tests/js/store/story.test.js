import assert from 'node:assert/strict';
import { latestMoment, lostMoments, momentsAt } from '../../../static/js/queries/run/moments.js';
import { createJournal } from '../../../static/js/store/journal.js';
import { KEYFRAME_INTERVAL } from '../../../static/js/store/keyframes.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { event, recorded } from '../recorded.js';
import { test } from '../suite.js';

/** @import { Journal } from '../../../static/js/store/journal.js' */

/** @param {object} [more] @returns {any} */
const told = (more) => ({ moment: { kind: 'event', nodes: [], say: ['x', {}], about: 1, ...more } });
/** @param {string} name */
const command = (name) => ({ kind: 'command', data: { command: { [name]: true } } });
const loss = ['lost', {}];

/** @type {Record<number, object>} */
const NOTABLE = {
  2: told({ loss }),
  3: command('heal'),
  4: told({ loss }),
  5: told(),
  6: command('advance'),
  7: told(),
  8: told({ verdict: true }),
};
const EVENTS = Array.from({ length: 4 * KEYFRAME_INTERVAL }, (_, i) => event(i + 1, NOTABLE[i + 1]));

function longJournal() {
  const journal = createJournal();
  journal.append(EVENTS);
  return journal;
}

/**
 * Returns the events of the latest moment and of the losses.
 * @param {Journal} journal
 * @param {number} [seq]
 * @param {string[]} [hidden]
 */
function shown(journal, seq = journal.last(), hidden = []) {
  const model = /** @type {any} */ ({ ...journal.story, seq, screen: { hidden } });
  return [latestMoment(model)?.seq, lostMoments(model).map((each) => each.seq)];
}

test('a loss stays beside later moments until the next action, but not before its event', () => {
  const journal = longJournal();
  assert.deepEqual(
    [1, 2, 3, 7].map((seq) => shown(journal, seq)),
    [
      [undefined, []],
      [2, [2]],
      [2, []],
      [7, [4]],
    ],
  );
});

test('eviction and forks keep the latest moments and the losses since the last action', () => {
  const journal = longJournal();
  journal.maxEvents = KEYFRAME_INTERVAL;
  journal.evictOldest(journal.last());
  assert.ok(journal.first > 8);
  assert.deepEqual(journal.story.actions, []);
  for (const each of [journal, journal.fork(journal.first)]) {
    assert.deepEqual(shown(each), [8, [4]]);
    assert.deepEqual(shown(each, each.last(), ['verdicts']), [7, [4]]);
  }
  assert.deepEqual(journal.with(EVENTS.slice(0, journal.first - 1)).story.moments, longJournal().story.moments);
});

test("a snapshot's moments are shown until later events replace them", () => {
  const whole = longJournal();
  const snapshotAt = (/** @type {number} */ seq) => ({ view: whole.viewAt(seq), seq, moments: whole.story.recap(seq) });
  for (const seq of [2, 3, 20]) {
    const store = createStore();
    store.opened({ ...recorded('sandbox'), snapshot: snapshotAt(seq), events: EVENTS.slice(seq) });
    assert.deepEqual(shown(store.journal(), seq), shown(whole, seq));
    assert.deepEqual(shown(store.journal()), shown(whole));
    store.earlier('main', { snapshot: snapshotAt(seq - 1), events: EVENTS.slice(seq - 1, seq) });
    assert.deepEqual(shown(store.journal(), seq - 1), shown(whole, seq - 1));
  }
});

test('moments that state a verdict wait while a poll is open', () => {
  const store = createStore();
  store.opened({ ...recorded('sandbox'), events: EVENTS });
  const player = createPlayer(store.journal(), 1);
  player.seekSeq(8);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  const uiState = createUiState();
  const last = () => momentsAt(createModel(store, player, lessonPlayer, uiState, () => null)).at(-1)?.seq;
  assert.equal(last(), 8);
  uiState.classroom = { ...uiState.classroom, poll: /** @type {any} */ ({ open: true }) };
  assert.equal(last(), 7);
});
