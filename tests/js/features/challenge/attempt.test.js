import assert from 'node:assert/strict';

import { createAttempt } from '../../../../static/js/features/challenge/attempt.js';
import { choicesFor } from '../../../../static/js/features/challenge/buttons.js';
import { progressAt } from '../../../../static/js/features/challenge/progress.js';
import { createUiState } from '../../../../static/js/store/model.js';
import { createPlayer } from '../../../../static/js/store/player.js';
import { createStore } from '../../../../static/js/store/store.js';
import { event, recorded } from '../../recorded.js';
import { test } from '../../suite.js';

/** The number of messages that the fake server delivers when the cluster settles. */
const DELIVERIES = 4;

/** Returns an attempt with a fake server. Its one goal is met by the second delivery after a `timeout`. */
function start(/** @type {'presenter'|'viewer'} */ role = 'presenter') {
  const store = createStore();
  store.opened({ ...recorded('election'), role, session: { ...recorded('election').session, lesson: null } });
  const player = createPlayer(store.journal(), 1 / 50);
  const uiState = { ...createUiState(), connection: /** @type {const} */ ('open') };
  const challenge = /** @type {any} */ ({ kind: 'make', count: 1, start: player.seq() });
  /** @type {any[]} */
  const sent = [];
  let now = 0;
  let forks = 0;

  /** @param {{branch: string, seq: number}} at */
  function fork({ branch: parent, seq }) {
    const id = `b${(forks += 1)}`;
    store.branched({ id, name: id, parent, at: seq, last: seq, now: 0, lesson: false }, id);
    player.use(store.journal());
    return { branch: id, last: seq };
  }

  /** @type {Record<string, (request: any) => any>} */
  const server = {
    fork: ({ at }) => fork(at),
    do({ command, at }) {
      sent.push(at ? { ...command, at: at.seq } : command);
      if (at) fork(at);
      const [branch, first, time] = [store.active(), store.journal().last() + 1, store.journal().now()];
      const events = [event(first, { time, kind: 'command', data: { command } })];
      for (let i = 1; command.settle && i <= DELIVERIES; i += 1) {
        events.push(event(first + i, { time: time + i * 12_000, kind: 'message_delivered' }));
      }
      const [last, end] = [first + events.length - 1, events[events.length - 1].time];
      store.frame({ branch, first, last, events, now: end, playing: { on: false, rate: 1 } });
      player.onGrowth(first - 1, now);
      return { branch, first, last };
    },
    goals({ branch, seq }) {
      const own = store.journal().events.filter((each) => each.seq > challenge.start);
      const moves = own.filter(({ data }) => data.command && !data.command.settle);
      const timeout = moves.find(({ data }) => data.command.timeout)?.seq ?? Infinity;
      const met = own.filter((each) => each.seq > timeout && each.kind === 'message_delivered').at(1);
      const moveEvents = moves.map((each) => each.seq);
      const goals = [met ? { seq: met.seq } : null];
      return { branch, seq, solved: Boolean(met), moves: moves.length, moveEvents, goals, link: `${met?.seq}` };
    },
  };
  const room = /** @type {any} */ ({ ask: async (/** @type {string} */ name, request = {}) => server[name](request) });
  const attempt = createAttempt({ store, player, uiState, room, now: () => now, changed() {} }, challenge);

  /** Draws frames for some wall time. @param {number} ms */
  async function run(ms = 16) {
    for (const until = now + ms; now < until; now += 16) {
      for (let i = 0; i < 40; i += 1) await Promise.resolve();
      player.tick(now);
      attempt.update();
    }
  }
  const cursor = () => ({ seq: player.seq(), branch: store.active(), branches: store.branches() });
  const progress = () => progressAt(challenge, attempt.state().status, cursor());
  return { attempt, player, uiState, sent, run, progress, challenge };
}

test('the cluster settles after a move, and the page plays it to the end', async () => {
  const { attempt, player, sent, run } = start();
  attempt.resume();
  await run(9000);
  sent.length = 0;
  attempt.move([{ isolate: 'node1' }]);
  await run(9000);
  assert.deepEqual(sent, [{ isolate: 'node1' }, { settle: true }]);
  assert.equal(player.seq(), player.journal().last());
  assert.equal(attempt.state().isPaused, false);
});

test('no time passes between moves while paused, and quick moves keep their order', async () => {
  const { attempt, sent, run } = start();
  attempt.pause();
  attempt.move([{ crash: 'node1' }]);
  attempt.move([{ restart: 'node1' }]);
  await run(100);
  assert.deepEqual(sent, [{ crash: 'node1' }, { restart: 'node1' }]);
  attempt.resume();
  await run();
  assert.deepEqual(sent.at(-1), { settle: true });
});

test('Step continues while only a timer is running', async () => {
  const { attempt, player, sent, run, progress, challenge } = start();
  const view = player.journal().head();
  view.messages = {};
  view.nodes.node1.timers = { more_votes: { due: 50_000 } };
  attempt.pause();
  const model = { role: 'presenter', seq: player.seq(), last: player.seq(), view };
  const [, step] = choicesFor(challenge, { ...attempt.state(), model, progress: progress() }, attempt, {});
  assert.equal(step.disabled, false);
  step.run();
  await run();
  assert.deepEqual(sent, [{ step: 1 }]);
});

test('a goal is met when the picture reaches it, and playback stops there', async () => {
  const { attempt, player, run, progress } = start();
  attempt.pause();
  attempt.move([{ timeout: 'node2' }]);
  attempt.resume();
  await run(100);
  assert.equal(attempt.state().status?.solved, true);
  assert.deepEqual(progress(), { goals: [], moves: 1, solved: false });
  await run(9000);
  assert.equal(progress().solved, true);
  assert.equal(player.seq(), attempt.state().status?.goals[0]?.seq);
});

test('a move during playback applies to the picture on screen', async () => {
  const { attempt, player, sent, run } = start();
  attempt.resume();
  await run(900);
  const seq = player.seq();
  assert.ok(seq < player.journal().last());
  attempt.move([{ crash: 'node1' }]);
  await run();
  assert.deepEqual(sent.slice(1), [{ crash: 'node1', at: seq }, { settle: true }]);
});

test('a move before the first message arrives applies before time passes', async () => {
  const { attempt, player, sent, run, challenge } = start();
  attempt.resume();
  while (player.seq() === challenge.start) await run();
  assert.equal(player.seq(), challenge.start + 1);
  attempt.move([{ drop: { id: 1 } }]);
  await run();
  assert.deepEqual(sent[1], { drop: { id: 1 }, at: challenge.start });
});

test.slow("a message's popover holds playback until it closes", async () => {
  const { attempt, player, uiState, run } = start();
  attempt.resume();
  await run(100);
  Object.assign(uiState, { selection: { kind: 'message', id: '1' } });
  await run();
  const seq = player.seq();
  await run(9000);
  assert.equal(player.seq(), seq);
  uiState.selection = null;
  await run(9000);
  assert.equal(player.seq(), player.journal().last());
});

test.slow('Undo takes back one move with its consequences, and never the setup', async () => {
  const { attempt, player, uiState, run, progress, challenge } = start();
  attempt.move([{ isolate: 'node1' }]);
  await run(9000);
  attempt.move([{ crash: 'node3' }]);
  await run(9000);
  for (const moves of [1, 0, 0]) {
    attempt.undo();
    await run(50);
    assert.equal(progress().moves, moves);
  }
  assert.equal(player.seq(), challenge.start);
  assert.equal(uiState.notice, 'Nothing to undo.');
});

test('a move made after rewinding into the setup applies at the start', async () => {
  const { attempt, player, sent, run, challenge } = start();
  attempt.pause();
  player.seekSeq(2);
  attempt.move([{ crash: 'node1' }]);
  await run();
  assert.deepEqual(sent, [{ crash: 'node1' }]);
  assert.equal(player.seq(), challenge.start + 1);
});

test('a viewer cannot move', async () => {
  const { attempt, sent, run } = start('viewer');
  attempt.move([{ crash: 'node1' }]);
  attempt.resume();
  await run();
  assert.deepEqual(sent, []);
});

test('at a dead end, the main button undoes the move that led there and all later ones', async () => {
  const { attempt, player, run, progress, challenge } = start();
  for (const isolate of ['node1', 'node2', 'node3']) attempt.move([{ isolate }]);
  await run(9000);
  const [, second] = attempt.state().status.moveEvents;
  for (const [seq, moves] of [
    [second, 1],
    [challenge.start, 0],
  ]) {
    attempt.state().status.deadEnd = { seq: player.seq() + 1, text: '' };
    assert.equal(progress().deadEnd, undefined, 'the picture does not show it yet');
    attempt.state().status.deadEnd.seq = seq;
    const state = { ...attempt.state(), model: { role: 'presenter' }, progress: progress() };
    choicesFor(challenge, state, attempt, {})
      .find((choice) => choice?.primary)
      .run();
    await run(100);
    assert.deepEqual([progress().moves, progress().deadEnd], [moves, undefined]);
  }
});
