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
 * Returns a headless page in a room. It records side effects in `done` and requests in `asked`.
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
          if (name === more.forbidden) throw Object.assign(new Error(name), { code: 'forbidden' });
          return { ok: true, room: 'own', token: 'secret', code: '1234567', solutions: [{ number: 7, moves: 2 }] };
        },
        visit: async (/** @type {string} */ id) => store.activate(id),
      }),
      saveToken: (room, token) => void done.push(`token ${room} ${token}`),
      compareWith: (what) => void done.push(`compare ${what}`),
      wantsRemote: more.remote,
      showDialog: (name) => void done.push(`dialog ${name}`),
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

const POSITION = {
  branch: 'main',
  seq: null,
  rate: 1,
  outcome: null,
  selection: null,
  why: null,
  tab: null,
  compare: null,
};

test("a student follows the teacher's step, event, panel and comparison", async () => {
  const { classroom, lessonPlayer, player, uiState, store, done, settle } = page('lesson', 'viewer');
  const steps = /** @type {any} */ (store.lesson()).steps;
  classroom.onTeacherMoved({ ...POSITION, step: 4, seq: steps[4].end, tab: 'panel-events', compare: 'paper' });
  await settle();
  assert.equal(lessonPlayer.step(), 4);
  assert.equal(player.seq(), steps[4].end);
  assert.equal(uiState.tab, 'panel-events');
  assert.ok(done.includes('compare paper'));
  classroom.onTeacherMoved({ ...POSITION, step: 4, seq: steps[4].start });
  await settle();
  assert.equal(player.seq(), steps[4].start);
  classroom.onTeacherMoved({ ...POSITION, step: 5, seq: steps[5].end, goes: true });
  await settle();
  assert.deepEqual([lessonPlayer.step(), player.seq()], [5, steps[5].end], 'jumps from partway through a step');
});

test("a student's page plays the next step instead of jumping to it", async () => {
  const { classroom, lessonPlayer, player, store, settle } = page('lesson', 'viewer');
  const steps = /** @type {any} */ (store.lesson()).steps;
  classroom.onTeacherMoved({ ...POSITION, step: 1, seq: steps[1].end, goes: true });
  await settle();
  assert.equal(lessonPlayer.step(), 1);
  assert.equal(player.target(), steps[1].end);
  assert.ok(player.moving());
});

test('a student who navigates independently stops following until rejoining the class', async () => {
  const { classroom, dispatch, lessonPlayer, uiState, store, settle } = page('lesson', 'viewer');
  const steps = /** @type {any} */ (store.lesson()).steps;
  assert.ok(uiState.classroom.following);
  dispatch({ type: 'seekSeq', seq: 3 });
  assert.ok(!uiState.classroom.following);
  classroom.onTeacherMoved({ ...POSITION, step: 6, seq: steps[6].end });
  await settle();
  assert.equal(lessonPlayer.step(), 0);
  dispatch({ type: 'followClass' });
  await settle();
  assert.equal(lessonPlayer.step(), 6);
});

test("the teacher's page sends throttled position updates once students are present", async () => {
  const { classroom, dispatch, asked, later, model, settle } = page('lesson', 'presenter');
  classroom.part.update(model());
  assert.equal(asked.length, 0);
  classroom.onClassChanged({
    taught: true,
    away: false,
    acts: [],
    question: null,
    code: '1234567',
    people: 1,
    helpers: 0,
  });
  classroom.part.update(model());
  assert.equal(asked[0][0], 'show');
  assert.equal(asked[0][1].place.step, 0);
  dispatch({ type: 'next' });
  classroom.part.update(model());
  assert.equal(asked.length, 1, 'updates are throttled');
  later.shift()?.();
  await settle();
  assert.equal(asked[1][1].place.step, 1);
});

test('with two presenter devices, the most recently used one leads', async () => {
  const { classroom, dispatch, asked, lessonPlayer, store, model, settle, later } = page('lesson', 'presenter');
  const steps = /** @type {any} */ (store.lesson()).steps;
  classroom.onClassChanged({ taught: true, away: false, acts: [], question: null, code: '1', people: 1, helpers: 1 });
  classroom.onTeacherMoved({ ...POSITION, step: 2, seq: steps[2].end });
  await settle();
  classroom.part.update(model());
  assert.equal(lessonPlayer.step(), 2);
  assert.equal(asked.length, 0);
  dispatch({ type: 'next' });
  classroom.part.update(model());
  for (const call of later.splice(0)) call();
  assert.equal(asked.find(([name]) => name === 'show')?.[1].place.step, 3);
});

/** Returns a projector that leads and its remote, whose requests stay in flight until they are delivered. */
function projectorAndRemote() {
  const projector = page('lesson', 'presenter', { self: 'projector', class: CLASS });
  projector.classroom.part.update(projector.model());
  const [[, { place }]] = projector.asked.splice(0);
  const pages = {
    projector,
    remote: page('lesson', 'presenter', { self: 'remote', remote: true, class: CLASS, place }),
  };
  function draw() {
    for (const { classroom, later, model } of Object.values(pages)) {
      for (const call of later.splice(0)) call();
      classroom.part.update(model());
    }
  }
  /** Delivers one page's requests to both pages, with a frame after each. @param {'projector'|'remote'} by */
  function deliver(by) {
    for (const [name, request] of pages[by].asked.splice(0)) {
      for (const { classroom } of Object.values(pages)) {
        if (name === 'show') classroom.onTeacherMoved({ ...request.place, by });
        if (name === 'ask')
          classroom.onClassChanged({ ...CLASS, question: { ...request.question, id: 1, open: true } });
      }
      draw();
    }
  }
  return { ...pages, draw, deliver };
}

test('the projector leaves a question open if the remote asks it while taking the lead', () => {
  const { projector, remote, draw, deliver } = projectorAndRemote();
  const index = remote.store.lesson().steps.findIndex(({ predict }) => predict);
  remote.dispatch({ type: 'lookAround' });
  remote.lessonPlayer.go(index);
  draw();
  deliver('remote');
  assert.deepEqual(projector.asked, []);
  assert.equal(projector.uiState.classroom.question.step, index);
  assert.equal(projector.uiState.classroom.dismissed, 0);
});

test("a step's question does not overtake its throttled position", () => {
  const { classroom, asked, lessonPlayer, store, model } = page('lesson', 'presenter', { class: CLASS });
  const index = store.lesson().steps.findIndex(({ predict }) => predict);
  classroom.part.update(model());
  lessonPlayer.go(index);
  classroom.part.update(model());
  const sent = asked.map(([name, { place, question }]) => `${name} ${(place ?? question).step}`);
  assert.deepEqual(sent, ['show 0', `show ${index}`, `ask ${index}`]);
});

for (const order of [
  ['projector', 'remote'],
  ['remote', 'projector'],
]) {
  test(`an outdated position does not undo the remote's move if the ${order[0]}'s arrives first`, () => {
    const { projector, remote, draw, deliver } = projectorAndRemote();
    projector.uiState.tab = 'panel-events';
    remote.dispatch({ type: 'next' });
    draw();
    for (const by of [...order, ...order]) deliver(by);
    for (const { lessonPlayer, uiState, asked } of [projector, remote]) {
      assert.equal(lessonPlayer.step(), 1);
      assert.equal(uiState.classroom.teacherPosition.step, 1);
      assert.deepEqual(asked, []);
    }
  });
}

test('if two presenters take the lead at once, the last position that the room receives wins', () => {
  const { projector, remote, draw, deliver } = projectorAndRemote();
  projector.classroom.onTeacherMoved({ ...remote.uiState.classroom.teacherPosition, by: 'helper' });
  projector.dispatch({ type: 'lookAround' });
  remote.dispatch({ type: 'next' });
  draw();
  deliver('projector');
  deliver('remote');
  assert.deepEqual([projector.lessonPlayer.step(), remote.lessonPlayer.step()], [1, 1]);
});

test('a lesson question is sent to the class once and closes when the step ends', async () => {
  const { classroom, dispatch, asked, lessonPlayer, store, model, settle } = page('lesson', 'presenter');
  const steps = /** @type {any} */ (store.lesson()).steps;
  const at = steps.findIndex((/** @type {any} */ { ask, predict }) => ask || predict);
  const state = { taught: true, away: false, acts: [], code: '1', people: 3, helpers: 0 };
  classroom.onClassChanged({ ...state, question: null });
  lessonPlayer.go(at);
  classroom.part.update(model());
  classroom.part.update(model());
  const questions = () => asked.filter(([name]) => name === 'ask');
  assert.equal(questions().length, 1);
  const { question } = questions()[0][1];
  assert.equal(question.step, at);
  assert.equal(question.choices[question.right], (steps[at].ask ?? steps[at].predict).answer);
  classroom.onClassChanged({ ...state, question: { id: 1, open: true, ...question } });
  dispatch({ type: 'next' });
  await settle();
  classroom.part.update(model());
  assert.deepEqual(asked.find(([name]) => name === 'close')?.[1], { question: 1 });

  const ended = { id: 1, open: false, ...question };
  classroom.onClassChanged({ ...state, question: { ...ended, counts: question.choices.map(() => 0) } });
  lessonPlayer.go(at);
  classroom.part.update(model());
  assert.equal(questions().length, 2, 'an unanswered question is sent again');

  dispatch({ type: 'next' });
  await settle();
  classroom.part.update(model());
  classroom.onClassChanged({ ...state, question: { id: 2, open: true, ...question } });
  classroom.part.update(model());
  classroom.part.update(model());
  const closed = asked.filter(([name]) => name === 'close').map(([, request]) => request);
  assert.deepEqual(
    closed,
    [{ question: 1 }, { question: 2 }],
    'closes a question that arrives after the teacher moved on',
  );
});

test('dismisses the results for all students once the teacher moves on', async () => {
  const question = { id: 3, open: false, text: '?', choices: ['a'], counts: [1] };
  const state = { taught: true, away: false, acts: [], question, code: '1', people: 1, helpers: 0 };
  const teacher = page('lesson', 'presenter');
  teacher.classroom.onClassChanged(state);
  teacher.classroom.part.update(teacher.model());
  assert.equal(teacher.uiState.classroom.dismissed, 0);
  teacher.lessonPlayer.go(2);
  teacher.classroom.part.update(teacher.model());
  teacher.classroom.part.update(teacher.model());
  for (const call of teacher.later.splice(0)) call();
  const { place: position } = teacher.asked.filter(([name]) => name === 'show').at(-1)?.[1] ?? {};
  assert.equal(position.dismissed, 3);
  const late = page('lesson', 'viewer', { place: position });
  assert.equal(late.uiState.classroom.dismissed, 3);
  const there = page('lesson', 'viewer');
  there.classroom.onTeacherMoved(position);
  assert.equal(there.uiState.classroom.dismissed, 3);
});

test('a student resumes following after deselecting, unless they also moved the cursor', async () => {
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

test("records a student's answer only after the question closes", async () => {
  const { classroom, dispatch, asked, uiState, settle } = page('lesson', 'viewer');
  const question = { id: 4, open: true, text: '?', choices: ['a', 'b'], kind: /** @type {const} */ ('ask'), step: 2 };
  classroom.onClassChanged({ taught: true, away: false, acts: [], question });
  dispatch({ type: 'replyClass', choice: 1 });
  await settle();
  assert.deepEqual(asked, [['reply', { question: 4, choice: 1 }]]);
  assert.deepEqual(uiState.answers, {});
  classroom.onClassChanged({
    taught: true,
    away: false,
    acts: [],
    question: { ...question, open: false, counts: [0, 1] },
  });
  assert.deepEqual(uiState.answers, { 2: 1 });
});

test('clicking a node answers a question about nodes instead of selecting it', async () => {
  const { classroom, dispatch, asked, done, settle } = page('sandbox', 'viewer');
  const question = { id: 1, open: true, text: '?', choices: ['node1', 'node2'], kind: /** @type {const} */ ('nodes') };
  classroom.onClassChanged({ taught: true, away: false, acts: [], question });
  dispatch({ type: 'select', selection: { kind: 'node', id: 'node2' } });
  await settle();
  assert.deepEqual(asked, [['reply', { question: 1, choice: 1 }]]);
  assert.ok(!done.includes('select'));
});

test('a viewer who tries something out gets a copy of the room', async () => {
  const { dispatch, asked, done, settle } = page('lesson', 'viewer');
  dispatch({ type: 'tryOut' });
  await settle();
  assert.equal(asked[0][0], 'copy');
  assert.deepEqual(done, ['token own secret', '/room/own?class=r']);
});

test('dismisses an open question when the room is gone, but not while reconnecting', () => {
  const { classroom, uiState, model } = page('lesson', 'viewer');
  const question = { id: 5, open: true, text: '?', choices: ['a', 'b'] };
  classroom.onClassChanged({ taught: true, away: false, acts: [], question });
  for (const { connection, dismissed } of /** @type {const} */ ([
    { connection: 'reconnecting', dismissed: 0 },
    { connection: 'gone', dismissed: 5 },
  ])) {
    uiState.connection = connection;
    classroom.part.update(model());
    assert.equal(uiState.classroom.dismissed, dismissed, connection);
  }
});

test('a pending vote is resent when the student rejoins the room', async () => {
  const { classroom, uiState, asked, settle } = page('sandbox', 'viewer');
  const vote = { question: 1, choice: 2 };
  uiState.classroom.pendingVote = vote;
  classroom.opened(/** @type {any} */ ({ ...recorded('sandbox'), role: 'viewer' }), true, false, null);
  await settle();
  assert.deepEqual(
    asked.filter(([name]) => name === 'reply'),
    [['reply', vote]],
  );
  assert.deepEqual(uiState.classroom.votes, { 1: 2 });
});

test("a student follows the teacher's drawer and arrangement, and accepts positions without them", async () => {
  const { classroom, uiState, settle } = page('sandbox', 'viewer');
  const override = /** @type {const} */ ({ step: -1, arrangement: 'rows' });
  classroom.onTeacherMoved({ ...POSITION, inspect: true, override });
  await settle();
  assert.deepEqual([uiState.inspect, uiState.override], [true, override]);
  classroom.onTeacherMoved(/** @type {any} */ ({ ...POSITION, swapped: 'logs' }));
  await settle();
  assert.deepEqual([uiState.inspect, uiState.override], [true, null]);
});

const CLASS = { taught: true, away: false, acts: [], question: null, code: '1', people: 3 };
const CHALLENGE = { id: 1, challenge: 'two-leaders', title: '', solved: 0, best: null };

test('the join screen is shown once, reaches the students, and is left without moving the lesson', async () => {
  const { classroom, dispatch, uiState, asked, done, model, settle } = page('lesson', 'presenter');
  dispatch({ type: 'teach' });
  await settle();
  dispatch({ type: 'project', on: true, greet: true });
  classroom.part.update(model());
  const student = page('lesson', 'viewer', { place: asked.at(-1)?.[1].place });
  assert.ok(student.uiState.classroom.joining);
  dispatch({ type: 'next' });
  assert.deepEqual([uiState.classroom.joining, done], [false, ['dialog teach']]);
  dispatch({ type: 'project', on: true, greet: true });
  assert.ok(!uiState.classroom.joining);
});

test("the join screen stays if the step's question arrives after Present, and ends for any other question", async () => {
  const { classroom, dispatch, uiState, asked, lessonPlayer, store, model, settle } = page('lesson', 'presenter');
  lessonPlayer.go(/** @type {any} */ (store.lesson()).steps.findIndex((/** @type {any} */ { predict }) => predict));
  dispatch({ type: 'teach' });
  await settle();
  classroom.onClassChanged(CLASS);
  classroom.part.update(model());
  const question = { ...asked.find(([name]) => name === 'ask')?.[1].question, id: 1, open: true };
  dispatch({ type: 'project', on: true, greet: true });
  classroom.onClassChanged({ ...CLASS, question });
  assert.ok(uiState.classroom.joining);
  classroom.onClassChanged({ ...CLASS, question: { text: 'Why?', choices: ['a', 'b'], id: 2, open: true } });
  assert.ok(!uiState.classroom.joining);
});

test('a clicker opens and reveals a question before it moves past it', async () => {
  const { classroom, dispatch, asked, done, lessonPlayer, store, model, settle } = page('lesson', 'presenter');
  const at = /** @type {any} */ (store.lesson()).steps.findIndex(
    (/** @type {any} */ { ask, predict }) => ask || predict,
  );
  classroom.onClassChanged(CLASS);
  lessonPlayer.go(at);
  dispatch({ type: 'forward' }); // The question has not been sent yet.
  classroom.part.update(model());
  dispatch({ type: 'forward' }); // It has not opened yet.
  assert.equal(lessonPlayer.step(), at);
  const question = { id: 1, ...asked.find(([name]) => name === 'ask')?.[1].question };
  classroom.onClassChanged({ ...CLASS, question: { ...question, open: true } });
  dispatch({ type: 'forward' });
  await settle();
  assert.deepEqual(asked.at(-1), ['close', { question: 1 }]);
  assert.ok(!done.includes('next'));
  classroom.onClassChanged({ ...CLASS, question: { ...question, open: false } });
  dispatch({ type: 'forward' });
  assert.equal(lessonPlayer.step(), at + 1);
});

test('a clicker replays the shortest solution and then ends the challenge, without moving the lesson', async () => {
  const { classroom, dispatch, asked, done, settle } = page('lesson', 'presenter');
  const challenge = { ...CHALLENGE, solved: 2 };
  classroom.onClassChanged({ ...CLASS, challenge });
  dispatch({ type: 'project', on: true });
  dispatch({ type: 'forward' });
  await settle();
  classroom.onClassChanged({ ...CLASS, challenge: { ...challenge, replay: { number: 7, moves: 2, solution: {} } } });
  dispatch({ type: 'back' });
  dispatch({ type: 'forward' });
  assert.deepEqual(asked.slice(1), [
    ['replay', { assignment: 1, solution: 7 }],
    ['replay', { assignment: 1 }],
    ['unassign', { assignment: 1 }],
  ]);
  assert.deepEqual(done, []);
});

test("a clicker replays the author's solution if nobody has solved the challenge", () => {
  const { classroom, dispatch, asked } = page('lesson', 'presenter');
  classroom.onClassChanged({ ...CLASS, challenge: { ...CHALLENGE, solved: 0 } });
  dispatch({ type: 'forward' });
  assert.deepEqual(asked.at(-1), ['replay', { assignment: 1, solution: 0 }]);
});

test("without the teacher key, a clicker ends the challenge instead of replaying the author's solution", async () => {
  const { classroom, dispatch, asked, settle } = page('lesson', 'presenter', { forbidden: 'replay' });
  classroom.onClassChanged({ ...CLASS, challenge: { ...CHALLENGE, solved: 0 } });
  dispatch({ type: 'forward' });
  await settle();
  assert.deepEqual(asked.at(-1), ['unassign', { assignment: 1 }]);
});

test('the page that reveals an answer takes the lead, so that the others follow it to the outcome', async () => {
  const { classroom, dispatch, asked, model, settle } = page('sandbox', 'presenter');
  classroom.onClassChanged({ ...CLASS, question: { id: 1, open: true, text: '?', choices: ['a', 'b'] } });
  classroom.onTeacherMoved(POSITION);
  await settle();
  dispatch({ type: 'closeQuestion' });
  classroom.part.update(model());
  assert.deepEqual(
    asked.map(([name]) => name),
    ['close', 'show'],
  );
});

test('a student who is asked to act gets the tools, and keeps following and their selection', async () => {
  const { classroom, dispatch, uiState, settle } = page('lesson', 'viewer');
  const selection = /** @type {const} */ ({ kind: 'node', id: 'node2' });
  classroom.onClassChanged({ ...CLASS, acts: ['crash'] });
  dispatch({ type: 'select', selection });
  classroom.onTeacherMoved({ ...POSITION, step: 0 });
  await settle();
  assert.deepEqual([uiState.trying, uiState.classroom.following, uiState.selection], [true, true, selection]);
  classroom.onClassChanged(CLASS);
  assert.ok(!uiState.trying);
});

test('a new challenge brings a student back to the class and replaces the last results', () => {
  const { classroom, dispatch, uiState } = page('lesson', 'viewer');
  const question = { id: 4, open: false, text: '?', choices: ['a', 'b'] };
  classroom.onClassChanged({ ...CLASS, question });
  dispatch({ type: 'lookAround' });
  assert.ok(!uiState.classroom.following);
  classroom.onClassChanged({ ...CLASS, question, challenge: CHALLENGE });
  assert.deepEqual([uiState.classroom.following, uiState.classroom.dismissed], [true, 4]);
});

test('opening or waking a remote does not move the class, but it keeps the lead across a restart', async () => {
  const { steps } = /** @type {any} */ (recorded('partition')).session.lesson;
  /** @param {number} step @param {number} handovers */
  const place = (step, handovers) => ({ ...POSITION, step, seq: steps[step].end, handovers });
  const remote = page('lesson', 'presenter', { remote: true, class: CLASS, place: place(1, 1) });
  /** Returns the remote's step and whether it broadcasts its position. @param {any} [stored] */
  async function stateAfter(stored) {
    if (stored)
      remote.classroom.opened(/** @type {any} */ ({ room: 'r', role: 'presenter', place: stored }), true, false, null);
    await remote.settle();
    for (const call of remote.later.splice(0)) call();
    remote.classroom.part.update(remote.model());
    return [remote.lessonPlayer.step(), remote.asked.splice(0).some(([name]) => name === 'show')];
  }
  assert.deepEqual(await stateAfter(), [1, false]);
  remote.dispatch({ type: 'next' });
  assert.deepEqual(await stateAfter(place(1, 1)), [2, true], 'the server stored an older position');
  assert.deepEqual(await stateAfter(place(3, 3)), [3, false], 'the teacher used the clicker meanwhile');
});

test("forward at the end of a lesson opens the lecture's next lesson, and after the last one the report", () => {
  const { lessonPlayer, store, classroom, dispatch, asked, done } = page('lesson', 'presenter');
  lessonPlayer.go(store.lesson().steps.length - 1);
  lessonPlayer.next(0);
  for (const upcoming of [{ id: 'two-sides', title: 'Next' }, null]) {
    classroom.onClassChanged({ taught: true, acts: [], question: null, upcoming });
    dispatch({ type: 'forward' });
  }
  assert.deepEqual([asked, done], [[['next', { lesson: 'two-sides' }]], ['dialog report']]);
});

test('after another page skips a poll with votes, a presenter shows its answer as the phones do', () => {
  const poll = { id: 1, open: true, kind: 'ask', step: 3, choices: ['a', 'b'], right: 1, counts: [1, 0] };
  for (const [next, answers] of [
    [{ ...poll, open: false }, { 3: 1 }],
    [{ ...poll, id: 2, step: 4 }, { 3: 1 }],
    [{ ...poll, id: 2, round: 2 }, {}],
    [{ ...poll, id: 2, step: undefined }, {}],
    [{ ...poll, open: false, counts: [0, 0] }, {}],
  ]) {
    const { classroom, uiState } = page('lesson', 'presenter');
    for (const question of [poll, next]) classroom.onClassChanged({ taught: true, acts: [], question });
    assert.deepEqual(uiState.answers, answers, JSON.stringify(next));
  }
});
