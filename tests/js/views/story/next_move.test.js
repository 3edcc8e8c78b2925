import assert from 'node:assert/strict';

import { createChosenValue } from '../../../../static/js/queries/cluster/chosen_value.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { isUnfolding, moveTexts, nextMove } from '../../../../static/js/views/story/next_move.js';
import { ENDING_GUARD_TIME } from '../../../../static/js/views/story/suggestion.js';
import { all, followSuggestion as click, openRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

/** Returns the suggested move for the state that a room displays. */
function suggested(room) {
  const model = room.model();
  return nextMove(model, model.protocol.oneDecision ? createChosenValue()(model) : null);
}

const TOUR = ['write', 'partition', 'stranded', 'quorum', 'heal', 'lost', 'crash', 'restart', 'partition'];

/** Without quorums, no side of a partition is the stronger one, and no log shows what was lost. */
const TOURS = {
  raft: TOUR,
  multipaxos: TOUR,
  zab: TOUR,
  'primary-backup': ['write', 'partition', 'stranded', 'heal', 'crash', 'restart', 'partition'],
  '2pc': ['write', 'block', 'unblock', 'partition', 'stranded', 'heal', 'block'],
};

/** Opens a room with only the suggestion and the bar that it points to. */
const openTour = (sandbox) => openRoom({ sandbox }, { views: ['stage-tools', 'suggestion'] });

const shownMove = () => document.getElementById('suggestion').dataset.move;

/** Lets time pass while the suggestion is to watch. */
async function watch(room) {
  while (shownMove().startsWith('watch.')) await room.run({ advance: 100 });
}

for (const [protocol, tour] of Object.entries(TOURS)) {
  test.slow(`the server accepts each suggested move in ${protocol}`, async ({ mock }) => {
    const room = await openTour({ protocol, nodes: 5, seed: 1 });
    mock.timers.enable({ apis: ['setTimeout'] });
    await room.run({ run_until: { leader: true } }, { advance: 100 });
    for (const name of tour) {
      assert.equal(shownMove(), name);
      if (name === 'lost') {
        assert.deepEqual(texts('#suggestion span'), [moveTexts(suggested(room), room.model()).question]);
        click();
        assert.equal(shownMove(), name, 'a click that was meant for the previous suggestion is ignored');
      }
      assert.equal(document.getElementById('suggestion').dataset.announce, texts('#suggestion > p')[0].trim());
      mock.timers.tick(ENDING_GUARD_TIME);
      click();
      await room.run({ advance: name === 'crash' ? 600 : 1 });
      await watch(room);
    }
  });
}

test.slow(
  'an ending that the user has moved on from returns after rewinding, until the next fault',
  async ({ mock }) => {
    const room = await openTour({ nodes: 3, seed: 1 });
    mock.timers.enable({ apis: ['setTimeout'] });
    await room.run({ run_until: { leader: true } }, { advance: 100 });
    for (const _ of TOUR.slice(0, TOUR.indexOf('lost'))) {
      click();
      await room.run({ advance: 1 });
      await watch(room);
    }
    mock.timers.tick(ENDING_GUARD_TIME);
    click();
    assert.equal(shownMove(), 'crash');
    room.seek(0);
    await room.run();
    assert.equal(shownMove(), 'lost');
    await room.run({ advance: 100 }, { crash: 'node1' });
    await watch(room);
    assert.equal(shownMove(), 'restart');
  },
);

test.slow('a second click sends nothing until the first move shows, even if the run goes on meanwhile', async () => {
  const room = await openTour({ nodes: 5, seed: 1 });
  await room.run({ advance: 1000 }, { split: [2, 3] }, { advance: 1000 });
  const { p } = room.model();
  await room.run({ advance: 100 });
  assert.equal(shownMove(), 'stranded');
  room.seek(p);
  click();
  room.seek(Infinity);
  click();
  await room.run();
  assert.equal(room.model().events.filter(({ data }) => data.command?.write).length, 1);
});

test.slow('two-phase commit blocks every participant at the second click', async () => {
  for (const nodes of [3, 5]) {
    const room = await openTour({ protocol: '2pc', nodes, seed: nodes });
    for (const name of ['write', 'block']) {
      assert.equal(shownMove(), name);
      click();
      await room.run();
      await watch(room);
    }
    const [coordinator, ...participants] = Object.values(room.model().view.nodes);
    assert.ok(coordinator.crashed && participants.every(({ phase }) => phase === 'uncertain'));
    assert.ok(room.model().events.some(({ data }) => data.type === 'DecisionRequest'));
    assert.equal(shownMove(), 'unblock');
  }
});

test('without a quorum, the first suggestion is a restart instead of a write', async () => {
  const room = await openTour({ nodes: 3, seed: 1 });
  await room.run({ crash: 'node1' }, { crash: 'node2' });
  assert.equal(shownMove(), 'restart');
});

test('an outcome that does not come is not watched forever', async () => {
  const room = await openTour({ nodes: 3, seed: 1, timing: { election_timeout: [150, 150] } });
  await room.run({ write: { key: 'x', value: 1, to: 'node1' } });
  assert.equal(shownMove(), 'watch.cluster');
  await room.run({ advance: 2000 });
  assert.equal(shownMove(), 'write');
});

for (const protocol of ['raft', 'multipaxos']) {
  test.slow(
    `a leader that is heard but cannot hear leaves no election to watch, and no side a quorum, in ${protocol}`,
    async () => {
      const room = await openRoom({ sandbox: { protocol, nodes: 3, seed: 7 } });
      await room.run({ advance: 1000 });
      const { nodes, situation } = room.model();
      const cuts = nodes
        .filter((id) => id !== situation.leader)
        .map((from) => ({ cut: { from, to: situation.leader } }));
      await room.run(...cuts);
      assert.deepEqual([suggested(room).name, suggested(room).node], ['stranded', situation.leader]);
      await room.run(...suggested(room).commands, { advance: 1000 });
      assert.equal(shownMove(), 'heal');
      assert.deepEqual(texts('.side-name tspan').sort(), [t('side.blocked'), t('side.no_quorum')].sort());
    },
  );
}

test('an election is promised only if the situation does', async () => {
  const room = await openTour({ nodes: 5, seed: 1 });
  await room.run({ advance: 1000 }, { write: { key: 'x', value: 1 } }, { advance: 100 }, { crash: 'leader' });
  const model = room.model();
  const moveWith = (situation) => nextMove({ ...model, live: true, situation }, null).name;
  assert.equal(moveWith(model.situation), 'watch.election');
  assert.equal(moveWith({ ...model.situation, outlook: 'unsure' }), 'watch.cluster');
  assert.equal(moveWith(null), 'watch.cluster');
  assert.equal(moveWith({ ...model.situation, outlook: 'blocked' }), 'restart');
});

test.slow('the suggestion follows the displayed state, not the latest one', async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run(
    { run_until: { leader: true } },
    { write: { key: 'x', value: 1 } },
    { split: [1, 2] },
    { heal: true },
    { advance: 100 },
  );
  const { name, node } = suggested(room);
  assert.equal(name, 'crash');
  const { p } = room.model();
  await room.run({ advance: 5 }, { crash: node });
  await watch(room);
  assert.deepEqual(suggested(room).commands, [{ restart: node }]);
  assert.equal(all('#past').length, 0);
  room.seek(p);
  assert.deepEqual(suggested(room).commands, [{ crash: node }]);
  assert.equal(all('#past').length, 1);
});

test('a move that the user may not make is not suggested', async () => {
  const room = await openTour({ nodes: 3, seed: 1 });
  await room.run({ crash: 'node1' }, { run_until: { leader: true } }, { advance: 100 });
  const allowing = (...allowed) => nextMove({ ...room.model(), may: (name) => allowed.includes(name) }, null);
  assert.equal(allowing('restart').name, 'restart');
  assert.equal(allowing(), null);
});

test('a chosen value leads to Start over, and to a duel between the proposers at the start', async () => {
  const room = await openTour({ protocol: 'paxos', nodes: 3, seed: 1 });
  const main = () => all('.tools .primary:not(.tool-arrow)').map((each) => each.dataset.tool);
  const from = room.model().seq;
  assert.deepEqual([suggested(room).name, ...main()], ['choose', 'write']);
  await room.run(...suggested(room).commands, { settle: true }, { crash: 'node1' });
  assert.deepEqual(suggested(room), {
    name: 'duel',
    from,
    params: { value: 'x=1', ballot: '11' },
    commands: [{ duel: ['node1', 'node2'] }],
  });
  assert.deepEqual(main(), ['start-over']);
});

test('Paxos suggests a repair, and not a proposal, while no proposer can reach a quorum', async () => {
  const room = await openTour({ protocol: 'paxos', nodes: 3, seed: 1 });
  await room.run({ crash: 'node1' });
  assert.equal(suggested(room).name, 'propose');
  await room.run({ isolate: 'node2' });
  assert.equal(suggested(room).name, 'heal');
  await room.run({ heal: true }, { crash: 'node2' });
  assert.equal(suggested(room).name, 'restart');
});

test('a lesson has no suggestion and no past', async () => {
  const room = await openRoom({ lesson: 'election' });
  room.seek(0);
  assert.deepEqual(all('#suggestion, #past, .site-nav'), []);
});

test("the question's tooltip explains ballots only in single-decree Paxos", async () => {
  for (const protocol of ['paxos', 'multi-paxos']) {
    await openTour({ protocol, nodes: 3, seed: 1 });
    const { title } = all('#suggestion > p')[0];
    assert.equal(title.includes(t('suggest.ballots')), protocol === 'paxos');
  }
});

test('a redirected client is offered the leader, until the user does something else', async () => {
  const room = await openTour({ nodes: 3, seed: 1 });
  await room.run({ run_until: { leader: true } }, { advance: 100 });
  const { nodes } = room.model().view;
  const to = Object.keys(nodes).find((id) => nodes[id].state === 'follower');
  await room.run({ write: { key: 'x', value: 7, to } }, { advance: 100 });
  assert.equal(shownMove(), 'redirect');
  click();
  await room.run({ advance: 200 });
  assert.deepEqual(room.model().view.nodes[to].stateMachine, { x: 7 });
  await room.run({ write: { key: 'x', value: 8, to } }, { advance: 100 }, { crash: to });
  assert.notEqual(shownMove(), 'redirect');
});

const UNTIL_OK = { run_until: { committed: 1 } };

/** Opens a sandbox, writes, runs the command `wait`, and applies `fault` to the leader. */
async function interruptWrite(wait, fault) {
  const room = await openTour({ nodes: 3, seed: 1 });
  await room.run({ advance: 500 }, { write: { key: 'x', value: 1 } }, wait);
  await room.run({ [fault]: 'leader' }, { advance: 600 });
  return room;
}

for (const [fault, next] of Object.entries({ crash: 'restart', isolate: 'stranded' })) {
  test.slow(`an acknowledged write that looks undone after "${fault}" leads to Write`, async () => {
    const room = await interruptWrite(UNTIL_OK, fault);
    const { name, node, params } = suggested(room);
    assert.deepEqual([name, params?.entry], ['resolve', 'x=1']);
    assert.deepEqual(texts('#suggestion b'), [t('suggest.press', { button: t('tool.write') })]);
    click();
    await room.run();
    assert.notEqual(shownMove(), 'resolve', 'one write is enough');
    await room.run({ advance: 200 });
    assert.equal(room.model().view.nodes[node].stateMachine.x, 1);
    assert.equal(shownMove(), next);
  });
}

test.slow('a leader that has lost its quorum is not asked to confirm an acknowledged write', async () => {
  const room = await interruptWrite(UNTIL_OK, 'crash');
  const { nodes, view, situation } = room.model();
  await room.run({ crash: nodes.find((id) => id !== situation.leader && !view.nodes[id].crashed) });
  assert.equal(shownMove(), 'restart');
});

test.slow('an inherited write that was never committed leads to Write, also after rewinding', async () => {
  const room = await interruptWrite({ advance: 1 }, 'crash');
  const { p } = room.model();
  assert.equal(shownMove(), 'resolve');
  await room.run({ advance: 10 }, { write: { key: 'y', value: 2 } }, { advance: 200 });
  assert.equal(shownMove(), 'restart');
  room.seek(p);
  assert.equal(shownMove(), 'resolve');
});

test.slow('a read at a leader without a no-op leads to Write, which unblocks it', async () => {
  const room = await openTour({ nodes: 3, seed: 1 });
  await room.run({ run_until: { leader: true } }, { advance: 100 }, { read: { key: 'x' } }, { advance: 100 });
  const reader = () => Object.values(room.model().view.clients).find(({ request }) => request.op === 'read');
  assert.equal(shownMove(), 'read');
  assert.equal(isUnfolding(suggested(room), room.model()), false, 'watching would not help');
  click();
  await room.run();
  await room.run({ advance: 200 });
  assert.equal(reader().outcome, 'ok');
});

for (const fault of [{ crash: ['node1', 'node2'] }, { isolate: 'node3' }, { network: { loss: 1 } }]) {
  test.slow(`no move undoes ${Object.keys(fault)} for the nodes that a forced cluster excludes`, async () => {
    const room = await openTour({ nodes: 3, seed: 1 });
    await room.run({ advance: 1000 }, fault, { force_new_cluster: 'node3' }, { advance: 4000 });
    for (let count = 0; count < 4; count += 1) {
      const { name, commands } = suggested(room);
      assert.ok(!['heal', 'reset', 'partition'].includes(name), name);
      assert.ok(commands.every(({ restart = 'node3' }) => restart === 'node3'));
      await room.run(...commands, { advance: 4000 });
    }
  });
}

for (const protocol of ['raft', 'multipaxos', 'zab']) {
  test.slow(`with manual timers in ${protocol}, the suggested timeouts replace a crashed leader`, async () => {
    const room = await openTour({ protocol, nodes: 3, seed: 1 });
    await room.run({ advance: 1000 }, { option: { timers: 'manual' } }, { crash: 'leader' }, { settle: true });
    for (let tries = 0; tries < 3 && !room.model().situation.leader; tries += 1) {
      const { name, commands } = suggested(room);
      assert.equal(name, 'timeout');
      await room.run(...commands, { settle: true });
    }
    assert.equal(suggested(room).name, 'write');
  });
}
