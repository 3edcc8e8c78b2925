/** Checks the layout of the lanes throughout seeded runs of the sandbox, while they play and when they are paused. */

import assert from 'node:assert/strict';

import { duelCommand } from '../../../../static/js/commands/quick_commands.js';
import { latestMoment } from '../../../../static/js/queries/run/moments.js';
import { createLayoutCache } from '../../../../static/js/stage/layout.js';
import { openBareRoom } from '../../room_page.js';
import { sampleOf, test } from '../../suite.js';
import { STAGES, faultsOf, inRows, lanesOf, readingOf } from './rules.js';

const SEEDS = sampleOf([1, 2, 3, 4, 7], [1]);

const FAULTS = [
  { option: { timers: 'auto' } },
  { link: { from: 'node1', to: 'node2', loss: 0.3, duplicate: 0.3 } },
  { write: { key: 'winner', value: 'ann', to: 'node1' } },
  { advance: 350 },
  { partition: [['node1', 'node2']] },
  { write: { key: 'winner', value: 'bob', to: 'node3', client: 'bob' } },
  { crash: 'node4' },
  { advance: 350 },
  { heal: true },
  { advance: 100 },
];

async function runWithFaults(sandbox) {
  const room = await openBareRoom({ sandbox });
  await room.run({ option: { timers: 'manual' } }, ...FAULTS);
  return room;
}

async function runDuel(sandbox) {
  const room = await openBareRoom({ sandbox });
  await room.run(duelCommand(room.model()));
  return room;
}

/** Three candidates compete, and the losers' replies may arrive last. */
async function runRace(sandbox) {
  const room = await openBareRoom({ sandbox });
  const campaigns = ['node2', 'node3', 'node5'].flatMap((node) => [{ timeout: node }, { advance: 4 }]);
  await room.run(...campaigns, { advance: 80 });
  return room;
}

const RUNS = [
  ['a race', runRace, 'raft', 5],
  ['faults', runWithFaults, 'raft', 9],
  ['faults', runWithFaults, 'paxos', 5],
  ['faults', runWithFaults, 'multipaxos', 5],
  ['faults', runWithFaults, 'zab', 5],
  ['a duel', runDuel, 'paxos', 3],
  ['a duel', runDuel, 'paxos', 5],
];

/** Returns a paused model as the stage gets it while the run plays. */
const inPlay = (model) => ({ ...model, playing: true, trail: null });

/** Yields the paused model at up to `count` evenly spaced events. */
function* modelsOf(room, count = Infinity) {
  const { last, pOf } = room.model();
  for (let seq = 1; seq <= last; seq += Math.max(1, Math.ceil(last / count))) {
    room.seek(pOf(seq));
    yield inRows(room.model());
  }
}

/** Yields the pairs of labels that trade places more than once. Each frame maps a message's id to its label's x. */
function* repeatedSwaps(frames) {
  const orders = new Map();
  for (const frame of frames) {
    for (const [a, left] of frame) {
      for (const [b, right] of frame) {
        const pair = `${Math.min(a, b)} and ${Math.max(a, b)}`;
        const firsts = orders.get(pair) ?? [];
        if (right - left < 1 || firsts.at(-1) === a) continue;
        orders.set(pair, [...firsts, a]);
        if (firsts.length === 2) yield `messages ${pair} trade places twice`;
      }
    }
  }
}

/** A label that is away for fewer events than this seems to flicker. */
const MIN_ABSENCE = 8;

/** Yields the labels that leave and soon return. A new caption may bring one back, because it holds the run. */
function* quickReturns(frames, captions) {
  const lastSeen = new Map();
  for (const [at, frame] of frames.entries()) {
    if (captions[at] !== captions[at - 1]) lastSeen.clear();
    for (const id of frame.keys()) {
      const absence = at - (lastSeen.get(id) ?? at) - 1;
      if (absence > 0 && absence < MIN_ABSENCE) yield `message ${id} returns after ${absence} events, in frame ${at}`;
      lastSeen.set(id, at);
    }
  }
}

for (const [name, run, protocol, nodes] of RUNS) {
  test.slow(`the lanes keep their rules in ${protocol} with ${nodes} nodes and ${name}`, async () => {
    const faults = [];
    let arrows = 0;
    for (const seed of SEEDS) {
      const stages = Object.entries(STAGES).map(([stage, size]) => [stage, size, createLayoutCache()]);
      for (const paused of modelsOf(await run({ protocol, nodes, seed }), sampleOf(200, 40))) {
        for (const [stage, size, layoutOf] of stages) {
          for (const model of [paused, inPlay(paused)]) {
            const lanes = lanesOf(model, size, layoutOf);
            if (!lanes) continue;
            const place = `seed ${seed}, event ${model.seq}, ${stage}${model.playing ? ', playing' : ''}`;
            faults.push(...faultsOf(lanes, model).map((fault) => `${place}: ${fault}`));
            arrows += lanes.arrows.length;
          }
        }
      }
    }
    assert.deepEqual(faults, []);
    assert.ok(arrows > 100);
  });

  test.slow(`no label jumps back and forth while ${protocol} plays with ${nodes} nodes and ${name}`, async () => {
    for (const seed of SEEDS) {
      const [frames, captions] = [[], []];
      const layoutOf = createLayoutCache();
      for (const model of modelsOf(await run({ protocol, nodes, seed }))) {
        const { labels } = lanesOf(inPlay(model), STAGES.projector, layoutOf);
        frames.push(new Map(labels.map(({ legs, box }) => [legs[0].message.id, box.x])));
        captions.push(latestMoment(model)?.seq);
        if (frames.length === sampleOf(Infinity, 400)) break;
      }
      assert.deepEqual([...repeatedSwaps(frames), ...quickReturns(frames, captions)], [], `seed ${seed}`);
    }
  });
}

test.slow("with nine nodes, the winner's election stands under the winner's caption", async () => {
  const room = await openBareRoom({ sandbox: { nodes: 9, seed: 7 } });
  await room.run({ advance: 400 });
  const paused = inRows(room.model());
  assert.equal(paused.view.nodes.node9.state, 'leader');
  assert.match(readingOf(lanesOf(inPlay(paused))).join(), /node9: Request ?Vote/);
});

test.slow("on a phone, the winner's election stays after its rival's last reply", async () => {
  const room = await openBareRoom({ sandbox: { nodes: 5, seed: 5 } });
  await room.run({ advance: 400 });
  const paused = inRows(room.model());
  assert.equal(paused.view.nodes.node2.state, 'leader');
  for (const model of [paused, inPlay(paused)]) {
    assert.match(readingOf(lanesOf(model, STAGES.phone)).join(), /node2: Request ?Vote/);
  }
});

test.slow("on a phone, the winner's election outranks a later rival's once the caption has moved on", async () => {
  const room = await openBareRoom({ sandbox: { nodes: 5, seed: 1 } });
  const race = [{ timeout: 'node1' }, { advance: 1 }, { timeout: 'node2' }, { advance: 100 }];
  await room.run({ option: { timers: 'manual' } }, { network: { latency: [10, 10] } }, ...race, { crash: 'node5' });
  const playing = inPlay(inRows(room.model()));
  assert.equal(playing.view.nodes.node1.state, 'leader');
  assert.match(readingOf(lanesOf(playing, STAGES.phone)).join(), /node1: Request ?Vote/);
});

test.slow(
  'on a phone, both confirmations of a write are drawn, even if their requests carry different entries',
  async () => {
    const room = await openBareRoom({ sandbox: { nodes: 5, seed: 221575 } });
    // When y=2 leaves, node2 has confirmed x=1, but node4 has not.
    const writes = [{ write: { key: 'x', value: '1' } }, { advance: 30 }, { write: { key: 'y', value: '2' } }];
    await room.run({ advance: 415 }, ...writes, { advance: 60 });
    const commit = room.model().moments.findLast(({ kind }) => kind === 'commit');
    assert.deepEqual(commit.say[1].peers, ['node2', 'node4']);
    const underCaption = [...modelsOf(room)].filter((model) => latestMoment(model)?.seq === commit.seq);
    for (const model of [underCaption[0], ...underCaption.map(inPlay)]) {
      const lanes = lanesOf(model, { ...STAGES.phone, height: 370 });
      const undrawn = commit.messages.filter((id) => !lanes.arrows.some(({ leg }) => leg.message.id === id));
      assert.deepEqual(undrawn, [], `event ${model.seq}`);
      assert.match(readingOf(lanes).join(), /node3: AppendEntries t1 y=2/);
      assert.deepEqual(faultsOf(lanes, model), []);
    }
  },
);

test.slow('a promise that reports a value after its proposer has chosen another one is late', async () => {
  const room = await runDuel({ protocol: 'paxos', nodes: 5, seed: 7 });
  const promise = room.model().arrows.find(({ message }) => message.reply && message.entries?.length > 0);
  room.seek(room.model().pOf(promise.endSeq));
  const lanes = lanesOf(inRows(room.model()), { ...STAGES.wide, width: 1911, height: 832 });
  assert.match(readingOf(lanes).join(), /node1: \(yes\) b12 ann from b11 late.*node2: Accept b12 bob/);
  assert.ok(!lanes.arrows.some(({ leg }) => leg.message.id === promise.id));
});

test.slow('the dots of a new Accept keep clear of the long arrows of the Accept that it overtook', async () => {
  const room = await runDuel({ protocol: 'paxos', nodes: 5, seed: 7 });
  const rejection = room.model().arrows.find(({ message }) => message.type === 'Accept' && message.reply);
  room.seek(room.model().pOf(rejection.endSeq));
  const model = inPlay(inRows(room.model()));
  const lanes = lanesOf(model, { ...STAGES.wide, width: 1911, height: 832 });
  assert.match(readingOf(lanes).join(), /Accept b11.*has b12.*Accept b12/);
  assert.deepEqual(faultsOf(lanes, model), []);
});

test.slow("a rejection that stands behind a rival's Accept names its own ballot", async () => {
  const room = await runDuel({ protocol: 'paxos', nodes: 5, seed: 7 });
  const rejection = room.model().arrows.find(({ message }) => message.type === 'Accept' && message.reply);
  room.seek(room.model().pOf(rejection.endSeq));
  const lanes = lanesOf(inRows(room.model()), { ...STAGES.wide, width: 1911, height: 832 });
  const reading = readingOf(lanes).join();
  assert.match(reading, /Accept b11.*Prepare b12.*Accept b12/);
  assert.deepEqual(reading.match(/\(no\)[^,]*/g), Array(4).fill('(no) b11 has b12'));
});

test.slow("in the sandbox's duel, a rejected Accept is drawn with the Prepare that defeated it", async () => {
  const pictures = [...modelsOf(await runDuel({ protocol: 'paxos', nodes: 3, seed: 1 }))]
    .map((model) => readingOf(lanesOf(model)).join())
    .filter((reading) => /Accept b11.*\(no\) (b11 )?has b12/.test(reading));
  assert.ok(pictures.length > 0);
  for (const reading of pictures) assert.match(reading, /Prepare b12/);
});
