import assert from 'node:assert/strict';

import { partitionCommand, linksBetween, regroup, dropTarget } from '../../../../static/js/stage/geometry/node_drop.js';
import { centerOf } from '../../../../static/js/stage/geometry/labels.js';
import { computeLayout } from '../../../../static/js/stage/layout.js';
import { partitionSides } from '../../../../static/js/queries/cluster/sides.js';
import { treeRows, treeStep } from '../../../../static/js/views/inspect/branch_tree.js';
import { lastScriptedEvent, owningPosition } from '../../../../static/js/store/undo_groups.js';
import { actionOf } from '../../../../static/js/store/undo_record.js';
import { crossedLinks, planCut } from '../../../../static/js/stage/geometry/cut_line.js';
import '../../english.js';
import { gestureText } from '../../../../static/js/queries/words/gesture_text.js';
import { test } from '../../suite.js';

const IDS = ['node1', 'node2', 'node3', 'node4', 'node5'];
const context = computeLayout(IDS, { width: 970, height: 560 });
const { boxes, center } = context;
const positions = Object.fromEntries(IDS.map((id) => [id, centerOf(boxes[id])]));
const cutBoth = (/** @type {string[][]} */ pairs) =>
  Object.fromEntries(
    pairs.flatMap(([a, b]) => [
      [`${a}>${b}`, { cut: true }],
      [`${b}>${a}`, { cut: true }],
    ]),
  );

test("a line past a node crosses only that node's links, and a line outside the ring crosses none", () => {
  const { x, y, width, height } = boxes.node3;
  const below = y + height + 5;
  assert.deepEqual(crossedLinks({ x, y: below }, { x: x + width, y: below }, context), [
    ['node1', 'node3'],
    ['node3', 'node5'],
  ]);
  assert.deepEqual(crossedLinks({ x: 1, y: 1 }, { x: 1, y: 500 }, context), []);
});

test('a line between two rows crosses every link that spans the gap', () => {
  const rows = computeLayout(IDS, { width: 390, height: 430 });
  const y = rows.boxes.node2.y - 2;
  assert.deepEqual(
    crossedLinks({ x: 20, y }, { x: 300, y }, rows),
    IDS.slice(1).map((id) => ['node1', id]),
  );
});

test('a line cuts intact and one-way links, and heals only if every crossed link is cut', () => {
  /** @type {Array<[string, string]>} */
  const pairs = [
    ['node1', 'node2'],
    ['node1', 'node3'],
  ];
  assert.deepEqual(planCut(pairs, {}).commands, [{ cut: ['node1', 'node2'] }, { cut: ['node1', 'node3'] }]);
  assert.deepEqual(planCut(pairs, cutBoth([['node1', 'node2']])).commands, [{ cut: ['node1', 'node3'] }]);
  assert.deepEqual(planCut(pairs, { ...cutBoth([['node1', 'node2']]), 'node1>node3': { cut: true } }).commands, [
    { cut: ['node1', 'node3'] },
  ]);
  assert.deepEqual(planCut(pairs, cutBoth(pairs)), {
    kind: 'heal',
    pairs,
    commands: pairs.map((pair) => ({ heal: pair })),
  });
  assert.equal(planCut([], {}).kind, 'none');
});

test('a node dropped in place stays, and one dropped outside all sides is isolated', () => {
  const at = positions.node2;
  assert.deepEqual(dropTarget({ x: at.x + 10, y: at.y }, 'node2', [IDS], context), { kind: 'stay' });
  assert.deepEqual(dropTarget({ x: 880, y: 20 }, 'node2', [IDS], context), { kind: 'own' });
  assert.deepEqual(dropTarget(center, 'node2', [IDS], context), {
    kind: 'join',
    ids: ['node1', 'node3', 'node4', 'node5'],
  });
});

test('a node dropped on a side joins it, and one dropped in the center merges all sides', () => {
  const groups = [['node1', 'node3', 'node4', 'node5'], ['node2']];
  assert.deepEqual(dropTarget(positions.node2, 'node3', groups, context), { kind: 'join', ids: ['node2'] });
  assert.deepEqual(dropTarget(center, 'node3', groups, context), { kind: 'all' });
  const pairs = [['node1', 'node2'], ['node3', 'node4'], ['node5']];
  for (const [id, ids] of /** @type {Array<[string, string[]]>} */ ([
    ['node1', pairs[0]],
    ['node3', pairs[1]],
  ])) {
    assert.deepEqual(
      dropTarget(positions[id], 'node5', pairs, { ...context, scale: 1000, center: { x: -1e6, y: 0 } }),
      { kind: 'join', ids },
      'the nearest of those within reach',
    );
  }
  const joined = regroup('node3', groups, { kind: 'join', ids: ['node2'] });
  assert.deepEqual(joined, [
    ['node1', 'node4', 'node5'],
    ['node2', 'node3'],
  ]);
  assert.deepEqual(regroup('node2', groups, { kind: 'join', ids: ['node1', 'node3', 'node4', 'node5'] }), [
    ['node1', 'node3', 'node4', 'node5', 'node2'],
  ]);
  assert.deepEqual(regroup('node3', groups, { kind: 'own' }), [['node1', 'node4', 'node5'], ['node2'], ['node3']]);
  assert.deepEqual(regroup('node3', groups, { kind: 'all' }).length, 1);
  assert.deepEqual(regroup('node3', groups, { kind: 'stay' }), groups);
});

test('regrouping produces one command, or none if nothing changes', () => {
  const groups = [
    ['node1', 'node4', 'node5'],
    ['node2', 'node3'],
  ];
  assert.deepEqual(partitionCommand(groups, {}), { partition: groups });
  assert.equal(partitionCommand(groups, linksBetween(groups)), null);
  assert.deepEqual(partitionCommand([IDS], linksBetween(groups)), { heal: true });
  assert.equal(partitionCommand([IDS], {}), null);
  assert.deepEqual(
    partitionSides(IDS, linksBetween(groups)).map(({ ids }) => ids),
    groups,
  );
});

test('attributes a shared event to the branch on which it occurred', () => {
  const branch = (
    /** @type {string} */ id,
    /** @type {string|null} */ parent,
    /** @type {number|null} */ at,
    lesson = false,
  ) => ({ id, name: id, parent, at, last: 50, now: 0, lesson });
  const branches = [branch('main', null, null), branch('b1', 'main', 30), branch('b2', 'b1', 40)];
  assert.deepEqual(owningPosition(branches, { branch: 'b2', seq: 41 }), { branch: 'b2', seq: 41 });
  assert.deepEqual(owningPosition(branches, { branch: 'b2', seq: 40 }), { branch: 'b1', seq: 40 });
  assert.deepEqual(owningPosition(branches, { branch: 'b2', seq: 12 }), { branch: 'main', seq: 12 });
  assert.equal(lastScriptedEvent(branches, 'b2'), 1);
  assert.equal(
    lastScriptedEvent([branch('main', null, null, true), ...branches.slice(1)], 'b2'),
    30,
    'lesson events cannot be undone',
  );
  const actions = [{ branch: 'b1', first: 33, last: 36 }];
  assert.deepEqual(
    [32, 33, 35, 37].map((seq) => actionOf(actions, branches, { branch: 'b2', seq })?.first ?? seq),
    [32, 33, 33, 37],
  );
});

test('the branch tree lists children below their parents and supports arrow keys', () => {
  const branch = (/** @type {string} */ id, /** @type {string|null} */ parent, at = 0) => ({
    id,
    name: id,
    parent,
    at,
    last: 50,
    now: 0,
    lesson: false,
  });
  const tree = treeRows([
    branch('main', null),
    branch('b1', 'main', 30),
    branch('b2', 'b1', 40),
    branch('b3', 'main', 20),
  ]);
  assert.deepEqual(
    tree.map(({ branch: { id }, level, position, siblingCount: of }) => [id, level, position, of]),
    [
      ['main', 1, 1, 1],
      ['b3', 2, 1, 2],
      ['b1', 2, 2, 2],
      ['b2', 3, 1, 1],
    ],
  );
  assert.deepEqual(
    tree.map(({ rails }) => rails),
    [[], [true], [false], [false, false]],
  );
  assert.deepEqual(
    ['ArrowDown', 'ArrowUp', 'ArrowLeft', 'ArrowRight', 'Home', 'End', 'x'].map((key) => treeStep(tree, 'b1', key)),
    ['b2', 'b3', 'main', 'b2', 'main', 'b2', null],
  );
  assert.deepEqual([treeStep(tree, 'b3', 'ArrowRight'), treeStep(tree, 'main', 'ArrowLeft')], [null, null]);
});

test('summarizes a gesture across several links in one message', () => {
  const cuts = [{ cut: ['node1', 'node3'] }, { cut: ['node2', 'node3'] }];
  assert.equal(gestureText(cuts), '2 links cut: node1–node3, node2–node3.');
  assert.equal(
    gestureText([{ heal: ['node1', 'node2'] }, { heal: ['node1', 'node3'] }]),
    '2 links healed: node1–node2, node1–node3.',
  );
  assert.equal(gestureText([{ duel: ['node1', 'node2'] }]), null, 'the story tells a duel');
  assert.equal(gestureText(cuts.slice(1)), null);
  assert.equal(gestureText([cuts[0], { crash: 'node1' }]), null);
});

test('a line through the lower half of the top card cuts all of its links', () => {
  const { x, y, width, height } = boxes.node3;
  const [from, to] = [x - 60, x + width + 60].map((each) => ({ x: each, y: y + height * 0.6 }));
  const others = crossedLinks(from, to, context).map((pair) => pair.filter((id) => id !== 'node3').join());
  assert.deepEqual(others, ['node1', 'node2', 'node4', 'node5']);
});
