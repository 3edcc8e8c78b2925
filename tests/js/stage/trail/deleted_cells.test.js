import assert from 'node:assert/strict';

import { overlap } from '../../../../static/js/stage/geometry/labels.js';
import { protocolNamed } from '../../../../static/js/queries/cluster/protocol.js';
import { deletedIn } from '../../../../static/js/stage/trail/deleted.js';
import { drawDeleted } from '../../../../static/js/stage/trail/deleted_cells.js';
import { cellBox, drawCard } from '../../../../static/js/stage/card/card.js';
import { grow } from '../../../../static/js/stage/card/marks.js';
import { cardOf, columnsFor, createSceneCache, regionsFor } from '../../../../static/js/stage/card/scene.js';
import { accessibleName } from '../../../../static/js/stage/node_description.js';
import { event } from '../../recorded.js';
import { LESSONS } from '../../lessons.js';
import { sampleOf, test } from '../../suite.js';
import { LAYOUTS, flatten, modelsOf } from '../card/lesson_cards.js';

const FULL = { card: { shape: 'full', width: 282, height: 170 } };
const MINI = { card: { shape: 'mini', width: 130, height: 56 } };

const entry = (index, term, x) => ({ index, term, set: { x } });
const [FIRST, OLD, NEW] = [entry(1, 1, 1), entry(2, 1, 2), entry(2, 3, 5)];

/** Returns a model with a trail, in which each event gives node1 the next of `states`. */
function modelAfter(states, { protocol = 'raft', options = {}, hidden = [], from = 1 } = {}) {
  const views = states.map((state) => {
    const node1 = { state: 'follower', term: 3, commitIndex: 0, lastApplied: 0, stateMachine: {}, ...state };
    return { nodes: { node1 }, clients: {}, options };
  });
  const model = {
    nodes: ['node1'],
    view: views.at(-1),
    protocol: protocolNamed(protocol),
    screen: { hidden, marked: [] },
    violation: null,
    first: 1,
    viewAt: (seq) => views[seq],
    event: (seq) => event(seq, { changes: [[['nodes', 'node1', 'log'], states[seq].log]] }),
  };
  return { ...model, trail: { deleted: deletedIn(model, from, states.length - 1), drawDeleted } };
}

const logs = (...each) => each.map((log) => ({ log }));
const deletedAfter = (states, settings) => modelAfter(states, settings).trail.deleted.map((each) => each.entry);

function cardIn(model, layout = FULL, id = 'node1') {
  const scene = createSceneCache()(model);
  const regions = regionsFor(model.view.nodes, scene, layout);
  return cardOf(model, id, { scene, regions, columns: columnsFor(model.view.nodes, scene, regions), headroom: 0 });
}

const find = (card, name, value) => flatten(drawCard(card)).find(({ attributes }) => attributes[name] === value);
const boxOf = (cell) => cell.children.find(({ tag }) => tag === 'rect').attributes;
const textOf = (mark) =>
  flatten([mark])
    .flatMap(({ tag, text }) => (tag === 'text' && text ? text : []))
    .join(' ');

test('an entry is deleted if it was truncated, overwritten or lost, and has not come back', () => {
  assert.deepEqual(deletedAfter(logs([FIRST, OLD], [FIRST])), [OLD]);
  assert.deepEqual(deletedAfter(logs([FIRST, OLD], [FIRST], [FIRST, NEW])), [OLD]);
  assert.deepEqual(deletedAfter([{ log: [FIRST, OLD] }, { log: [], crashed: true }]), [FIRST, OLD]);
  assert.deepEqual(deletedAfter(logs([FIRST, OLD], [], [FIRST, OLD])), []);
  assert.deepEqual(deletedAfter(logs([FIRST, OLD], [FIRST], [FIRST, NEW]), { from: 2 }), []);
});

test('a slot that changed twice shows the entry that it had first', () => {
  assert.deepEqual(deletedAfter(logs([FIRST, OLD], [FIRST, NEW], [FIRST, entry(2, 4, 6)])), [OLD]);
});

test('compaction deletes nothing', () => {
  assert.deepEqual(deletedAfter([{ log: [FIRST, OLD] }, { log: [], snapshot: { index: 2, term: 1 } }]), []);
});

test('in Paxos, only an acceptor that accepts another value deletes one', () => {
  const protocol = 'multipaxos';
  const overwritten = logs([FIRST], [entry(1, 2, 9)]);
  assert.deepEqual(deletedAfter(overwritten, { protocol }), [FIRST]);
  assert.deepEqual(deletedAfter(overwritten, { protocol, options: { acceptors: ['node2'] } }), []);
  assert.deepEqual(deletedAfter(logs([FIRST], [{ ...FIRST, term: 2 }]), { protocol }), []);
  assert.deepEqual(deletedAfter(logs([{ index: 1, term: 0, gap: true }, OLD], [FIRST, OLD]), { protocol }), []);
});

test('a card of any shape names both a deleted entry and its replacement', () => {
  for (const layout of [...LAYOUTS, MINI]) {
    const card = cardIn(modelAfter(logs([FIRST, OLD], [FIRST, NEW])), layout);
    assert.match(textOf(find(card, 'data-deleted', 2)), /x=2|t1/, JSON.stringify(layout));
    assert.match(textOf(find(card, 'data-index', 2)), /x=5|t3/, JSON.stringify(layout));
  }
});

test('a long deleted suffix keeps its columns, and is folded like a log', () => {
  const long = Array.from({ length: 300 }, (_, i) => entry(i + 1, 1, i));
  const card = cardIn(modelAfter(logs(long, long.slice(0, 100))));
  assert.ok(card.columns.length < 20);
  for (const index of [101, 300]) assert.ok(textOf(find(card, 'data-deleted', index)));
});

test('an acceptor that lost its value shows it struck out, with no text over it', () => {
  const card = cardIn(modelAfter(logs([FIRST], []), { protocol: 'paxos' }));
  const texts = flatten([find(card, 'data-field', 'accepted')]).filter(({ attributes }) => attributes['text-anchor']);
  assert.deepEqual(texts, flatten([find(card, 'data-deleted', 1)]).slice(-2));
});

test('a deleted entry is read out, and reveals nothing that the lesson hides', () => {
  const cardHiding = (...hidden) => cardIn(modelAfter(logs([FIRST, OLD], [FIRST]), { hidden }));
  assert.match(accessibleName(cardHiding()), /x=2/);
  assert.doesNotMatch(accessibleName(cardHiding('logs')), /x=2/);
  assert.equal(find(cardHiding('logs'), 'data-deleted', 2), undefined);
  assert.equal(textOf(find(cardHiding('term'), 'data-deleted', 2)), 'x=2');
});

/** Lists what is wrong with a deleted entry on a card. */
function faultsOf(card, deleted) {
  const { index } = deleted;
  const [struck, current] = ['data-deleted', 'data-index'].map((name) => find(card, name, index));
  const { violation } = card.scene;
  const note = violation?.entry?.index === index && drawCard(card).at(-1);
  if (note) return struck ? ['repeats the violation'] : [];
  if (!struck) return ['is missing'];
  const [box, slot] = [boxOf(struck), grow(cellBox(card, index), 0.2)];
  const isInside =
    box.x >= slot.x &&
    box.y >= slot.y &&
    box.x + box.width <= slot.x + slot.width &&
    box.y + box.height <= slot.y + slot.height;
  const needsText = true;
  return [
    !isInside && 'leaves its slot',
    current && overlap(box, boxOf(current)) && 'covers its replacement',
    needsText && ![struck, current ?? struck].every(textOf) && 'has no text',
  ].filter(Boolean);
}

/** These delete entries in every protocol with a log, beside a violation, and from a long log. */
const DELETING_LESSONS = ['figure-8', 'log-repair', 'reordered-appends', 'promises', 'breaking-paxos', 'breaking-zab'];

test.slow('in every lesson, a deleted entry is shown once, inside its slot and with text', async () => {
  const faults = [];
  let count = 0;
  for (const lesson of sampleOf(LESSONS, DELETING_LESSONS)) {
    for await (const model of modelsOf(lesson)) {
      if (model.aside || model.screen.hidden.includes('logs')) continue;
      const { start, end } = model.lesson.steps[model.step];
      const trail = { deleted: deletedIn(model, start, end), drawDeleted };
      count += trail.deleted.length;
      for (const { node, entry: deleted } of trail.deleted) {
        for (const layout of LAYOUTS) {
          const where = `${lesson} ${model.step + 1}, ${node} ${deleted.index} on ${Object.values(layout.card)}`;
          faults.push(
            ...faultsOf(cardIn({ ...model, trail }, layout, node), deleted).map((each) => `${where} ${each}`),
          );
        }
      }
    }
  }
  assert.ok(count > 0);
  assert.deepEqual(faults, []);
});
