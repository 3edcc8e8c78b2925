import assert from 'node:assert/strict';
import { stepMove } from '../../../static/js/queries/lesson/step_move.js';
import { pollRows } from '../../../static/js/features/classroom/poll.js';
import { remoteControls } from '../../../static/js/features/classroom/remote_controls.js';
import { createHandlers } from '../../../static/js/controllers/actions.js';
import { withClassActions } from '../../../static/js/controllers/class/actions.js';
import { withLessonActions } from '../../../static/js/controllers/lesson_actions.js';
import { classActivity } from '../../../static/js/queries/screen/class_activity.js';
import { createDispatch } from '../../../static/js/controllers/dispatch.js';
import { nextButton } from '../../../static/js/queries/lesson/next_button.js';
import { shownStep } from '../../../static/js/queries/lesson/shown_step.js';
import { shownAnswers } from '../../../static/js/store/classroom.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { actionFor } from '../../../static/js/ui/keys.js';
import { lineText, notationLines } from '../../../static/js/queries/words/notation.js';
import { createLessonButtons } from '../../../static/js/views/lesson/lesson_buttons.js';
import { flush } from '../fake_dom.js';
import { useHappyDom } from '../happy_dom.js';
import { event, recorded } from '../recorded.js';
import { LESSONS, TYPICAL_LESSONS } from '../lessons.js';
import { request } from '../room_page.js';
import { sampleOf, test } from '../suite.js';

const openings = new Map();

/** Returns the response that opens a lesson. Each lesson runs only once. */
async function openLesson(lesson) {
  if (!openings.has(lesson)) openings.set(lesson, await request({ lesson }));
  return openings.get(lesson);
}

/** Returns a page's controllers and lesson buttons, on the first step. */
function page(opened, role = 'presenter') {
  const store = createStore();
  store.opened({ ...opened, role });
  const player = createPlayer(store.journal(), 1 / 50);
  const uiState = createUiState();
  const lessonPlayer = createLessonPlayer(player, store.lesson, (step) => step in shownAnswers(uiState));
  const sent = [];
  const room = { ask: async (name) => void sent.push(name) };
  const dispatch = (action) => createDispatch(all)(action);
  const context = { store, player, lessonPlayer, uiState, room, now: () => 0, changed() {}, dispatch };
  const { handlers, ...lessonActions } = withLessonActions(context, createHandlers(context, {}));
  const classroom = withClassActions({ ...context, openNextLesson: () => sent.push('next lesson') }, handlers);
  const all = classroom.handlers;
  const model = () => createModel(store, player, lessonPlayer, uiState, () => null);
  const key = (name, more) =>
    dispatch(actionFor({ key: name, shiftKey: false, ctrlKey: false, metaKey: false, ...more }));
  const buttons = createLessonButtons(dispatch);
  const first = model();
  const remote = (index) => () =>
    remoteControls({ ...first, step: lessonPlayer.step() })[index].actions.forEach(dispatch);
  const button = (selector) => {
    const element = buttons.root.querySelector(selector);
    return () => element.click();
  };
  lessonPlayer.go(0);
  return {
    ...{ player, lessonPlayer, uiState, sent, dispatch, model, key, buttons, classroom, room },
    updateLesson: () => lessonActions.part.update(model()),
    /** Each control's way forward and back. */
    controls: {
      buttons: [button('.lesson-next'), button('button')],
      arrows: [() => key('ArrowRight'), () => key('ArrowLeft')],
      pageKeys: [() => key('PageDown'), () => key('PageUp')],
      remote: [remote(0), remote(1)],
    },
    /** Waits for the picture to stop, and returns the fields of the model that choose the text. */
    rest() {
      player.finish();
      const { step, partway, aside } = lessonPlayer;
      return { lesson: store.lesson(), seq: player.seq(), step: step(), partway: partway(), aside: aside() };
    },
  };
}

/**
 * Asserts that a step's heading, text and question are shown only with the picture at its end.
 * @returns {number|null} The step that is shown; null if its text is withheld.
 */
function checkText(model, where) {
  const [own, shown] = [model.lesson.steps[model.step], shownStep(model)];
  if (shown.title === own.title) {
    assert.equal(model.seq, own.end, where);
    return own.index;
  }
  assert.ok(model.seq < own.end && shown.html !== own.html && !shown.ask && !shown.predict, where);
  return null;
}

/** Asserts that the picture has the state that the server recorded for the step, and checked its `expect` against. */
function checkPicture({ lesson, step, view, nodes, protocol }) {
  const withoutComment = (line) => line.split(' // ')[0];
  const lines = notationLines(view, nodes, protocol).map(lineText);
  assert.deepEqual(lines.map(withoutComment), lesson.steps[step].lines.map(withoutComment), `${lesson.id} ${step}`);
}

test.slow(
  'in every lesson, each control reaches every step in order, with the picture that its text describes',
  async () => {
    useHappyDom();
    for (const lesson of sampleOf(LESSONS, TYPICAL_LESSONS)) {
      const { controls, key, rest, model } = page(await openLesson(lesson));
      const indexes = model().lesson.steps.map(({ index }) => index);
      const expected = [indexes.slice(1), indexes.slice(0, -1).reverse()];
      const byEvent = ['ArrowRight', 'ArrowLeft'].map((name) => () => key(name, { shiftKey: true }));
      for (const [name, moves] of Object.entries({ ...controls, byEvent })) {
        moves.forEach((move, direction) => {
          const reached = [];
          for (let presses = 0; reached.length < expected[0].length && presses < 5000; presses += 1) {
            move();
            const step = checkText(rest(), `${lesson}, ${name}`);
            if (name === 'buttons' && direction === 0) checkPicture(model());
            if (step !== null || moves !== byEvent) reached.push(step);
          }
          assert.deepEqual(reached, expected[direction], `${lesson}, ${name}`);
        });
      }
    }
  },
);

test.slow(
  'in every lesson, the button names only a move that the next step makes, and none beside a question',
  async () => {
    useHappyDom();
    /** The commands whose label has other words. */
    const commands = { reconnect: 'heal', add: 'add_node', remove: 'remove_node' };
    let moves = 0;
    for (const lesson of LESSONS) {
      const { lessonPlayer, uiState, model, buttons } = page(await openLesson(lesson));
      const { steps } = model().lesson;
      for (const { index, ask, predict } of steps) {
        const where = `${lesson}, step ${index + 1}`;
        lessonPlayer.go(index);
        if (ask || predict) assert.equal(model().move, null, where);
        uiState.answers = { [index]: 0 };
        const { move, events } = model();
        const next = steps[index + 1];
        const ownMove = next && !next.ask ? stepMove(next, (seq) => events[seq - 1]) : null;
        if (ownMove) moves += 1;
        if (!move) {
          // A prediction's answer has already played the move, and a timeout means nothing until a lesson shows time.
          const isTimeoutWithoutTime = ownMove?.key === 'lesson.move.timeout' && model().screen.hidden.includes('time');
          assert.ok(!ownMove || predict || isTimeoutWithoutTime, where);
          continue;
        }
        const verb = move.key.split('.')[2];
        const made = events
          .slice(next.start - 1, next.end)
          .filter(({ data }) => data.command?.[commands[verb] ?? verb]);
        assert.ok(made.length > 0 && !next.ask, where);
        const words = JSON.stringify([made[0].data, events[made[0].seq].node]);
        assert.ok(
          move.nodes.every((node) => words.includes(`"${node}"`)),
          where,
        );
        buttons.update(model(), false);
        assert.match(buttons.root.lastChild.textContent, /^Next step: (?!.*(undefined|lesson\.|\{))/, where);
      }
    }
    assert.ok(moves > 200);
  },
);

test("the button names a step's move while a prediction's outcome is shown, but not while the step is paused", () => {
  useHappyDom();
  const { lessonPlayer, dispatch, model, rest } = page(recorded('partition'));
  const { move, time, seq } = model();
  assert.deepEqual([move.key, move.nodes], ['lesson.move.timeout', ['node1']]);
  lessonPlayer.show(0, [event(seq + 1, { time: time + 12_000 })], time + 12_000, 0);
  dispatch({ type: 'pause' });
  assert.equal(model().move, null);
  dispatch({ type: 'forward' });
  rest();
  assert.deepEqual(model().move, move);
});

test('a step that is paused or rewound withholds its text, and going forward finishes it', () => {
  useHappyDom();
  const { controls, dispatch, player, model, rest } = page(recorded('partition'));
  const { start } = model().lesson.steps[2];
  for (const interrupt of [
    { type: 'pause' },
    { type: 'seekSeq', seq: start + 1 },
    { type: 'seek', p: player.journal().pOf(start - 1), step: 2 },
  ]) {
    for (const [forward] of Object.values(controls)) {
      dispatch({ type: 'lessonStep', index: 1 });
      forward();
      assert.equal(shownStep(model()), model().lesson.steps[2], 'the text is shown while the step plays');
      dispatch(interrupt);
      assert.deepEqual([checkText(model(), interrupt.type), nextButton(model())], [null, 'lesson.complete']);
      forward();
      assert.equal(checkText(rest(), interrupt.type), 2);
    }
  }
});

test("a prediction's outcome replaces the step's text, and withholds the answer while it is paused", () => {
  useHappyDom();
  const { lessonPlayer, dispatch, model, rest } = page(recorded('partition'));
  const step = model().lesson.steps.find(({ predict }) => predict);
  step.html = '<p>Nothing has happened yet.</p>';
  lessonPlayer.go(step.index);
  const time = model().time + 12_000;
  lessonPlayer.show(step.index, [event(step.end + 1, { time })], time, 0);
  dispatch({ type: 'pause' });
  assert.equal(shownStep(model()).predict, undefined);
  dispatch({ type: 'forward' });
  assert.deepEqual(shownStep(rest()), { ...step, html: '' });
  dispatch({ type: 'stepBack' });
  assert.equal(shownStep(rest()), step);
});

test('a held key stops at a question and at the last step, and a press leads on to the next lesson', () => {
  useHappyDom();
  const { key, model, uiState, sent, rest } = page(recorded('partition'));
  const { steps } = model().lesson;
  const hold = () => steps.forEach(() => key('ArrowRight', { repeat: true }));
  hold();
  assert.equal(
    model().step,
    steps.findIndex(({ ask, predict }) => ask || predict),
  );
  uiState.answers = Object.fromEntries(steps.map(({ index }) => [index, 0]));
  hold();
  assert.deepEqual([rest().step, model().ended], [steps.length - 1, false]);
  key('ArrowRight');
  hold();
  assert.deepEqual([model().ended, sent], [true, []]);
  key('ArrowRight');
  assert.deepEqual(sent, ['next lesson']);
});

test("a student who goes forward does not reveal the class's question", () => {
  useHappyDom();
  const { key, model, uiState, sent } = page(recorded('partition'), 'viewer');
  uiState.classroom = { ...uiState.classroom, question: { id: 1, open: true, choices: [] } };
  key('ArrowRight');
  assert.deepEqual([model().step, sent], [1, []]);
});

/** Returns a page that presents without a class, at a question. `press` sends a key and draws a frame. */
function presentQuestion({ withheld = false } = {}) {
  useHappyDom();
  const opened = page(recorded('partition'));
  const { dispatch, model, classroom, key, rest } = opened;
  const step = model().lesson.steps.find(({ ask }) => ask);
  if (withheld) step.ask = { ...step.ask, answer: undefined };
  const draw = () => (rest(), classroom.prepare());
  dispatch({ type: 'project', on: true });
  dispatch({ type: 'lessonStep', index: step.index });
  draw();
  async function press(name, more) {
    key(name, more);
    await flush();
    draw();
    return [model().step - step.index, classActivity(model().classroom, 'projector')];
  }
  return { ...opened, step, draw, press };
}

test('when presenting without a class, forward reveals the answer before it moves on', async () => {
  const { press, model, step, sent } = presentQuestion();
  assert.deepEqual(await press('PageDown', { repeat: true }), [0, 'vote']);
  assert.deepEqual(await press('PageDown'), [0, 'results']);
  const right = pollRows(model(), model().classroom.question).find(({ mark }) => mark === 'right');
  assert.equal(right.text, step.ask.answer);
  assert.equal((await press('PageDown'))[0], 1);
  assert.deepEqual(await press('PageUp'), [0, 'watch']);
  assert.deepEqual(sent, []);
});

test('forward fetches and reveals an answer that the server withholds', async () => {
  const { press, model, step, room, updateLesson, draw, uiState } = presentQuestion({ withheld: true });
  uiState.connection = 'open';
  const answer = step.ask.choices[1];
  room.ask = async (_, { choice }) => (assert.ok(choice >= 0), { question: { ...step.ask, answer } });
  assert.equal(model().classroom.question.open, true);
  assert.deepEqual(await press('PageDown'), [0, 'results']);
  updateLesson();
  await flush();
  draw();
  assert.equal(pollRows(model(), model().classroom.question).find(({ mark }) => mark === 'right').text, answer);
});

test('a question without a class survives a visitor and going back, and ends with presenting', async () => {
  const { press, model, classroom, dispatch, draw } = presentQuestion();
  classroom.onClassChanged({ taught: false, people: 1, question: null });
  assert.equal(model().classroom.question?.open, true);
  await press('PageUp');
  assert.deepEqual(await press('PageDown'), [0, 'vote']);
  dispatch({ type: 'project', on: false });
  draw();
  assert.deepEqual([model().classroom.question, model().classroom.dismissed], [null, 0]);
});

test('in a sandbox, the arrows and the page keys move by one step', async () => {
  useHappyDom();
  const { controls, dispatch, rest } = page(recorded('sandbox'));
  dispatch({ type: 'seekSeq', seq: 20 });
  dispatch({ type: 'wholeStep', direction: 1 });
  const from = rest().seq;
  for (const [forward, back] of [controls.arrows, controls.pageKeys]) {
    forward();
    await flush();
    assert.ok(rest().seq > from);
    back();
    await flush();
    assert.equal(rest().seq, from);
  }
});

test('a double-click does not skip a question, but steady clicks do', ({ mock }) => {
  useHappyDom();
  mock.timers.enable({ apis: ['setTimeout'] });
  window.setTimeout = setTimeout;
  const { controls, buttons, lessonPlayer, model } = page(recorded('partition'));
  const question = model().lesson.steps.findIndex(({ ask, predict }) => ask || predict);
  lessonPlayer.go(question);
  const steps = [1, 2, 3].map(() => {
    buttons.update(model(), true);
    mock.timers.tick(150);
    controls.buttons[0]();
    return model().step;
  });
  assert.deepEqual(steps, [question, question, question + 1]);
});
