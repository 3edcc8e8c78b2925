import assert from 'node:assert/strict';

import '../../english.js';
import { MAX_ABBREVIATION, entryLabel, value as printed } from '../../../../static/js/queries/words/format.js';
import { PROTOCOLS } from '../../../../static/js/queries/cluster/protocols.js';
import {
  changedFields,
  trailingComment,
  notationLines,
  entryText,
  lineText,
  logText,
} from '../../../../static/js/queries/words/notation.js';
import { lastMessageText } from '../../../../static/js/stage/clients.js';
import { test } from '../../suite.js';

const RAFT = PROTOCOLS.raft;

/** @param {Record<string, any>} fields */
const node = (fields) =>
  /** @type {any} */ ({
    state: 'follower',
    term: 1,
    votedFor: 1,
    log: [],
    commitIndex: 0,
    stateMachine: {},
    ...fields,
  });
const ids = ['node1', 'node2', 'node3'];
const entry = { index: 1, term: 1, set: { key: 'value' } };

/** @param {Record<string, any>} nodes */
const lines = (nodes) => notationLines(/** @type {any} */ ({ nodes }), ids, RAFT);

test('formats the state of a new cluster', () => {
  const fresh = node({ term: 0, votedFor: null });
  assert.deepEqual(
    lines({ node1: fresh, node2: fresh, node3: fresh }).map(lineText),
    ids.map((id) => `${id}: {state: follower, term: 0, votedFor: null, log: []}`),
  );
});

test('shows commitIndex and stateMachine for non-empty logs once an entry is committed', () => {
  const now = {
    node1: node({ state: 'leader', log: [entry], commitIndex: 1, stateMachine: { key: 'value' } }),
    node2: node({ log: [entry] }),
    node3: node({ state: 'candidate', term: 3, votedFor: 3 }),
  };
  assert.deepEqual(lines(now).map(lineText), [
    'node1: {state: leader, term: 1, votedFor: 1, log: [(set, key=value)], commitIndex: 1, stateMachine: {key: value}}',
    'node2: {state: follower, term: 1, votedFor: 1, log: [(set, key=value)], commitIndex: 0, stateMachine: {}}',
    'node3: {state: candidate, term: 3, votedFor: 3, log: []}',
  ]);
});

test('formats each kind of log entry', () => {
  assert.deepEqual(
    [
      { index: 1, term: 1, set: { a: null } },
      { index: 2, term: 1, delete: 'a' },
      { index: 3, term: 1, cas: { key: 'a', expected: null, value: 2 } },
      { index: 4, term: 1, noop: true },
    ].map(entryText),
    ['(set, a=null)', '(delete, a)', '(cas, a=null→2)', '(no-op)'],
  );
});

test('quotes a value only if it is empty or blank', () => {
  /** @type {Array<[value: any, written: string]>} */
  const values = [
    ['', '""'],
    ['  ', '"  "'],
    ['value', 'value'],
    [' a b', ' a b'],
    ['null', 'null'],
    [null, 'null'],
    [true, 'true'],
    [0, '0'],
  ];
  for (const [value, written] of values) {
    const put = { index: 1, term: 1, set: { k: value } };
    assert.equal(printed(value), written);
    assert.equal(entryText(put), `(set, k=${written})`);
    assert.equal(entryLabel(put), `k=${written}`);
  }
  const [line] = notationLines(
    /** @type {any} */ ({ nodes: { node1: node({ log: [entry], commitIndex: 1, stateMachine: { y: '' } }) } }),
    ['node1'],
    RAFT,
  );
  assert.match(lineText(line), /stateMachine: \{y: ""\}\}$/);
});

test('truncates keys uniformly across cells and keeps the values', () => {
  const photo = [{ photo: 'cat' }, { photo: 'fish' }, { x: 1 }];
  /** @type {Array<[sets: Array<Record<string, any>>, keyLength: number, expected: string[]]>} */
  const cases = [
    [photo, 5, ['photo=cat', 'photo=fish', 'x=1']],
    [photo, 2, ['ph…=cat', 'ph…=fish', 'x=1']],
    [photo, 1, ['p…=cat', 'p…=fish', 'x=1']],
    [[{ door: 'open' }, { k: 'a very long value' }], 1, ['d…=open', 'k=a very long value']],
    [[{ key: '' }], 1, ['k…=""']],
  ];
  for (const [sets, keyLength, expected] of cases) {
    const entries = sets.map((set, i) => ({ index: i + 1, term: 1, set }));
    const cut = { keyLength, ranges: false };
    assert.deepEqual(
      entries.map((entry) => entryLabel(entry, cut)),
      expected,
    );
  }
  const other = { keyLength: 2, ranges: true };
  assert.equal(entryLabel({ index: 1, term: 1, delete: 'photo' }, other), 'del ph…');
  assert.equal(entryLabel({ index: 1, term: 1, cas: { key: 'photo', expected: 1, value: 2 } }, other), 'cas ph…: 1→2');
});

test('labels configuration entries in brackets and collapses ranges in narrow cells', () => {
  const entry = (/** @type {number[]} */ now, /** @type {number[]} */ old = []) => ({
    index: 1,
    term: 1,
    configuration: { members: now.map((each) => `node${each}`), old: old.map((each) => `node${each}`) },
  });
  /** @type {Array<[entry: import('../../../../static/js/types.js').Entry, wide: string, narrow: string]>} */
  const cases = [
    [entry([1, 3]), '[1,3]', '[1,3]'],
    [entry([2, 3, 4, 1, 6]), '[1,2,3,4,6]', '[1–4,6]'],
    [entry([3, 4, 5], [1, 2, 3]), '[1,2,3]→[3,4,5]', '[1–3]→[3–5]'],
    [entry([1, 10], [1, 2]), '[1,2]→[1,10]', '[1,2]→[1,10]'],
    [{ index: 1, term: 1, configuration: { members: ['ann', 'node2'], old: [] } }, '[ann,node2]', '[ann,node2]'],
  ];
  for (const [each, wide, narrow] of cases) {
    assert.equal(entryLabel(each), wide);
    assert.equal(entryLabel(each, MAX_ABBREVIATION), narrow);
  }
});

test("a client's label shows empty strings in requests and replies", () => {
  /** @type {Array<[request: Record<string, any>, value: any, expected: RegExp]>} */
  const cases = [
    [{ op: 'set', key: 'y', value: '' }, '', /y=""/],
    [{ op: 'read', key: 'y' }, '', /y is ""/],
    [{ op: 'cas', key: 'y', expected: '', value: 'a' }, true, /y: ""→a/],
  ];
  for (const [request, value, expected] of cases) {
    assert.match(lastMessageText(/** @type {any} */ ({ request, value, outcome: 'ok' })), expected);
  }
});

test('extracts the comment that a lesson appends to a state line', () => {
  const [line] = notationLines(/** @type {any} */ ({ nodes: { node1: node({}) } }), ['node1'], RAFT);
  const text = lineText(line);
  assert.equal(trailingComment(line, `${text} // Still partitioned`), ' // Still partitioned');
  assert.equal(trailingComment(line, text), '');
  assert.equal(trailingComment(line, undefined), '');
  assert.equal(trailingComment(line, 'node1: {something else}'), null);
});

test('lists the names of changed fields', () => {
  const [was] = notationLines(/** @type {any} */ ({ nodes: { node1: node({}) } }), ['node1'], RAFT);
  const [now] = notationLines(
    /** @type {any} */ ({ nodes: { node1: node({ term: 2, log: [entry], commitIndex: 1 }) } }),
    ['node1'],
    RAFT,
  );
  assert.deepEqual([...changedFields(now, was)], ['term', 'log', 'commitIndex', 'stateMachine']);
  assert.equal(changedFields(now, undefined).size, 0);
});

test('shows a snapshot as the first log item and a configuration as a regular entry', () => {
  const members = {
    index: 4,
    term: 2,
    configuration: { members: ['node1', 'node2', 'node4'], old: ['node1', 'node2', 'node3'] },
  };
  assert.equal(entryText(members), '(members, node1 node2 node3 → node1 node2 node4)');
  assert.equal(
    entryText({ ...members, configuration: { ...members.configuration, old: [] } }),
    '(members, node1 node2 node4)',
  );
  assert.equal(
    logText(node({ snapshot: { index: 3, term: 1 }, log: [{ index: 4, term: 1, set: { x: 1 } }] })),
    '(snapshot 1–3), (set, x=1)',
  );
  const bare = { node1: node({ snapshot: { index: 3, term: 1 }, commitIndex: 3, stateMachine: { x: 1 } }) };
  assert.deepEqual(notationLines(/** @type {any} */ ({ nodes: bare }), ['node1'], RAFT).map(lineText), [
    'node1: {state: follower, term: 1, votedFor: 1, log: [(snapshot 1–3)], commitIndex: 3, stateMachine: {x: 1}}',
  ]);
});

test("uses each protocol's own field names", () => {
  const nodes = {
    node1: {
      ...node({ state: 'leader', term: 11, commitIndex: 1, stateMachine: { x: 1 } }),
      log: [
        { index: 1, term: 11, set: { x: 1 } },
        { index: 2, gap: true },
        { index: 3, term: 11, noop: true },
      ],
    },
  };
  assert.deepEqual(notationLines(/** @type {any} */ ({ nodes }), ['node1'], PROTOCOLS.multipaxos).map(lineText), [
    'node1: {state: leader, ballot: 11, log: [(set, x=1), –, (no-op)], commitIndex: 1, stateMachine: {x: 1}}',
  ]);
});

test("shows an acceptor's accepted ballot in single-decree Paxos only", () => {
  const holder = node({ state: 'acceptor', term: 3, log: [entry] });
  const view = /** @type {any} */ ({ nodes: { node1: holder, node2: holder }, options: { acceptors: ['node1'] } });
  const shown = (/** @type {any} */ protocol) =>
    notationLines(view, ids, protocol).map((line) => lineText(line).includes('accepted: {ballot: 1}'));
  assert.deepEqual(shown(PROTOCOLS.paxos), [true, false]);
  assert.deepEqual(shown(PROTOCOLS.multipaxos), [false, false]);
});
