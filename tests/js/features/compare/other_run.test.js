import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import {
  changesUpTo,
  createAligner,
  fetchMore,
  fetchOtherRun,
  hasPendingEvents,
  isBehind,
} from '../../../../static/js/features/compare/other_run.js';
import { nodeMappingText } from '../../../../static/js/features/compare/texts.js';
import { createPollThrottle } from '../../../../static/js/features/compare/pace.js';
import { createJournal } from '../../../../static/js/store/journal.js';
import { event } from '../../recorded.js';
import { test } from '../../suite.js';

const answer = JSON.parse(readFileSync(new URL('../../../fixtures/wire/variant.json', import.meta.url), 'utf8'));

/**
 * Returns a fake server that has reached event `last` of the other run and event `upto` of this one.
 * @param {number} last
 * @param {number} upto
 * @returns {import('../../../../static/js/features/compare/other_run.js').Ask}
 */
function serverAt(last, upto) {
  /** @param {'here'|'there'} side @param {number} from @param {number} to */
  const steps = (side, from, to) =>
    Object.fromEntries(
      Object.entries(answer.counts[side]).map(([count, all]) => [
        count,
        /** @type {Array<[number, number]>} */ (all).filter(([seq]) => seq > from && seq <= to),
      ]),
    );
  return async (_name, held) => ({
    ...answer,
    upto,
    now: answer.events[last - 1].time,
    events: answer.events.slice(held.have ?? 0, last),
    counts: { here: steps('here', held.upto ?? 0, upto), there: steps('there', held.have ?? 0, last) },
  });
}

test('fetching the other run incrementally gives the same result as fetching it at once', async () => {
  const model = /** @type {any} */ ({ branch: 'main', last: 90, branches: [], span: [0, 0], timeAt: () => 0 });
  const none = createJournal();
  let other = await fetchOtherRun(serverAt(40, 50), model, none, 'paper');
  assert.ok(isBehind(other, model));
  for (const [last, upto] of [
    [41, 60],
    [41, 61],
    [answer.events.length, answer.upto],
  ]) {
    other = await fetchMore(serverAt(last, upto), other);
    assert.deepEqual([other.journal.last(), other.upto], [last, upto]);
  }
  assert.deepEqual(other.counts, answer.counts);
  assert.equal(isBehind(other, model), false);
  const longer = { ...model, last: answer.upto + 1 };
  assert.ok(isBehind(other, longer));
  assert.equal(isBehind({ ...other, ended: true }, longer), false, 'an ended run is not fetched again');
});

test('keeps fetching the other run while this one is idle, until the other is idle too', () => {
  /** @type {any} */
  const other = { what: 'protocol:raft', of: 'main', upto: 7, until: 300_000, quiet: false };
  /** @param {number} now */
  const resting = (now) => /** @type {any} */ ({ branch: 'main', last: 7, span: [0, now], timeAt: Number });
  const cases = /** @type {const} */ ([
    [{}, 300_000, false, true],
    [{}, 300_001, true, true],
    [{ quiet: true }, 400_000, false, false],
    [{ ended: true }, 400_000, false, false],
    [{ what: 'branch:b1' }, 400_000, false, null],
  ]);
  for (const [more, now, behind, pending] of cases) {
    const run = { ...other, ...more };
    if (run.what !== 'branch:b1') assert.equal(isBehind(run, resting(now)), behind);
    assert.equal(hasPendingEvents(run), pending);
  }
});

test('the runs stay aligned by virtual time while both grow', () => {
  const [here, there] = [createJournal(), createJournal()];
  const align = createAligner();
  const command = { kind: 'command', data: { command: { heal: true } } };
  const message = { id: 1, type: 'x', reply: false, from: 'a', to: 'b', sent: 1000, arrives: 15_000 };
  // A message delivered early takes presentation time in this run and has no counterpart in the other.
  here.append(
    [
      event(1, { kind: 'command' }),
      event(2, { time: 1000, kind: 'message_sent', changes: [[['messages', '1'], message]] }),
      event(3, { time: 2000, kind: 'message_delivered', changes: [[['messages', '1'], null]] }),
    ],
    40_000,
  );
  there.append([event(1, { kind: 'command' }), event(2, { time: 4000 }), event(3, { time: 17_000 })], 35_000);
  assert.ok(here.end() > 45_000);
  const run = {
    what: 'protocol:zab',
    of: 'main',
    journal: there,
    skipped: [],
    added: [],
    parts: [],
    counts: null,
    until: 0,
    quiet: false,
  };
  /** @param {number} upto */
  const apart = (upto) => {
    const model = /** @type {any} */ ({ live: true, branch: 'main' });
    const { toB } = align(here, { ...run, upto }, model);
    return [500, 15_000, 22_000, 30_000].map((p) =>
      Math.round(Math.abs(there.timeAt(toB({ p, seq: here.seqAt(p) }).p) - here.timeAt(p))),
    );
  };
  assert.deepEqual(apart(3), [0, 0, 0, 0]);
  here.append([event(4, { time: 50_000, ...command })], 55_000);
  assert.deepEqual(apart(3), [0, 0, 0, 0]);
  there.append([event(4, { time: 50_000, ...command })], 53_000);
  assert.deepEqual(apart(4), [0, 0, 0, 0]);
});

test('sends one request at a time, and backs off and lags further after slow responses', async () => {
  let wall = 0;
  const pace = createPollThrottle(() => wall);
  /** @type {Array<[took: number, pause: number, behind: number]>} */
  const answers = [
    [50, 250, 300],
    [600, 600, 1200],
    [5000, 5000, 1500],
    [50, 4000, 1500],
  ];
  for (const [took, pause, behind] of answers) {
    assert.ok(pace.ready(true));
    await pace.ask(async () => {
      assert.equal(pace.ready(true) || pace.ready(false), false, 'one at a time');
      wall += took;
    });
    assert.equal(pace.behind(), behind);
    assert.ok(pace.ready(false), 'no delay while paused');
    wall += pause - 1;
    assert.equal(pace.ready(true), false);
    wall += 1;
  }
  await assert.rejects(pace.ask(() => Promise.reject(new Error('away'))));
  assert.equal(pace.ready(false), false, 'no immediate retry after a failure');
});

test('reports skipped commands and node mappings only up to the current event', () => {
  const other = /** @type {any} */ ({
    skipped: [{ seq: 9 }],
    parts: [
      [4, { node1: 'node3', node3: 'node1' }],
      [6, { node2: 'node5', node5: 'node4' }],
      [8, {}],
    ],
  });
  const results = [3, 4, 5, 6, 8, 9].map((seq) => {
    const { skipped, nodeMapping: parts } = changesUpTo(other, seq);
    return [skipped.length, nodeMappingText(parts)];
  });
  const both = 'node1 and node3 swap roles';
  assert.deepEqual(results, [
    [0, ''],
    [0, both],
    [0, both],
    [0, 'node5 takes the place of node2, node4 takes the place of node5'],
    [0, ''],
    [1, ''],
  ]);
});
