// A step neither contradicts nor repeats its moment, in seeded runs that lose a write in a partition.

import assert from 'node:assert/strict';
import { milliseconds, nodeList } from '../../../../static/js/queries/words/format.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { momentText } from '../../../../static/js/queries/run/moments.js';
import { eventsOfPress, findStep, idleLeader } from '../../../../static/js/queries/run/steps.js';
import { stepText } from '../../../../static/js/views/story/last_step.js';
import { openSandbox } from '../../stepping_page.js';
import { sampleOf, test } from '../../suite.js';

const isUnknown = ({ kind, data }) => kind === 'client_reply' && data.outcome === 'unknown';

/** Checks what a step adds to its moment. */
function checkMoment(model, { events }, { text, moment }, seen) {
  const told = momentText(model, moment.say);
  const added = text.replace(told, '');
  for (const event of events) {
    const { text: own, holdsBack } = model.explain(event);
    if (isUnknown(event) && moment.covers?.includes(event.seq)) {
      seen.add('unknown');
      if (event !== events.at(-1)) assert.notEqual(stepText({ ...model, seq: event.seq }).text, own);
    }
    if (isUnknown(event) && moment.loss) assert.ok(!added.includes(own), text);
    if (moment.covers?.includes(event.seq) && !holdsBack && !told.includes(own)) assert.ok(!added.includes(own), text);
  }
  if (moment.loss) seen.add('loss');
}

/** Checks that a round of heartbeats names exactly the nodes that resend entries. */
function checkRound(model, step, text, seen) {
  const events = eventsOfPress(model, step);
  const resends = ({ node }) =>
    events.some((e) => e.kind === 'message_sent' && e.node === node && e.data.entries?.length);
  const timers = events.filter(({ kind }) => kind === 'timer_fired');
  for (const [key, own] of [
    ['step.round.resend', timers.filter(resends)],
    ['step.round', timers.filter((each) => !resends(each))],
  ]) {
    if (own.length === 0) continue;
    const nodes = [...new Set(own.map(({ node }) => node))];
    assert.ok(
      text.includes(t(key, { nodes: nodeList(nodes), count: nodes.length, time: milliseconds(own[0].time) })),
      text,
    );
    if (own.length < timers.length) seen.add('mixed round');
  }
}

async function checkPresses(page, count, seen) {
  for (let press = 0; press < count; press += 1) {
    await page.step();
    const [model, last] = [page.model(), page.last()];
    const step = findStep(model, model.seq, -1);
    if (last.moment) checkMoment(model, step, last, seen);
    else if (idleLeader(model, step)) checkRound(model, step, last.text, seen);
    const sentences = last.text.split(/(?<=\.) /);
    assert.deepEqual([...new Set(sentences)], sentences);
  }
}

for (const protocol of ['raft', 'multipaxos', 'zab']) {
  test.slow(`${protocol}: a step agrees with its moment, and says nothing twice`, async () => {
    const seen = new Set();
    for (const seed of sampleOf([1, 2, 7], [7])) {
      const page = await openSandbox({ nodes: 3, seed, protocol });
      await page.run({ advance: 1000 });
      const { nodes } = page.model().view;
      const leader = Object.keys(nodes).find((id) => nodes[id].state === 'leader');
      const write = (key, to) => ({ write: { key, value: 1, client: key, to } });
      await page.run({ isolate: leader }, write('x', leader), write('y', leader));
      await checkPresses(page, 40, seen);
      await page.run({ advance: 500 }, write('z', 'leader'), { advance: 100 }, { heal: true });
      await checkPresses(page, 30, seen);
    }
    assert.ok(seen.has('unknown') && seen.has('loss'), [...seen].join());
    if (protocol === 'raft') assert.ok(seen.has('mixed round'));
  });
}
