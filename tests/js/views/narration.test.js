import assert from 'node:assert/strict';
import { createHeadlines, isHeadline } from '../../../static/js/views/parts/narration.js';
import { event, journalOf, recorded } from '../recorded.js';
import { test } from '../suite.js';

/** @typedef {import('../../../static/js/types.js').WireEvent} WireEvent */
/** @typedef {import('../../../static/js/types.js').Mark} Mark */

/**
 * @param {WireEvent[]} events Numbered from 1.
 * @param {number} seq The cursor position.
 * @param {Mark[]} [marks]
 */
function at(events, seq, marks = []) {
  let looks = 0;
  const source = {
    branch: 'main',
    first: 1,
    seq,
    marks,
    /** @param {number} n */
    event(n) {
      looks += 1;
      return events[n - 1];
    },
  };
  return { source, looks: () => looks };
}

/** @param {number} count @param {Record<number, Partial<WireEvent>>} overrides */
function routineEvents(count, overrides) {
  return Array.from({ length: count }, (_, i) => event(i + 1, { kind: 'timer_set', ...overrides[i + 1] }));
}

/** @param {number} seq @returns {Mark} */
const election = (seq) => ({ p: seq, seq, from: seq, kind: 'election', label: 'election', node: 'node1' });

/** @param {number} to @returns {Partial<WireEvent>} */
const newTerm = (to) => ({
  kind: 'term_changed',
  node: 'node1',
  cause: 1,
  data: { from: to - 1, to, why: 'election' },
});

test("a candidate's repeated election is a headline", () => {
  assert.ok(isHeadline(event(1, newTerm(5))));
  assert.ok(!isHeadline(event(1, { kind: 'term_changed', data: { to: 5, why: 'higher_term' } })));
  const { source } = at(routineEvents(50, { 10: newTerm(2), 40: newTerm(3) }), 50);
  assert.deepEqual(
    createHeadlines()(source).map(({ seq }) => seq),
    [40, 10],
  );
});

test('user actions are headlines, but commands that only advance time are not', () => {
  for (const name of [
    'drop',
    'delay',
    'duplicate',
    'deliver',
    'timeout',
    'wipe',
    'crash',
    'pause',
    'transfer',
    'cut',
    'write',
  ]) {
    assert.ok(isHeadline(event(1, { kind: 'command', data: { command: { [name]: true } } })), name);
  }
  for (const name of ['start', 'step', 'advance', 'run_until']) {
    assert.ok(!isHeadline(event(1, { kind: 'command', data: { command: { [name]: 1 } } })), name);
  }
});

test("a command's headline is replaced by its immediate effect", () => {
  const events = routineEvents(9, {
    4: { kind: 'command', data: { command: { crash: 'node1' } } },
    5: { kind: 'crashed', node: 'node1', cause: 4 },
  });
  assert.deepEqual(
    createHeadlines()(at(events, 4).source).map(({ seq }) => seq),
    [4],
  );
  assert.deepEqual(
    createHeadlines()(at(events, 9).source).map(({ seq }) => seq),
    [5],
  );
});

test('a disk restore is a headline, but the restart that follows it is not', () => {
  const events = routineEvents(9, {
    4: { kind: 'disk_restored', node: 'node1', cause: 1 },
    5: { kind: 'restarted', node: 'node1', cause: 1 },
    8: { kind: 'restarted', node: 'node2', cause: 1 },
  });
  assert.deepEqual(
    createHeadlines()(at(events, 6).source).map(({ seq }) => seq),
    [4],
  );
  assert.deepEqual(
    createHeadlines()(at(events, 9).source).map(({ seq }) => seq),
    [8, 4],
  );
});

test('falls back to the latest marks at or before the cursor when no headline is nearby', () => {
  const events = routineEvents(3000, { 100: newTerm(2), 1000: newTerm(3), 2900: newTerm(4) });
  const marks = [100, 1000, 2900].map(election);
  assert.deepEqual(
    createHeadlines()(at(events, 2500, marks).source).map(({ seq }) => seq),
    [1000, 100],
  );
  assert.deepEqual(
    createHeadlines()(at(events, 3000, marks).source).map(({ seq }) => seq),
    [2900, 1000, 100],
  );
});

test('scans only new events as the cursor advances', () => {
  const events = routineEvents(3000, { 100: newTerm(2), 2501: newTerm(3) });
  const marks = [election(100), election(2501)];
  const headlines = createHeadlines();
  headlines(at(events, 2500, marks).source);
  const next = at(events, 2502, marks);
  assert.deepEqual(
    headlines(next.source).map(({ seq }) => seq),
    [2501, 100],
  );
  assert.ok(next.looks() < 12, String(next.looks()));
});

test.slow('incremental headlines match those computed from scratch', () => {
  for (const name of /** @type {const} */ (['sandbox', 'partition'])) {
    const journal = journalOf(recorded(name));
    const headlines = createHeadlines();
    for (let seq = 1; seq <= journal.last(); seq += 1) {
      const source = { branch: 'main', first: 1, seq, marks: journal.marks, event: journal.event };
      const [moved, fresh] = [headlines(source), createHeadlines()(source)].map((each) =>
        each.map((headline) => headline.seq),
      );
      assert.deepEqual(moved, fresh, `${name} at ${seq}`);
      assert.ok(moved.every((headline) => headline <= seq));
    }
  }
});

test('a new candidate gets a single headline, for its role change', () => {
  const { events, marks, event: held } = journalOf(recorded('sandbox'));
  const stood = events.find(({ kind }) => kind === 'term_changed')?.seq ?? 0;
  const [headline, ...before] = createHeadlines()({ branch: 'main', first: 1, seq: stood, marks, event: held });
  assert.equal(headline.kind, 'role_changed');
  assert.deepEqual(before, []);
});
