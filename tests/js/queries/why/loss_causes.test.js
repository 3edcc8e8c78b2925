// What Why? answers about a lost write, in runs whose causes are known because the test stages them.

import assert from 'node:assert/strict';

import { entryLabel } from '../../../../static/js/queries/words/format.js';
import { isDecided } from '../../../../static/js/queries/cluster/log.js';
import { lossCauses } from '../../../../static/js/queries/why/loss_causes.js';
import { createWhy } from '../../../../static/js/views/inspect/why/why.js';
import { all, button, openBareRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

const ELECTION = { advance: 1500 };
const SETTLE = { settle: true };
const HEAL = [{ heal: true }, { advance: 800 }];
const write = (key, to) => [{ write: { key, value: 1, client: key, to } }, { advance: 80 }];

/** Opens a cluster that has committed x=1. */
async function openCluster(protocol, seed) {
  const room = await openBareRoom({ sandbox: { protocol, nodes: 5, seed } });
  await room.run({ run_until: { leader: true } }, { advance: 200 }, ...write('x'));
  const leader = () => room.model().situation.leader;
  const old = leader();
  const [ally, ...others] = room.model().nodes.filter((id) => id !== old);
  return { ...room, leader, old, ally, others, split: { partition: [[old, ally], others] } };
}

const lossOf = (model) => model.moments.find(({ loss }) => loss);

/** Names the causes of a run's first loss. */
function nameCauses(model) {
  return lossCauses(model, lossOf(model)).map(({ kind, node, data }) => {
    if (kind === 'command') return Object.keys(data.command)[0];
    if (data.entry) return entryLabel(data.entry);
    return kind === 'role_changed' ? `${node} wins` : `commit ${data.to}`;
  });
}

/** Each scenario loses y=1, and returns the causes. */
const SCENARIOS = {
  async 'a partition, but not an unrelated crash or write'({ run, split, old, ally, leader }) {
    await run(split, ...write('y', old), { crash: ally }, ELECTION, { restart: ally });
    const winner = leader();
    await run(...write('z', winner), ...write('w', winner), ...HEAL);
    return ['partition', 'y=1', `${winner} wins`, 'commit 2'];
  },
  async 'dropped messages and a crash, but not a healed partition'({ run, split, old, ally, others, leader }) {
    const drops = [ally, ...others].map((to) => ({ drop: { from: old, to } }));
    await run(split, HEAL[0], SETTLE, write('y', old)[0], ...drops, { crash: old }, ELECTION);
    const winner = leader();
    await run(...write('z', winner), { restart: old }, HEAL[1]);
    return ['y=1', 'drop', 'crash', `${winner} wins`, 'commit 2'];
  },
  async 'the write that a snapshot brought'({ run, split, old, leader }) {
    await run(split, ...write('y', old), ELECTION);
    const winner = leader();
    await run(...write('z', winner), { snapshot: winner }, { advance: 100 }, ...HEAL);
    return ['partition', 'y=1', `${winner} wins`, 'commit 2'];
  },
};

for (const protocol of ['raft', 'multipaxos', 'zab']) {
  Object.entries(SCENARIOS).forEach(([name, stage], index) => {
    test.slow(`the causes of a lost write in ${protocol} include ${name}`, async () => {
      const cluster = await openCluster(protocol, index + 1);
      const expected = await stage(cluster);
      assert.deepEqual(nameCauses(cluster.model()), expected);
    });
  });
}

test.slow('a write that was only deleted has no replacement, even once its index is reused', async () => {
  const { run, split, old, leader, model } = await openCluster('zab', 4);
  await run(split, ...write('y', old), ELECTION, ...HEAL, ...write('z'));
  assert.deepEqual(nameCauses(model()), ['partition', 'y=1', `${leader()} wins`]);
});

test.slow('a drop is not a cause if a resend reached the next leader', async () => {
  const { run, old, ally, others, model } = await openCluster('raft', 1);
  const drop = (to) => ({ drop: { from: old, to } });
  await run({ option: { timers: 'manual' } }, SETTLE, { backup: ally });
  await run(write('y', old)[0], drop(ally), ...others.map(drop));
  await run({ heartbeat: old }, ...others.map(drop), SETTLE);
  assert.equal(model().view.nodes[ally].log.length, 2);
  await run({ crash: ally }, { restore: ally }, { crash: old }, { timeout: ally }, SETTLE);
  await run(...write('z', ally), { restart: old }, { heartbeat: ally }, SETTLE);
  assert.deepEqual(nameCauses(model()), ['y=1', `${ally} wins`, 'commit 2']);
});

test.slow('a write that the network lost at random has no fault behind its drop', async () => {
  const { run, old, leader, model } = await openCluster('raft', 1);
  await run({ network: { loss: 1 } }, ...write('y', old), { crash: old }, { network: { loss: 0 } }, ELECTION);
  await run(...write('z', leader()), { restart: old }, HEAL[1]);
  assert.deepEqual(nameCauses(model()), ['y=1', 'crash', `${leader()} wins`, 'commit 2']);
});

test.slow('a crash is not the cause of an election that the user forced', async () => {
  const { run, old, ally, others, model } = await openCluster('raft', 1);
  const drops = [ally, ...others].map((to) => ({ drop: { from: old, to } }));
  await run(SETTLE, write('y', old)[0], ...drops, { crash: old }, { timeout: ally }, { advance: 100 });
  await run(...write('z', ally), { restart: old }, HEAL[1]);
  assert.deepEqual(nameCauses(model()), ['y=1', 'drop', `${ally} wins`, 'commit 2']);
});

test.slow('a write that survives in a snapshot is not taken for the lost one', async () => {
  const { run, old, ally, others, leader, model } = await openCluster('raft', 1);
  await run(SETTLE, write('kept', old)[0], { deliver: { from: old } }, { isolate: old }, ...write('y', old), ELECTION);
  const snapshots = [ally, ...others].map((id) => ({ snapshot: id }));
  await run(...write('z', leader()), { advance: 100 }, ...snapshots, { advance: 100 }, ...HEAL);
  assert.deepEqual(nameCauses(model()), ['isolate', 'y=1', `${leader()} wins`, 'commit 3']);

  const events = model().events.filter(({ data }) => !isDecided(data));
  assert.deepEqual(nameCauses({ ...model(), events }), [], 'only a commit shows what the snapshot holds');
});

test.slow('a value that two ballots created in one slot is traced by its ballot, or not at all', async () => {
  const { run, split, old, leader, model } = await openCluster('multipaxos', 1);
  await run(split, ...write('y', old), ELECTION);
  await run(...write('z', leader()), ...HEAL);
  const causes = lossCauses(model(), lossOf(model()));
  const [, creation] = causes;
  const inBallot = (term) => ({ ...creation, data: { ...creation.data, entry: { ...creation.data.entry, term } } });
  function causesWith(...creations) {
    const events = model().events.flatMap((event) => (event === creation ? creations : event));
    return lossCauses({ ...model(), events }, lossOf(model()));
  }
  assert.deepEqual(causesWith(inBallot(1), creation), causes);
  assert.deepEqual(causesWith(inBallot(1), inBallot(2)), []);
});

/** Opens a cluster in which only the old leader has w=1, and only its successor has y=1, at the same index. */
async function openRivalWrites(options = {}) {
  const cluster = await openCluster('raft', 1);
  const { run, old, ally } = cluster;
  await run({ option: { timers: 'manual', ...options } }, SETTLE, { isolate: old }, ...write('w', old));
  await run({ timeout: ally }, SETTLE, { isolate: ally }, ...write('y', ally));
  await run({ crash: ally }, { restart: ally });
  return cluster;
}

test.slow("an entry from an earlier term replaces a write because of its leader's reelection", async () => {
  const { run, old, ally, model } = await openRivalWrites();
  await run({ crash: ally }, HEAL[0], { heartbeat: old }, SETTLE, { timeout: old }, SETTLE);
  await run({ restart: ally }, { heartbeat: old }, SETTLE);
  assert.deepEqual(nameCauses(model()), ['isolate', 'w=1', 'y=1', `${old} wins`]);
});

test.slow('an election before the write is not a cause, even if its stale winner replaces the write', async () => {
  const { run, old, model } = await openRivalWrites({ bugs: ['accept-stale-term'] });
  await run(HEAL[0], { heartbeat: old }, SETTLE);
  assert.deepEqual(nameCauses(model()), ['isolate', 'w=1', 'y=1']);
});

test.slow('a cause that the events leave in doubt is omitted', async () => {
  const { run, split, old, leader, model } = await openCluster('raft', 1);
  await run(split, ...write('y', old), ELECTION);
  await run(...write('z', leader()), ...HEAL);
  const { protocol, events, viewAt } = model();
  const [, append, election] = lossCauses(model(), lossOf(model()));
  const causesWith = (fields) => nameCauses({ ...model(), ...fields });

  assert.deepEqual(causesWith({ protocol: { ...protocol, program: true } }), []);
  const withRule = (seq) => ({ ...viewAt(seq), options: { rules: { vote: 'true' } } });
  assert.deepEqual(causesWith({ viewAt: withRule }), []);

  const noop = { ...append, data: { ...append.data, why: 'noop' } };
  assert.deepEqual(causesWith({ events: events.with(events.indexOf(append), noop) }), []);

  const withoutElection = ['partition', 'y=1', 'commit 2'];
  assert.deepEqual(causesWith({ events: [...events, { ...election, node: old }] }), withoutElection);
  const winnerHasWrite = { nodes: { [election.node]: viewAt(election.seq).nodes[old] } };
  const withWrite = (seq) => (seq === election.seq ? winnerHasWrite : viewAt(seq));
  assert.deepEqual(causesWith({ viewAt: withWrite }), withoutElection);
});

test.slow('an answer has the sentence, its causes and the deciding line, and unfolds the rest', async () => {
  const { run, split, old, leader, model } = await openCluster('raft', 1);
  await run(split, ...write('y', old), ELECTION);
  await run(...write('z', leader()), ...HEAL);
  const { moments, events } = model();
  const loss = lossOf(model());
  const root = document.body.appendChild(document.createElement('div'));
  const targets = [];
  const explain = ({ kind, say }) => ({
    text: JSON.stringify(say),
    sources: kind === 'log_truncated' ? ['Figure 2: AppendEntries receiver 3'] : [],
  });
  const why = createWhy(root, ({ seq }) => targets.push(seq));
  why.update({ ...model(), explain, question: { kind: 'event', seq: loss.about } }, null);

  assert.deepEqual(texts('.why-answer', root), [explain(loss).text]);
  for (const link of all('.why-link button', root)) link.click();
  const causes = moments.filter(({ seq }) => targets.includes(seq));
  assert.deepEqual(
    causes.map(({ kind }) => kind),
    ['cut', 'append', 'elected', 'commit'],
  );
  assert.deepEqual(
    texts('.why-text', root),
    causes.map((moment) => explain(moment).text),
  );

  const code = root.querySelector('.why-chain ~ .why-code');
  const unfold = await button('Show all', code);
  assert.deepEqual(
    all('[data-line]', code).map(({ dataset }) => dataset.line),
    ['truncate'],
  );
  unfold.click();
  assert.ok(all('[data-line]', code).length > 10);
  all('.why-expand', root)[0].click();
  assert.ok(all('.why-link', root).length > causes.length);

  const first = causes[1].seq + 1;
  const late = { ...model(), first, events: events.slice(first - 1) };
  assert.deepEqual(lossCauses(late, loss), [], 'a page that lacks the write names no cause');
});
