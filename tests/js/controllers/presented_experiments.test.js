import assert from 'node:assert/strict';
import { createProjectorPoll } from '../../../static/js/classroom/projector_poll.js';
import { createHandlers } from '../../../static/js/controllers/actions.js';
import { withClassActions } from '../../../static/js/controllers/class/actions.js';
import { withLessonActions } from '../../../static/js/controllers/lesson_actions.js';
import { createDispatch } from '../../../static/js/lib/dispatch.js';
import { t } from '../../../static/js/lib/i18n.js';
import { createCursors } from '../../../static/js/store/cursors.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { createLesson } from '../../../static/js/views/lesson.js';
import { leaderOf } from '../../../static/js/views/parts/roles.js';
import { flush } from '../fake_dom.js';
import { useHappyDom } from '../happy_dom.js';
import { request } from '../room_page.js';
import { test } from '../suite.js';

/** Returns the controllers of a lesson's page, with a real room behind them. New events show at once if `skips`. */
async function openLesson(lesson, { presenting = true, skips = true } = {}) {
  useHappyDom();
  const store = createStore();
  store.opened(await request({ lesson }));
  const player = createPlayer(store.journal(), 1);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  const cursors = createCursors(player, lessonPlayer, store);
  const uiState = createUiState();
  const model = () => createModel(store, player, lessonPlayer, uiState, () => null);
  const sent = [];
  let queue = Promise.resolve();

  async function exchange(message) {
    const { branches, frames, result, error } = await request(message);
    if (error) throw new Error(error);
    for (const { branch, active, gone } of branches) store.branched(branch, active, gone);
    if (message.branch) store.activate(message.branch);
    cursors.take(store.journal());
    frames.forEach(store.frame);
    if (skips && !store.lesson()) player.seekSeq(store.journal().last());
    actions.onRunChanged();
    return result;
  }

  function send(name, message) {
    sent.push(name);
    const response = queue.then(() => exchange(message));
    queue = response.catch(() => {});
    return response;
  }

  const room = { ask: send, switchTo: (branch) => send('branch', { branch, have: store.last(branch) }) };
  const context = { store, player, lessonPlayer, uiState, room, now: () => 0, changed() {} };
  const actions = withLessonActions(context, createHandlers(context, {}));
  const { handlers, prepare } = withClassActions(context, actions.handlers);
  const dispatch = createDispatch(handlers);
  cursors.take(store.journal());
  uiState.classroom = { ...uiState.classroom, projecting: presenting };

  /** Dispatches an action, and returns the model once the page has nothing more to ask. */
  async function act(action) {
    dispatch(action);
    for (let before; before !== queue; await flush()) await (before = queue);
    prepare();
    assert.deepEqual([uiState.error, uiState.notice], [null, null], JSON.stringify(action));
    return model();
  }
  return { act, dispatch, model, sent, uiState, run: (...commands) => act({ type: 'gesture', commands }) };
}

const leaders = ({ nodes, view }) => nodes.filter((id) => view.nodes[id].state === 'leader' && !view.nodes[id].crashed);

/** Returns whether two of the nodes can exchange messages. */
const hasPartner = ({ view: { links } }, ids) =>
  ids.some((a) => ids.some((b) => a !== b && !links[`${a}>${b}`]?.cut && !links[`${b}>${a}`]?.cut));

test.slow(
  'every step of the partition lesson plays a crash, a partition and a write, and returns to the script',
  async () => {
    const { act, run, model } = await openLesson('partition');
    for (const { index } of model().lesson.steps) {
      const script = await act({ type: 'lessonStep', index });
      const target = leaderOf(script) ?? 'node1';
      const others = script.nodes.filter((id) => id !== target);
      const write = { write: { key: 'unplanned', value: 7, to: target } };
      for (const command of [{ crash: target }, { isolate: target }, { crash: 'node3' }, write]) {
        const where = `step ${index + 1}, ${JSON.stringify(command)}`;
        const after = await run(command);
        assert.equal(after.lesson, null, where);
        assert.deepEqual(after.view.messages, {}, where);
        assert.ok(after.screen.hidden.includes('nextIndex'), where);
        if (command.crash === target || command.isolate) {
          const isReplaced = leaders(after).some((id) => id !== target);
          assert.equal(isReplaced, hasPartner(script, others), where);
        } else {
          assert.equal(leaders(after).length, 1, where);
        }
        if (command === write && leaderOf(script) && leaders(after)[0] === target)
          assert.equal(after.view.nodes[target].stateMachine.unplanned, 7, where);

        const back = await act({ type: 'forward' });
        assert.deepEqual([back.branch, back.step, back.seq], [script.branch, index, script.seq], where);
      }
    }
  },
);

test("an election needs a quorum of the candidate's own configuration", async () => {
  const { act, run, model } = await openLesson('joint-consensus');
  const script = await act({ type: 'lessonStep', index: model().lesson.steps.length - 2 });
  assert.equal(leaders(await run({ crash: leaderOf(script) })).length, 1);
});

/** Returns whether the lesson pane shows a catalog's text. */
function paneSays(model, key) {
  document.fonts = new EventTarget();
  Object.assign(globalThis, { DOMParser: window.DOMParser, Text: window.Text });
  const root = document.createElement('div');
  createLesson(root, () => {}).update(model, null);
  return root.textContent.includes(t(key));
}

const explainsStall = (model) => paneSays(model, 'lesson.experiment.stalled');

test('the pane hints at Play until the cluster has responded', async () => {
  const { act, run } = await openLesson('partition', { presenting: false });
  const hints = (model) => paneSays(model, 'lesson.experiment.play');
  await act({ type: 'lessonStep', index: 2 });
  assert.ok(hints(await run({ crash: 'node1' })));
  assert.ok(!hints(await act({ type: 'play' })));
});

test('a crash partway through a step says that no quorum is left, until a restart brings an election', async () => {
  const { act, run } = await openLesson('leader-crash');
  const { lesson } = await act({ type: 'lessonStep', index: 4 });
  await act({ type: 'seekSeq', seq: lesson.steps[3].end + 1 });
  const stalled = await run({ crash: 'node2' });
  assert.equal(stalled.view.nodes.node3.state, 'follower');
  assert.ok(explainsStall(stalled));
  const restarted = await run({ restart: 'node2' });
  assert.deepEqual(leaders(restarted), ['node2']);
  assert.ok(!explainsStall(restarted));
  assert.ok(!explainsStall(await run({ crash: 'node3' })), 'node2 still leads');
});

test('a poll that covers the lesson pane also says that no quorum is left', async () => {
  const { act, run } = await openLesson('leader-crash');
  await act({ type: 'lessonStep', index: 4 });
  document.fonts = new EventTarget();
  const poll = createProjectorPoll(() => {});
  const question = { id: 1, step: 4, open: true, text: 'Who?', choices: ['a', 'b'] };
  function explains(model) {
    poll.update({ ...model, classroom: { ...model.classroom, question } }, true);
    return poll.root.textContent.includes(t('lesson.experiment.stalled'));
  }
  assert.ok(explains(await run({ crash: 'node2' })));
  assert.ok(!explains(await run({ restart: 'node2' })));
});

test("a crash during a step's wait shows without the rest of the wait", async () => {
  const { act, run } = await openLesson('leader-crash', { skips: false });
  const { lesson } = await act({ type: 'lessonStep', index: 4 });
  const waiting = await act({ type: 'seekSeq', seq: lesson.steps[3].end + 1 });
  const { seq, p } = await run({ crash: 'node2' });
  assert.ok(seq > waiting.seq && p >= waiting.p + 150_000);
});

test('a lone node wins an election if a bug shrinks the quorum', async () => {
  const { act, run } = await openLesson('leader-crash');
  await act({ type: 'lessonStep', index: 2 });
  const after = await run({ crash: 'node2' }, { option: { bugs: ['majority-minus-one'] } });
  assert.deepEqual(leaders(after), ['node3']);
});

test('forward stops consequences that are still being sent', async () => {
  const { act, dispatch, model } = await openLesson('partition');
  const script = await act({ type: 'lessonStep', index: 2 });
  dispatch({ type: 'command', command: { crash: 'node1' } });
  while (model().lesson) await flush();
  const back = await act({ type: 'forward' });
  assert.deepEqual([back.branch, back.step], [script.branch, 2]);
});

test('Play continues an experiment although its timers are manual', async () => {
  const { act, run, sent } = await openLesson('partition');
  await act({ type: 'lessonStep', index: 2 });
  const { seq } = await run({ crash: 'node2' });
  assert.ok((await act({ type: 'toggle' })).seq > seq);
  assert.ok(!sent.includes('play'));
});

test('an experiment sets aside a question that is presented without a class', async () => {
  const { act, run } = await openLesson('partition');
  assert.ok((await act({ type: 'lessonStep', index: 5 })).classroom.question.open);
  assert.equal((await run({ crash: 'node2' })).classroom.question, null);
  assert.ok((await act({ type: 'forward' })).classroom.question.open);
});

test('a reader who is not presenting keeps control of messages and timers', async () => {
  const { act, run, sent } = await openLesson('partition', { presenting: false });
  await act({ type: 'lessonStep', index: 2 });
  assert.deepEqual(leaders(await run({ crash: 'node1' })), []);
  assert.deepEqual(sent, ['do']);
});
