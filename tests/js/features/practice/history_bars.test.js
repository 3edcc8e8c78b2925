import assert from 'node:assert/strict';
import { chooseScale, packLanes } from '../../../../static/js/features/practice/history_scale.js';
import { drawHistory } from '../../../../static/js/features/practice/history_bars.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

useHappyDom();

const operation = (client, op, key, value, start, end, rest) => ({ client, op, key, value, start, end, ...rest });
const texts = (root, selector) => [...root.querySelectorAll(selector)].map((each) => each.textContent);
const spans = (...pairs) => pairs.map(([start, end]) => ({ start, end, width: 8 }));

const HISTORY = [
  operation('Ann', 'write', 'x', 1, 0, 40),
  operation('Bob', 'cas', 'x', 2, 10, 30, { expected: 7, ok: false }),
  operation('Bob', 'read', 'y', 5, 50, 70),
];

test('overlapping operations of one client get separate lanes', () => {
  const lanes = packLanes(spans([5, 9], [0, 5], [3, 4]));
  const starts = lanes.map((lane) => lane.map(({ start }) => start));
  assert.deepEqual(starts, [[0, 5], [3]]);
});

test('decimal times get round ticks', () => {
  const { ticks, isLinear } = chooseScale([spans([0.1, 0.3], [0.45, 0.7])]);
  assert.ok(isLinear);
  assert.equal(ticks.map(({ label }) => label).join(' '), '0.1 0.2 0.3 0.4 0.5 0.6 0.7');
});

test('times that a linear axis would merge are spaced evenly', () => {
  const { at, isLinear } = chooseScale([spans([0, 0.001]), spans([0.002, 1000])]);
  assert.ok(!isLinear);
  assert.deepEqual([0, 0.001, 0.002, 1000].map(at), [0, 1 / 3, 2 / 3, 1]);
});

test('a question shows no part of its answer', () => {
  assert.deepEqual(texts(drawHistory({ history: HISTORY }), '.bars-point, .bars-value, [data-conflict]'), []);
});

test('points are numbered, and each key has a copy that a failed cas leaves alone', () => {
  const points = [1, 0, 2].map((index) => [index, HISTORY[index].end - 5]);
  const root = drawHistory({ history: HISTORY, points, initial: { y: 5 } });
  assert.deepEqual(texts(root, '.bars-point'), ['2', '1', '3']);
  assert.deepEqual(texts(root, '.bars-value'), ['x = null', 'x = 1', 'y = 5']);
});

test('long user text is shortened in a label, and stays whole text for a screen reader', () => {
  const value = '<b>a rather long value</b>';
  const history = [operation('Ann', 'write', 'x', value, 1, 2), operation('Ann', 'read', 'x', '?', 3, 4)];
  const root = drawHistory({ history, conflict: [0] });
  assert.equal(root.querySelector('b'), null);
  assert.ok(!texts(root, '[data-conflict] .bars-label')[0].includes(value));
  assert.ok(texts(root, '[data-conflict] .visually-hidden')[0].includes(value));
  assert.ok(texts(root, '.bars-label')[1].endsWith('?'));
});

test('clock times get ticks that are round on a clock', () => {
  const { ticks } = chooseScale([spans([598, 620])], 'h:mm');
  assert.equal(ticks.map(({ label }) => label).join(' '), '9:55 10:00 10:05 10:10 10:15 10:20');
});
