// A control that is offered does what it says, although the picture trails the run.

import assert from 'node:assert/strict';

import { t } from '../../../static/js/lib/i18n.js';
import { test } from '../suite.js';
import { startPages } from './pages.js';
import { button } from './presses.js';

const PARTITION = button('Partition', 1, '[data-tool=partition]');
const CRASH = button('Crash leader', 1, '[data-tool=crash-leader]');
const HEAL = button('Heal', 1, '[data-tool=heal]');
const WRITE_TOOL = button('Write', 1, '[data-tool=write]');
const SUGGESTION = button('Suggestion', 1, '#suggestion button');
const WRITE = { write: { key: 'x', value: 1 } };

/** Opens two-phase commit after its first transaction, when it suggests crashing the coordinator in the next. */
async function openSandbox(context) {
  const room = await startPages(context, { roundTrip: 80 });
  const page = await room.open({ sandbox: { protocol: '2pc', nodes: 3, seed: 1 } });

  /** Sends a command, and waits until its events have arrived, but are not yet drawn. */
  async function send(command) {
    page.dispatch({ type: 'command', command });
    await room.until(() => page.isSettled() && page.model().seq < page.model().last);
  }

  await send(WRITE);
  await room.until(() => SUGGESTION.isAvailable(page) && !page.model().running);
  await page.act('rate', { value: 1 / 50 });
  return { ...room, page, send };
}

test.slow("a fault's button is disabled from its press until its effect is drawn", async (context) => {
  const { page, until } = await openSandbox(context);
  const countSplits = () => page.requests.filter(({ body }) => body?.command?.split).length;
  for (const count of [1, 2]) {
    PARTITION.press(page);
    assert.equal(PARTITION.isAvailable(page), false);
    PARTITION.press(page);
    await until(() => PARTITION.isAvailable(page));
    assert.equal(countSplits(), count);
    assert.equal(page.model().seq, page.model().last);
  }
});

test.slow('the controls follow a crash that is not drawn yet, even if the picture stops there', async (context) => {
  const { page, send } = await openSandbox(context);
  await send({ crash: 'node1' });
  await page.act('pause');
  assert.ok(!page.model().view.nodes.node1.crashed);
  assert.deepEqual(
    [CRASH, SUGGESTION, HEAL].map((each) => each.isAvailable(page)),
    [false, false, true],
  );
});

test.slow('the controls follow the picture in the past', async (context) => {
  const { page, send, until } = await openSandbox(context);
  const { seq } = page.model();
  await send({ crash: 'node1' });
  await until(() => !page.model().playing);
  await page.act('seekSeq', { seq });
  assert.deepEqual([CRASH.isAvailable(page), HEAL.isAvailable(page)], [true, false]);
});

test.slow('nothing is suggested while an action is on its way to the room', async (context) => {
  const { page } = await openSandbox(context);
  CRASH.press(page);
  page.draw();
  assert.equal(SUGGESTION.isAvailable(page), false);
});

test.slow('a new transaction is not suggested during another, or over lossy links', async (context) => {
  const { page, send, until } = await openSandbox(context);
  for (const commands of [[{ network: { loss: 1 } }], [{ network: { loss: 0, latency: [20, 40] } }, WRITE]]) {
    for (const command of commands) await send(command);
    await until(() => !page.model().awaitsAction);
    assert.notEqual(page.root.querySelector('#suggestion').dataset.move, 'block');
  }
});

test.slow(
  'the suggested partition pauses, so that a write reaches a ZAB leader before it steps down',
  async (context) => {
    const { open, until, wait } = await startPages(context);
    const page = await open({ sandbox: { protocol: 'zab', nodes: 3, seed: 1 } }, { speed: { rate: 1 / 5 } });
    const suggestion = page.root.querySelector('#suggestion');
    const pointer = () => suggestion.querySelector('b').textContent;
    const pressWrite = t('suggest.press', { button: t('tool.write') });

    await until(() => pointer() === pressWrite);
    WRITE_TOOL.press(page);
    await until(() => SUGGESTION.isAvailable(page));
    assert.equal(suggestion.querySelector('button').textContent, t('suggest.partition.do'));
    SUGGESTION.press(page);
    await wait(2000);
    assert.ok(page.model().marks.some(({ kind }) => kind === 'cut'));
    assert.deepEqual([page.model().running, suggestion.dataset.move, pointer()], [false, 'stranded', pressWrite]);

    WRITE_TOOL.press(page);
    await wait();
    assert.equal(pointer(), t('suggest.play'));
    await page.act('play');
    await until(() => suggestion.dataset.move === 'quorum' && pointer() === pressWrite);
    assert.ok(page.model().events.some(({ data }) => data.request?.key === 'y'));
  },
);
