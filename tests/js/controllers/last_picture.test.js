import assert from 'node:assert/strict';
import { createLastPicture } from '../../../static/js/controllers/last_picture.js';
import { branchOrigin } from '../../../static/js/store/branch_origin.js';
import { createCursors } from '../../../static/js/store/cursors.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { recorded } from '../recorded.js';
import { test } from '../suite.js';

const LESSON = recorded('partition');
const SANDBOX = {
  ...LESSON,
  room: 'old',
  session: { ...LESSON.session, lesson: null },
  branches: LESSON.branches.map((each) => ({ ...each, lesson: false })),
};
const LAST = SANDBOX.events.length;
const POSITION = { room: 'old', step: -1, answers: {} };

function openPage() {
  const [store, uiState] = [createStore(), createUiState()];
  const player = createPlayer(store.journal(), 1 / 50);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  const cursors = createCursors(player, lessonPlayer, store);
  function join(response) {
    store.opened(response);
    uiState.room = response.room;
    cursors.take(store.journal());
  }
  return { store, player, join, picture: createLastPicture({ store, player, lessonPlayer, uiState }, cursors) };
}

/** Leaves a room at an event, and returns its state there and the next page of the same tab. */
function reloadAt(seq, room = SANDBOX) {
  const stored = new Map();
  globalThis.sessionStorage = { getItem: (key) => stored.get(key) ?? null, setItem: stored.set.bind(stored) };
  const first = openPage();
  first.join(room);
  first.player.seekSeq(seq);
  first.picture.save(seq, null);
  return { view: first.store.journal().viewAt(seq), ...openPage() };
}

test('a reloaded page shows the state at its cursor', () => {
  for (const seq of [5, LAST - 1]) {
    const { view, store, player, picture } = reloadAt(seq);
    picture.show(POSITION);
    assert.equal(player.seq(), seq);
    assert.deepEqual(store.journal().viewAt(seq).nodes, view.nodes);
  }
});

test('a reloaded page is in the past only if it was before', () => {
  for (const seq of [5, LAST]) {
    const { player, picture } = reloadAt(seq);
    picture.show(POSITION);
    assert.equal(player.inPast(), seq < LAST);
  }
});

test('the picture of another room is not shown', () => {
  const { store, picture } = reloadAt(LAST);
  picture.show({ ...POSITION, room: 'other' });
  assert.equal(store.session(), null);
});

test('the new room replaces the picture with the whole run', () => {
  const { store, picture, join } = reloadAt(LAST);
  picture.show(POSITION);
  const excerpt = store.journal();
  join({ ...SANDBOX, room: 'new' });
  assert.notEqual(store.journal(), excerpt);
  assert.equal(store.journal().first, 1);
});

test('commands wait for the room in order, but a selection and the projector view do not', () => {
  const { picture, join } = reloadAt(LAST);
  const handled = [];
  const dispatch = picture.holding(({ type }) => handled.push(type));
  picture.show(POSITION);
  for (const type of ['command', 'select', 'project', 'undo']) dispatch({ type });
  assert.deepEqual(handled, ['select', 'project']);
  assert.equal(picture.hasHeldActions(), true);
  join({ ...SANDBOX, room: 'new' });
  picture.release();
  assert.equal(picture.hasHeldActions(), false);
  dispatch({ type: 'play' });
  assert.deepEqual(handled, ['select', 'project', 'command', 'undo', 'play']);
});

test('the picture of an experiment knows its step, and that there is a lesson to return to', () => {
  const step = LESSON.session.lesson.steps.at(-1);
  const [main] = LESSON.branches;
  const branches = [main, { ...main, id: 'b1', parent: main.id, at: step.end, lesson: false }];
  const { store, picture } = reloadAt(LAST, { ...LESSON, room: 'old', branch: 'b1', branches });
  picture.show({ ...POSITION, step: step.index });
  assert.equal(store.lesson(), null);
  assert.equal(branchOrigin(store.branches(), store.active(), store.session().lesson, -1).seq, step.end);
  assert.ok(store.branches().some(({ lesson }) => lesson));
});
