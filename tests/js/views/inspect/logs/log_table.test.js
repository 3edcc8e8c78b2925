// The table of the Logs tab, in a simulated DOM.

import assert from 'node:assert/strict';

import { createLogs } from '../../../../../static/js/views/inspect/logs/logs.js';
import { all, openBareRoom } from '../../../room_page.js';
import { test } from '../../../suite.js';

/** Lists the node, index, label and Why? topic of each entry in the table. */
const shownEntries = () =>
  all('.logs td[title]').map((cell) => [
    cell.dataset.log,
    Number(cell.parentElement.querySelector('.log-index').textContent),
    cell.querySelector('.log-text').textContent,
    cell.dataset.ask,
  ]);

test.slow('after a seek, the same cells show the entries of that time', async () => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ timeout: 'node1' }, { advance: 50 });
  const reached = [];
  for (let value = 1; value <= 40; value += 1) {
    await room.run({ write: { key: 'k', value } });
    if (value % 10 === 0) await room.run({ advance: 200 });
    reached[value] = room.model().last;
  }
  const logs = createLogs(document.body, () => {});
  logs.update(room.model(), null);
  const cells = [...document.querySelectorAll('.logs td')];

  for (const length of [20, 40, 30, 40]) {
    await room.seekSeq(reached[length]);
    logs.update(room.model(), null);
    const shown = shownEntries();
    assert.equal(shown.at(-1)[1], length);
    for (const [node, index, label, topic] of shown) {
      assert.deepEqual([label, topic], [`k=${index}`, JSON.stringify(['entry', node, index])]);
    }
    assert.ok(cells.every((cell) => cell.isConnected));
  }
});
