/** The list in which a teacher checks the moments of a run's handout. */

import { html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { momentText, momentsAt } from '../../queries/run/moments.js';
import { MAX_MOMENTS, defaultMoments } from './sections.js';

/**
 * Creates a checkbox for each of a run's moments, except stage directions.
 * @param {import('../export/whole_run.js').FrozenRun} run
 * @param {() => void} changed
 * @returns {{root: HTMLElement, checked: () => import('../../types.js').StoryMoment[]}}
 */
export function createMomentPicker(run, changed) {
  const { model, journal } = run;
  const moments = momentsAt({ ...model, seq: model.last }).filter(
    ({ seq, direction }) => seq >= journal.first && !direction,
  );
  const defaults = new Set(defaultMoments(run, moments));
  const boxes = moments.map((moment) => html('input', { type: 'checkbox', checked: defaults.has(moment) }));
  const checked = () => moments.filter((_, i) => boxes[i].checked);
  const legend = html('legend');
  const hint = html('p', { class: 'hint', role: 'status' });
  const labels = moments.map(({ say }, i) =>
    html('label', { class: 'tick' }, [boxes[i], html('span', { text: momentText(model, say) })]),
  );
  const root = html('fieldset', { class: 'choices handout-moments' }, [legend, hint, ...labels]);

  function update() {
    const count = checked().length;
    const isFull = count >= MAX_MOMENTS;
    for (const box of boxes) box.disabled = isFull && !box.checked;
    text(legend, t('handout.moments', { count, most: MAX_MOMENTS }));
    const hints = [
      moments.length === 0 && t('handout.moments.none'),
      isFull && t('handout.moments.full', { most: MAX_MOMENTS }),
      journal.first > 1 && t('handout.moments.cut'),
    ];
    text(hint, hints.filter(Boolean).join(' '));
  }
  root.addEventListener('change', () => {
    update();
    changed();
  });
  update();
  return { root, checked };
}
