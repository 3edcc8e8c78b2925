// Step forward on a network that loses, duplicates and reorders messages.

import assert from 'node:assert/strict';
import { t } from '../../../../static/js/lib/i18n.js';
import { findStep } from '../../../../static/js/queries/run/steps.js';
import { openSandbox } from '../../stepping_page.js';
import { test } from '../../suite.js';

const DECISIONS =
  `client_reply role_changed phase_changed configuration_changed learner_changed log_appended log_truncated
  snapshot_taken snapshot_installed accepted chosen learned vote_changed epoch_accepted decided prepared write_applied
  write_queued store_copied took_over followed`.split(/\s+/);

const isDecision = ({ kind, node, data }) =>
  DECISIONS.includes(kind) ||
  data.what === 'commitIndex' ||
  (kind === 'voted' && data.for !== node) ||
  (kind === 'promised' && data.by !== node);

/** The keys of the sentences that say only that a message arrived. */
const ARRIVAL =
  /delivered(\.(answer|promise|acceptance|ack|history|epoch|vote|offer|\w+Reply\.(granted|refused|success)))?$/;

const write = (value) => ({ write: { key: 'x', value, client: `c${value}` } });

/** Presses Step forward, checks both rules, and returns the kinds of the decisions. */
async function checkPresses(page, count) {
  const kinds = [];
  for (let press = 0; press < count; press += 1) {
    await page.step();
    if (page.uiState.error) break; // Paxos and two-phase commit run out of steps.
    const model = page.model();
    const { text, moment } = page.last();
    const { events } = findStep(model, model.seq, -1);
    const arrival = events.find(({ say }) => ARRIVAL.test(say[0]));
    const words = text.replace(t('step.again', { seq: page.last().seq, text: '' }), '');
    assert.notEqual(words, arrival && model.explain(arrival).text);
    const isInMoment = ({ seq }) => seq === moment?.about || moment?.covers?.includes(seq);
    for (const event of events.filter((each) => isDecision(each) && !isInMoment(each))) {
      const isInSeries = event.data.entry && events.filter(({ say }) => say[0] === event.say[0]).length > 3;
      assert.ok(isInSeries || text.includes(model.explain(event).text), `${event.kind}: ${text}`);
    }
    kinds.push(...events.filter(isDecision).map(({ kind }) => kind));
  }
  page.uiState.error = null;
  return kinds;
}

for (const protocol of ['raft', 'paxos', 'multipaxos', 'zab', 'primary-backup', '2pc']) {
  test.slow(`${protocol}: a press tells every decision, and never only that a message arrived`, async () => {
    const options = protocol === 'raft' ? { snapshot_threshold: 2 } : {};
    const page = await openSandbox({ nodes: 3, seed: 7, protocol, options });
    const requests = protocol === 'paxos' ? [write(1)] : [write(1), write(2)];
    const changes = protocol === 'raft' ? [{ add_node: 'node4' }, { remove_node: 'leader' }] : [];
    await page.run({ network: { loss: 0.05, duplicate: 0.4, latency: [2, 30] } });
    const kinds = await checkPresses(page, protocol === 'zab' ? 70 : 20);
    for (const command of [...requests, ...changes, { crash: 'node1' }]) {
      await page.run(command);
      kinds.push(...(await checkPresses(page, 25)));
    }
    assert.ok(kinds.length > 2);
  });
}

test('a long series of entries is told by its first entry and its last index', async () => {
  const page = await openSandbox({ nodes: 3, seed: 7 });
  await page.run({ timeout: 'node1' }, { settle: true }, { isolate: 'node3' });
  for (let value = 1; value <= 6; value += 1) await page.run(write(value), { advance: 10 });
  await page.run({ heal: true });
  const texts = (await page.step(8)).map(({ text }) => text);
  assert.ok(texts.some((text) => [3, 4, 5].some((count) => text.includes(t('step.more', { count, index: 6 })))));
});

test.slow('a check for a quorum tells that the leader stays', async () => {
  const page = await openSandbox({ nodes: 3, seed: 7, protocol: 'zab' });
  await page.run({ advance: 1000 });
  const stays = t('step.stays', { node: page.model().view.nodes.node1.leader });
  assert.ok((await page.step(12)).some(({ text }) => text.endsWith(stays)));
});
