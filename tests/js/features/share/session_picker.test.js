import assert from 'node:assert/strict';

import { createSessionPicker } from '../../../../static/js/features/share/session_file.js';
import { solutionPath } from '../../../../static/js/features/share/solution_file.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { testWithFiles as test } from '../../file_reader.js';
import { useHappyDom } from '../../happy_dom.js';
import { until } from '../../until.js';

test('the picker rejects an unrelated JSON file, and opens a solution as a replay of its challenge', async (context) => {
  useHappyDom();
  const assign = context.mock.method(location, 'assign', () => {});
  const picker = createSessionPicker();
  const [input, alert] = ['input', '[role=alert]'].map((selector) => picker.querySelector(selector));
  function choose(content) {
    Object.defineProperty(input, 'files', {
      value: [new File([JSON.stringify(content)], 'a.json')],
      configurable: true,
    });
    input.dispatchEvent(new window.Event('change'));
  }

  choose({});
  await until(() => alert.textContent);
  assert.ok(alert.textContent.includes(t('takeaway.file.format')));
  const solution = { raftviz_solution: 1, challenge: 'two-leaders', commands: [] };
  choose(solution);
  await until(() => assign.mock.callCount() > 0);
  assert.deepEqual(assign.mock.calls[0].arguments, [await solutionPath(solution)]);
});
