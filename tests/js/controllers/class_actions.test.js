import assert from 'node:assert/strict';
import test from 'node:test';
import { withClassActions } from '../../../static/js/controllers/class_actions.js';
import { createDispatch } from '../../../static/js/lib/dispatch.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { recorded } from '../recorded.js';

/**
 * A page in a room, without a screen. What it does is noted in `done`, what it asks the room in `asked`.
 * @param {'lesson'|'sandbox'} kind
 * @param {'presenter'|'viewer'} role
 * @param {Record<string, any>} [more]
 */
function page(kind, role, more = {}) {
  const answer = { ...recorded(kind === 'lesson' ? 'partition' : 'sandbox'), role, ...more };
  const store = createStore();
  store.opened(answer);
  const player = createPlayer(store.journal(), 1);
  const uiState = createUiState();
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  if (kind === 'lesson') lessonPlayer.go(0);
  uiState.connection = 'open';
  uiState.room = 'r';
  /** @type {Array<[string, any]>} */
  const asked = [];
  /** @type {string[]} */
  const done = [];
  /** @type {Array<() => void>} */
  const later = [];
  const note = (/** @type {any} */ action) => void done.push(action.type);
  /** @type {any} */
  const handlers = new Proxy(
    {
      next: () => (done.push('next'), lessonPlayer.next(0)),
      seekSeq: (/** @type {{seq: number}} */ { seq }) => player.seekSeq(seq),
      select: (/** @type {any} */ { selection }) => (done.push('select'), (uiState.selection = selection)),
    },
    { get: (own, name) => /** @type {any} */ (own)[name] ?? note },
  );
  const classroom = withClassActions(
    {
      store,
      player,
      lessonPlayer,
      uiState,
      now: () => 0,
      changed() {},
      room: /** @type {any} */ ({
        ask: async (/** @type {string} */ name, /** @type {any} */ request) => {
          asked.push([name, request]);
          return { ok: true, room: 'own', token: 'secret', code: '1234567' };
        },
        visit: async (/** @type {string} */ id) => store.activate(id),
      }),
      keepToken: (room, token) => void done.push(`token ${room} ${token}`),
      compareWith: (what) => void done.push(`compare ${what}`),
      showTeaching: () => void done.push('panel'),
      leave: (address) => void done.push(address),
      later: (call) => void later.push(call),
    },
    handlers,
  );
  classroom.opened(/** @type {any} */ (answer), false, false, null);
  const dispatch = createDispatch(
    /** @type {any} */ (new Proxy(classroom.handlers, { get: (own, name) => /** @type {any} */ (own)[name] ?? note })),
  );
  /** @type {any} */
  const model = () => ({
    lesson: store.lesson(),
    branch: store.active(),
    step: lessonPlayer.step(),
    playing: false,
    answers: uiState.answers,
  });
  const settle = async () => {
    for (let i = 0; i < 10; i += 1) await Promise.resolve();
  };
  return { store, player, lessonPlayer, uiState, asked, done, later, classroom, dispatch, model, settle };
}

const PLACE = {
  branch: 'main',
  seq: null,
  rate: 1,
  outcome: null,
  selection: null,
  why: null,
  tab: null,
  compare: null,
};

test('a student is where the teacher is: at the step, the moment, the panel and the comparison', async () => {
  const { classroom, lessonPlayer, player, uiState, store, done, settle } = page('lesson', 'viewer');
  const steps = /** @type {any} */ (store.lesson()).steps;
  classroom.placed({ ...PLACE, step: 4, seq: steps[4].end, tab: 'panel-events', compare: 'paper' });
  await settle();
  assert.equal(lessonPlayer.step(), 4);
  assert.equal(player.seq(), steps[4].end);
  assert.equal(uiState.tab, 'panel-events');
  assert.ok(done.includes('compare paper'));
  classroom.placed({ ...PLACE, step: 4, seq: steps[4].start });
  await settle();
  assert.equal(player.seq(), steps[4].start);
  classroom.placed({ ...PLACE, step: 5, seq: steps[5].end, goes: true });
  await settle();
  assert.equal(lessonPlayer.step(), 4, 'the moment was another one, so it jumps and does not play');
});

test('the next step is played and not jumped to', async () => {
  const { classroom, lessonPlayer, player, store, settle } = page('lesson', 'viewer');
  const steps = /** @type {any} */ (store.lesson()).steps;
  classroom.placed({ ...PLACE, step: 1, seq: steps[1].end, goes: true });
  await settle();
  assert.equal(lessonPlayer.step(), 1);
  assert.equal(player.target(), steps[1].end);
  assert.ok(player.moving());
});

test('who looks around alone is left alone, until the way back', async () => {
  const { classroom, dispatch, lessonPlayer, uiState, store, settle } = page('lesson', 'viewer');
  const steps = /** @type {any} */ (store.lesson()).steps;
  assert.ok(uiState.classroom.following);
  dispatch({ type: 'seekSeq', seq: 3 });
  assert.ok(!uiState.classroom.following);
  classroom.placed({ ...PLACE, step: 6, seq: steps[6].end });
  await settle();
  assert.equal(lessonPlayer.step(), 0);
  dispatch({ type: 'followClass' });
  await settle();
  assert.equal(lessonPlayer.step(), 6);
});

test('a teacher tells where the page is, if there is anybody', async () => {
  const { classroom, dispatch, asked, later, model, settle } = page('lesson', 'presenter');
  classroom.part.update(model());
  assert.equal(asked.length, 0);
  classroom.told({ taught: true, away: false, acts: [], question: null, code: '1234567', people: 1, helpers: 0 });
  classroom.part.update(model());
  assert.equal(asked[0][0], 'show');
  assert.equal(asked[0][1].place.step, 0);
  dispatch({ type: 'next' });
  classroom.part.update(model());
  assert.equal(asked.length, 1, 'not more often than anybody could see');
  later.shift()?.();
  await settle();
  assert.equal(asked[1][1].place.step, 1);
});

test('of two devices that steer, the one that was used last leads', async () => {
  const { classroom, dispatch, asked, lessonPlayer, store, model, settle, later } = page('lesson', 'presenter');
  const steps = /** @type {any} */ (store.lesson()).steps;
  classroom.told({ taught: true, away: false, acts: [], question: null, code: '1', people: 1, helpers: 1 });
  classroom.placed({ ...PLACE, step: 2, seq: steps[2].end });
  await settle();
  classroom.part.update(model());
  assert.equal(lessonPlayer.step(), 2);
  assert.equal(asked.length, 0);
  dispatch({ type: 'next' });
  classroom.part.update(model());
  for (const call of later.splice(0)) call();
  assert.equal(asked.find(([name]) => name === 'show')?.[1].place.step, 3);
});

test('a question of the lesson is put to the class once, and ends with the step', async () => {
  const { classroom, dispatch, asked, lessonPlayer, store, model, settle } = page('lesson', 'presenter');
  const steps = /** @type {any} */ (store.lesson()).steps;
  const at = steps.findIndex((/** @type {any} */ { ask, predict }) => ask || predict);
  const told = { taught: true, away: false, acts: [], code: '1', people: 3, helpers: 0 };
  classroom.told({ ...told, question: null });
  lessonPlayer.go(at);
  classroom.part.update(model());
  classroom.part.update(model());
  const questions = () => asked.filter(([name]) => name === 'ask');
  assert.equal(questions().length, 1);
  const { question } = questions()[0][1];
  assert.equal(question.step, at);
  assert.equal(question.choices[question.right], (steps[at].ask ?? steps[at].predict).answer);
  classroom.told({ ...told, question: { id: 1, open: true, ...question } });
  dispatch({ type: 'next' });
  await settle();
  classroom.part.update(model());
  assert.deepEqual(asked.find(([name]) => name === 'close')?.[1], { question: 1 });

  const ended = { id: 1, open: false, ...question };
  classroom.told({ ...told, question: { ...ended, counts: question.choices.map(() => 0) } });
  lessonPlayer.go(at);
  classroom.part.update(model());
  assert.equal(questions().length, 2, 'nobody had answered, so it is put again');

  dispatch({ type: 'next' });
  await settle();
  classroom.part.update(model());
  classroom.told({ ...told, question: { id: 2, open: true, ...question } });
  classroom.part.update(model());
  classroom.part.update(model());
  const closed = asked.filter(([name]) => name === 'close').map(([, request]) => request);
  assert.deepEqual(closed, [{ question: 1 }, { question: 2 }], 'the teacher has gone on before it came');
});

test('the answers disappear for everybody once the teacher has gone on or put them away', async () => {
  const question = { id: 3, open: false, text: '?', choices: ['a'], counts: [1] };
  const told = { taught: true, away: false, acts: [], question, code: '1', people: 1, helpers: 0 };
  const teacher = page('lesson', 'presenter');
  teacher.classroom.told(told);
  teacher.classroom.part.update(teacher.model());
  assert.equal(teacher.uiState.classroom.dismissed, 0);
  teacher.lessonPlayer.go(2);
  teacher.classroom.part.update(teacher.model());
  teacher.classroom.part.update(teacher.model());
  for (const call of teacher.later.splice(0)) call();
  const { place } = teacher.asked.filter(([name]) => name === 'show').at(-1)?.[1] ?? {};
  assert.equal(place.dismissed, 3);
  const late = page('lesson', 'viewer', { place });
  assert.equal(late.uiState.classroom.dismissed, 3);
  const there = page('lesson', 'viewer');
  there.classroom.placed(place);
  assert.equal(there.uiState.classroom.dismissed, 3);
});

test('who has only looked at something on the stage follows again', async () => {
  const { dispatch, uiState } = page('lesson', 'viewer');
  const look = () => dispatch({ type: 'select', selection: { kind: 'node', id: 'node2' } });
  look();
  assert.ok(!uiState.classroom.following);
  dispatch({ type: 'select', selection: null });
  assert.ok(uiState.classroom.following);
  look();
  dispatch({ type: 'seekSeq', seq: 3 });
  dispatch({ type: 'select', selection: null });
  assert.ok(!uiState.classroom.following);
});

test('an answer counts for oneself once the question is closed', async () => {
  const { classroom, dispatch, asked, uiState, settle } = page('lesson', 'viewer');
  const question = { id: 4, open: true, text: '?', choices: ['a', 'b'], kind: /** @type {const} */ ('ask'), step: 2 };
  classroom.told({ taught: true, away: false, acts: [], question });
  dispatch({ type: 'replyClass', choice: 1 });
  await settle();
  assert.deepEqual(asked, [['reply', { question: 4, choice: 1 }]]);
  assert.deepEqual(uiState.answers, {});
  classroom.told({ taught: true, away: false, acts: [], question: { ...question, open: false, counts: [0, 1] } });
  assert.deepEqual(uiState.answers, { 2: 1 });
});

test('a click on a server answers a question about servers, and opens no menu', async () => {
  const { classroom, dispatch, asked, done, settle } = page('sandbox', 'viewer');
  const question = { id: 1, open: true, text: '?', choices: ['node1', 'node2'], kind: /** @type {const} */ ('nodes') };
  classroom.told({ taught: true, away: false, acts: [], question });
  dispatch({ type: 'select', selection: { kind: 'node', id: 'node2' } });
  await settle();
  assert.deepEqual(asked, [['reply', { question: 1, choice: 1 }]]);
  assert.ok(!done.includes('select'));
});

test('who watches tries things in a room of their own', async () => {
  const { dispatch, asked, done, settle } = page('lesson', 'viewer');
  dispatch({ type: 'tryOut' });
  await settle();
  assert.equal(asked[0][0], 'copy');
  assert.deepEqual(done, ['token own secret', '/room/own?class=r']);
});

test('a question that nobody can answer any more disappears with the room', () => {
  const { classroom, uiState, model } = page('lesson', 'viewer');
  const question = { id: 5, open: true, text: '?', choices: ['a', 'b'] };
  classroom.told({ taught: true, away: false, acts: [], question });
  for (const { connection, dismissed } of /** @type {const} */ ([
    { connection: 'reconnecting', dismissed: 0 },
    { connection: 'gone', dismissed: 5 },
  ])) {
    uiState.connection = connection;
    classroom.part.update(model());
    assert.equal(uiState.classroom.dismissed, dismissed, connection);
  }
});
