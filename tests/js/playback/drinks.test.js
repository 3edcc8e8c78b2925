// The value that a proposal offers in the Paxos lessons, whose closing tasks name drinks.

import assert from 'node:assert/strict';

import { nextWrite, requestCount } from '../../../static/js/commands/quick_commands.js';
import { test } from '../suite.js';
import { startPages } from './pages.js';

/** Opens a lesson at the step with a title, or else at its last. */
async function openAt(room, lesson, title) {
  const page = await room.open({ lesson });
  const { steps } = page.model().lesson;
  await page.act('lessonStep', { index: (steps.find((step) => step.title === title) ?? steps.at(-1)).index });
  return page;
}

test.slow('a proposal offers the drink that the task names', async (context) => {
  const room = await startPages(context);
  for (const [lesson, title, value] of [
    ['one-value', null, 'milk'],
    ['highest-ballot', null, 'milk'],
    ['highest-ballot', 'The partition heals', 'milk'],
    ['highest-ballot', 'The network partitions', 'coffee'],
    ['textbook-paxos', 'P1 sends Accept(2, tea)', 'coffee'],
  ]) {
    assert.deepEqual(nextWrite((await openAt(room, lesson, title)).model()), { key: 'drink', value }, lesson);
  }
});

test.slow('a drink is offered again only after it has lost', async (context) => {
  const room = await startPages(context);
  const page = await openAt(room, 'one-value');
  const milk = { write: { key: 'drink', value: 'milk', to: 'node2' } };
  async function offerAfter(commands) {
    const count = requestCount(page.model());
    page.dispatch({ type: 'gesture', commands });
    await room.until(() => requestCount(page.model()) > count);
    await room.wait(5000);
    return nextWrite(page.model()).value;
  }
  assert.equal(await offerAfter([milk]), 'milk');
  assert.equal(page.root.querySelector('[data-tool=write] code').textContent, 'milk');
  const crashes = page.model().nodes.map((id) => ({ crash: id }));
  assert.equal(await offerAfter([...crashes, { restart: 'node2' }, milk]), 'juice'); // This client still waits.
});
