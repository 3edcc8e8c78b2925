/** Tests the report's list of saved runs. */

import assert from 'node:assert/strict';

import { createRunList } from '../../../../static/js/features/classroom/report_runs.js';
import { unpack } from '../../../../static/js/features/share/packing.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { testWithFiles as test } from '../../file_reader.js';
import { useHappyDom } from '../../happy_dom.js';
import { all, texts } from '../../room_page.js';

const FILES = [
  { format: 'raftviz-session', cluster: { protocol: 'raft' } },
  { format: 'raftviz-session', cluster: { protocol: 'paxos' } },
  { raftviz_solution: 1, challenge: 'two-leaders', commands: [] },
];
const RUNS = ['experiment', 'detour', 'solution'].map((kind, number) => ({ number, kind, title: 'Run', at: 0 }));

/** Lists the three runs. `press` resolves once the button's work is done. */
function showRuns() {
  useHappyDom();
  const deleted = [];
  let task;
  const ask = async (name, { number }) => (name === 'delete_run' ? deleted.push(number) : FILES[number]);
  const list = createRunList(ask, (started) => (task = started));
  document.body.append(list.root);
  list.update(RUNS, true);
  function press(row, key) {
    all('button', all('li')[row])
      .find((each) => each.textContent === t(key))
      .click();
    return task;
  }
  return { press, deleted };
}

test('each saved run names its kind, and opens in a new tab as a run or as a solution', async (context) => {
  const { press } = showRuns();
  assert.deepEqual(
    texts('li .hint').map((each) => each.split(' · ')[0]),
    RUNS.map(({ kind }) => t(`report.runs.${kind}`)),
  );
  const opened = [];
  context.mock.method(window, 'open', () => ({ location: { assign: (url) => opened.push(new URL(url)) } }));
  for (const { number } of RUNS) await press(number, 'teach.classes.open');
  assert.deepEqual(
    opened.map(({ pathname }) => pathname),
    ['/run', '/run', '/challenge/two-leaders'],
  );
  assert.deepEqual(await Promise.all(opened.map(({ hash }) => unpack(hash.replace(/^#\w+=(1\.)?/, '')))), FILES);
});

test('Download saves the run of its row', async (context) => {
  const { press } = showRuns();
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const save = context.mock.method(URL, 'createObjectURL', () => '#file');
  await press(1, 'report.runs.download');
  assert.deepEqual(JSON.parse(await save.mock.calls[0].arguments[0].text()), FILES[1]);
});

test('Delete removes the run of its row, and only after a confirmation', async () => {
  const { press, deleted } = showRuns();
  for (const [row, answer] of [
    [0, 'compose.cancel'],
    [1, 'report.runs.delete.confirm'],
  ]) {
    const asked = press(row, 'teach.classes.delete');
    all('dialog button')
      .find((each) => each.textContent === t(answer))
      .click();
    await asked;
  }
  assert.deepEqual(deleted, [1]);
});
