// Which handler Why? shows, and when it shows none. The tests in ../algorithm audit the marks themselves.

import assert from 'node:assert/strict';

import { loadAlgorithm } from '../../../../../static/js/algorithm/index.js';
import * as algorithm from '../../../../../static/js/algorithm/raft/index.js';
import { t } from '../../../../../static/js/lib/i18n.js';
import { protocolNamed } from '../../../../../static/js/queries/cluster/protocol.js';
import { createHandlerView } from '../../../../../static/js/views/inspect/algorithm/handler.js';
import { createAlgorithmSection } from '../../../../../static/js/views/inspect/algorithm/section.js';
import { stepsAtCursor, stepsOfAnswer } from '../../../../../static/js/views/inspect/algorithm/selection.js';
import { createWhy } from '../../../../../static/js/views/inspect/why/why.js';
import { flush } from '../../../fake_dom.js';
import { all, openBareRoom, texts } from '../../../room_page.js';
import { test } from '../../../suite.js';

const ELECT = { run_until: { leader: true } };

/** Opens a room. `draw` returns the number of marked lines, with other values for some fields of the model. */
async function openHandler(what = { sandbox: { nodes: 3, seed: 1 } }) {
  const room = await openBareRoom(what);
  if (what.sandbox) await room.run(ELECT);
  const actions = [];
  const view = createHandlerView(await loadAlgorithm(room.model().protocol.name), (action) => actions.push(action));
  function draw(fields = {}, events = null) {
    view.draw({ ...room.model(), ...fields }, events);
    return view.root.querySelectorAll('[data-state]').length;
  }
  return { room, root: view.root, draw, actions };
}

const inputOf = ({ steps, index }) => steps[index].input;

test.slow('nothing is marked where that would give away an answer or guess at a program', async () => {
  const { room, draw } = await openHandler();
  const { session, screen, events } = room.model();
  const vote = events.find(({ data }) => data.why === 'granted');
  for (const fields of [
    { isQuestionOpen: true },
    { observer: 'node1' },
    { screen: { ...screen, hidden: ['verdicts'] } },
    { session: { ...session, challenge: {} } },
    { session: { ...session, program: {} } },
  ]) {
    for (const asked of [null, [vote]]) {
      assert.ok(draw({}, asked) > 0);
      assert.equal(draw(fields, asked), 0);
    }
  }
});

test.slow('a playing run is marked only at narrated moments', async () => {
  const { draw } = await openHandler();
  assert.equal(draw({ playing: true, narrated: false }), 0);
  assert.ok(draw({ playing: true, narrated: true }) > 0);
});

test.slow("an election starts at the deciding vote, and pages back to the voter's handler", async () => {
  const { room, root, draw } = await openHandler();
  draw();
  const { leader } = room.model().situation;
  const [earlier, later] = all('.code-pager button', root);
  later.click();
  assert.match(texts('strong', root)[0], new RegExp(`^${leader} .*RequestVote reply`));
  assert.deepEqual(texts('[data-line=wins][data-acted] .code-value', root), ['2', '3']);
  earlier.click();
  draw();
  assert.match(texts('strong', root)[0], new RegExp(`RequestVote .*${leader}$`));
});

test.slow("a request selects its receiver's handler, but only once it has arrived", async () => {
  const { room } = await openHandler();
  const model = room.model();
  const delivered = model.events.find(({ kind }) => kind === 'message_delivered');
  const sent = model.event(delivered.cause);
  assert.equal(inputOf(stepsOfAnswer(algorithm, model, [sent])), delivered);
  assert.equal(inputOf(stepsOfAnswer(algorithm, { ...model, seq: delivered.seq - 1 }, [sent])).node, sent.node);
});

test.slow('a changed line shows its expression as text, and opens its rule', async () => {
  const options = { rules: { wins: '1<votes' } };
  const { root, draw, actions } = await openHandler({ sandbox: { nodes: 3, seed: 1, options } });
  draw();
  assert.match(texts('[data-line=wins] small', root).join(), /1 ?< ?votes/);
  all('[data-line=wins] button', root)[0].click();
  assert.deepEqual(actions, [{ type: 'editRule', rule: 'wins' }]);
});

test.slow("a lesson's step starts at the line that it cites, and offers no editor", async () => {
  const { room, root, draw } = await openHandler({ lesson: 'two-sides' });
  room.showStep(room.model().lesson.steps.length - 1);
  draw();
  const { steps, index } = stepsAtCursor(algorithm, room.model());
  assert.ok(index < steps.length - 1);
  const afterStepping = stepsAtCursor(algorithm, { ...room.model(), steppedFrom: 1 });
  assert.equal(inputOf(afterStepping), steps[index].input, 'a press in an earlier step changes nothing');
  assert.equal(all('[data-line=truncate][data-cited][data-acted]', root).length, 1);
  assert.deepEqual(all('.code-lines button', root), []);
});

test.slow('a step that is still animating does not fall back to an earlier moment', async () => {
  const { room } = await openHandler();
  const elected = room.model().seq;
  await room.run({ advance: 300 });
  const model = { ...room.model(), playing: true, narrated: true, steppedFrom: elected };
  assert.ok(inputOf(stepsAtCursor(algorithm, model)).seq > elected);
});

test.slow('a paused run stays on the moment that is told, although heartbeats followed', async () => {
  const { room } = await openHandler();
  const deciding = inputOf(stepsAtCursor(algorithm, room.model()));
  await room.run({ advance: 300 });
  assert.equal(inputOf(stepsAtCursor(algorithm, room.model())), deciding);
});

test.slow('the hint says nothing about the step until the pseudocode has loaded', async () => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  let section;
  const loaded = new Promise((resolve) => (section = createAlgorithmSection(() => {}, resolve)));
  function deniesHandler() {
    section.draw(room.model(), []);
    return section.root.textContent.includes(t('algorithm.none'));
  }
  assert.equal(deniesHandler(), false);
  await loaded;
  assert.equal(deniesHandler(), true);
});

test.slow(
  "the line that picks Paxos's value lists the reports, even when folded, but not during a question",
  async () => {
    const { room, root, draw } = await openHandler({ lesson: 'highest-ballot' });
    room.showStep(8);
    const { events, seq } = room.model();
    const proposal = events.findLast((event) => event.kind === 'accepted' && event.seq <= seq);
    for (const asked of [null, [proposal]]) {
      draw({}, asked);
      assert.match(texts('[data-deciding] li', root).join(), /node1.*tea.*11,node2.*tea.*11,node3.*coffee.*13/);
      assert.deepEqual(texts('[data-highest] .code-value', root), ['13']);
      assert.deepEqual(all('.code-lines button', root), []);
      assert.equal(draw({ isQuestionOpen: true }, asked), 0);
    }
  },
);

test.slow('a footnote explains the dagger wherever a line has one', async () => {
  const { room, root, draw } = await openHandler({ lesson: 'highest-ballot' });
  room.showStep(8);
  const { events, seq } = room.model();
  draw();
  assert.match(texts('p.hint', root).join(), /^†.*Paxos/);
  draw({}, [events.findLast((event) => event.kind === 'accepted' && event.seq <= seq)]);
  assert.doesNotMatch(root.textContent, /†/);
  assert.equal(all('[data-line=own]', root).length, 1, 'the folded handler shows that the proposer counts itself');
});

test.slow("an answer about Paxos's value leaves room for the handler until its causes are unfolded", async () => {
  const room = await openBareRoom({ sandbox: { protocol: 'paxos', nodes: 5, seed: 1 } });
  await room.run({ write: { key: 'x', value: 1, to: 'node1' } }, { advance: 100 });
  const model = room.model();
  const { seq } = model.events.find(({ kind }) => kind === 'accepted');
  const root = document.body.appendChild(document.createElement('div'));
  const explain = ({ kind }) => ({ text: '', sources: [`source of ${kind}`] });
  createWhy(root, () => {}).update({ ...model, explain, question: { kind: 'event', seq } });
  assert.match(root.textContent, /source of accepted/);
  assert.equal(all('.why-link', root).length, 2);
  all('.why-expand', root)[0].click();
  assert.ok(all('.why-link', root).length > 4);
});

test.slow("an answer about Raft's election keeps its causes and ends with the event in question", async () => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run(ELECT);
  const model = room.model();
  const { seq } = model.events.findLast(({ kind }) => kind === 'role_changed');
  const root = document.body.appendChild(document.createElement('div'));
  const explain = (event) => ({ text: `event ${event.seq}`, sources: [] });
  createWhy(root, () => {}).update({ ...model, explain, question: { kind: 'event', seq } });
  const chain = texts('.why-text', root);
  assert.ok(chain.length > 2);
  assert.equal(chain.at(-1), `event ${seq}`);
});

test.slow("the section follows a room's change of protocol", async () => {
  let onLoad;
  const section = createAlgorithmSection(assert.fail, () => onLoad());
  let model;
  for (const [lesson, step, title] of [
    ['leader-crash', 6, /RequestVote/],
    ['highest-ballot', 8, /Promise/],
  ]) {
    const room = await openBareRoom({ lesson });
    room.showStep(step);
    model = room.model();
    section.draw(model, []);
    assert.deepEqual(texts('strong', section.root), []);
    await new Promise((resolve) => (onLoad = resolve));
    section.draw(model, []);
    assert.match(texts('strong', section.root)[0], title);
  }
  // Raft's page arrives after the room has moved on.
  for (const name of ['raft', 'multipaxos']) section.draw({ ...model, protocol: protocolNamed(name) }, []);
  await loadAlgorithm('raft');
  await flush();
  assert.deepEqual(texts('strong', section.root), []);
  assert.ok(section.link.hidden);
});

for (const [bug, kind, remark] of [
  ['apply-before-commit', 'log_appended', 'algorithm.didDifferently'],
  ['majority-minus-one', 'vote_counted', 'algorithm.didAnyway'],
]) {
  test.slow(`the line that ${bug} breaks says how the node departed from it`, async () => {
    const { room, root, draw } = await openHandler({ sandbox: { nodes: 5, seed: 1, options: { bugs: [bug] } } });
    await room.run({ write: { key: 'x', value: 1 } });
    draw({}, [room.model().events.findLast((event) => event.kind === kind)]);
    assert.ok(texts('[data-departs=bug] small', root).join().includes(t(remark)));
  });
}
