import assert from 'node:assert/strict';
import { centerOf, overlap } from '../../../../static/js/stage/geometry/labels.js';
import { dockMessages } from '../../../../static/js/stage/trail/docks.js';
import { computeLayout } from '../../../../static/js/stage/layout.js';
import { test } from '../../suite.js';

const forms = [44, 23, 10].map((height) => ({ width: 90, height }));
const rows = (width, hasShortLogs = true) =>
  computeLayout(['a', 'b', 'c'], { width, height: 280 }, { arrangement: 'rows', hasShortLogs });
const MESSAGES = [
  { id: 0, from: 'a', to: 'c', forms },
  { id: 1, from: 'b', to: 'a', reply: true, forms },
  { id: 2, from: 'c', to: 'a', reply: true, forms },
];

test('a request rests on its own line beside its receiver, and a reply beside its sender', () => {
  const layout = rows(580);
  const docks = dockMessages(MESSAGES, layout, [], []);
  const isBeside = ({ y }, node) => y > layout.boxes[node].y && y < layout.boxes[node].y + layout.card.height;
  for (const { id, from, to, reply } of MESSAGES) {
    const { box, route } = docks.get(id);
    assert.ok(isBeside(route.start, from) && isBeside(route.end, to));
    assert.equal(centerOf(box).y, (reply ? route.start : route.end).y);
  }
  assert.ok(!overlap(docks.get(0).box, docks.get(2).box));
});

test('messages keep their arcs in a gutter too narrow for them, in a crowd and at an obstacle', () => {
  const crowd = [0, 1, 2, 3].map((id) => ({ ...MESSAGES[0], id }));
  const { box } = dockMessages(MESSAGES, rows(580), [], []).get(1);
  assert.equal(dockMessages(MESSAGES, rows(390), [], []).size, 0);
  assert.equal(dockMessages(crowd, rows(580), [], []).size, 0);
  assert.equal(dockMessages(MESSAGES, rows(580), [], [box]).size, 0);
});

test('only short logs give their width to the messages', () => {
  assert.ok(rows(580).card.width < rows(580, false).card.width);
});

test('messages keep their arcs if they need more than three trunks', () => {
  const layout = computeLayout([...'abcde'], { width: 900, height: 600 }, { arrangement: 'rows' });
  const messages = ['ab', 'bc', 'cd', 'de'].map(([from, to], id) => ({ id, from, to, forms }));
  assert.equal(dockMessages(messages.slice(1), layout, [], []).size, 3);
  assert.equal(dockMessages(messages, layout, [], []).size, 0);
});
