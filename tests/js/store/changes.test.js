import assert from 'node:assert/strict';
import { applyEvents, EMPTY } from '../../../static/js/store/changes.js';
import { event, recorded } from '../recorded.js';
import { test } from '../suite.js';

/** @param {Array<[Array<string|number>, any]>} changes */
const eventWith = (...changes) => [event(1, { changes })];

const START = applyEvents(
  EMPTY,
  eventWith(
    [['nodes', 'node1'], { term: 1, votedFor: 1, log: [{ index: 1, term: 1 }], stateMachine: { a: 1 }, timers: {} }],
    [['nodes', 'node2'], { term: 0, votedFor: null, log: [], stateMachine: {}, timers: {} }],
    [['messages', '4'], { id: 4 }],
  ),
);

test('sets a node field, including to null', () => {
  const next = applyEvents(START, eventWith([['nodes', 'node1', 'votedFor'], null]));
  assert.equal(next.nodes.node1.votedFor, null);
  assert.equal(START.nodes.node1.votedFor, 1);
});

test('null removes an optional node field', () => {
  const copied = applyEvents(START, eventWith([['nodes', 'node1', 'backup'], { term: 1 }]));
  assert.deepEqual(copied.nodes.node1.backup, { term: 1 });
  assert.ok(!('backup' in applyEvents(copied, eventWith([['nodes', 'node1', 'backup'], null])).nodes.node1));
});

test('null removes a message or a state machine key', () => {
  const next = applyEvents(
    START,
    eventWith([['messages', '4'], null], [['nodes', 'node1', 'stateMachine', 'a'], null]),
  );
  assert.deepEqual(next.messages, {});
  assert.deepEqual(next.nodes.node1.stateMachine, {});
  assert.deepEqual(Object.keys(START.messages), ['4']);
});

test('appends and removes entries at the tail of a log', () => {
  const more = applyEvents(
    START,
    eventWith(
      [['nodes', 'node1', 'log', 1], { index: 2, term: 1 }],
      [['nodes', 'node1', 'log', 2], { index: 3, term: 1 }],
    ),
  );
  assert.deepEqual(
    more.nodes.node1.log.map(({ index }) => index),
    [1, 2, 3],
  );
  const less = applyEvents(more, eventWith([['nodes', 'node1', 'log', 2], null], [['nodes', 'node1', 'log', 1], null]));
  assert.deepEqual(
    less.nodes.node1.log.map(({ index }) => index),
    [1],
  );
  assert.equal(more.nodes.node1.log.length, 3);
});

test('unchanged objects keep their identity', () => {
  const next = applyEvents(START, eventWith([['nodes', 'node1', 'term'], 2]));
  assert.equal(next.nodes.node2, START.nodes.node2);
  assert.equal(next.messages, START.messages);
  assert.equal(next.nodes.node1.log, START.nodes.node1.log);
  assert.notEqual(next.nodes.node1, START.nodes.node1);
});

test('does not mutate its input', () => {
  const answer = recorded('sandbox');
  const frozen = JSON.stringify(answer.events);
  applyEvents(applyEvents(EMPTY, answer.events, 0, 700), answer.events, 700);
  assert.equal(JSON.stringify(answer.events), frozen);
});

test('accepts keys such as __proto__ and constructor', () => {
  const next = applyEvents(
    START,
    eventWith(
      [['nodes', 'node2', 'stateMachine', '__proto__'], 'y'],
      [['nodes', 'node2', 'stateMachine', 'constructor'], 'z'],
    ),
  );
  assert.deepEqual(Object.entries(next.nodes.node2.stateMachine), [
    ['__proto__', 'y'],
    ['constructor', 'z'],
  ]);
  const again = applyEvents(next, eventWith([['nodes', 'node2', 'stateMachine', 'k'], 1]));
  assert.deepEqual(Object.keys(again.nodes.node2.stateMachine), ['__proto__', 'constructor', 'k']);
});

test('throws an error that names an invalid path', () => {
  assert.throws(() => applyEvents(START, eventWith([['nodes', 'node9', 'term'], 2])), /nodes\/node9\/term/);
});
