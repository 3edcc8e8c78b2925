import assert from 'node:assert/strict';

import { createSessionPicker } from '../../../../static/js/features/share/session_file.js';
import { solutionPath } from '../../../../static/js/features/share/solution_file.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { testWithFiles as test } from '../../file_reader.js';
import { useHappyDom } from '../../happy_dom.js';
import { until } from '../../until.js';

function choose(picker, content) {
  const input = picker.querySelector('input');
  Object.defineProperty(input, 'files', { value: [new File([JSON.stringify(content)], 'a.json')], configurable: true });
  input.dispatchEvent(new window.Event('change'));
}

test('the picker rejects an unrelated JSON file, and opens a solution as a replay of its challenge', async (context) => {
  useHappyDom();
  const assign = context.mock.method(location, 'assign', () => {});
  const picker = createSessionPicker();
  const alert = picker.querySelector('[role=alert]');

  choose(picker, {});
  await until(() => alert.textContent);
  assert.ok(alert.textContent.includes(t('takeaway.file.format')));
  const solution = { raftviz_solution: 1, challenge: 'two-leaders', commands: [] };
  choose(picker, solution);
  await until(() => assign.mock.callCount() > 0);
  assert.deepEqual(assign.mock.calls[0].arguments, [await solutionPath(solution)]);
});

test('a run that is already open is loaded again', async (context) => {
  useHappyDom();
  Object.assign(globalThis, { history: window.history });
  const loads = [];
  context.mock.method(location, 'reload', () => loads.push('reload'));
  context.mock.method(location, 'assign', (url) => {
    history.replaceState(null, '', url);
    loads.push(location.pathname);
  });
  for (const count of [1, 2]) {
    choose(createSessionPicker(), { format: 'raftviz-session' });
    await until(() => loads.length === count);
  }
  assert.deepEqual(loads, ['/run', 'reload']);
});
