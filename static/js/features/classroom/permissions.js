/** The checkboxes with which the teacher lets students act on the cluster. */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** The commands that a teacher can allow students to send. */
export const STUDENT_COMMANDS = /** @type {const} */ ([
  'cut',
  'heal',
  'isolate',
  'crash',
  'restart',
  'write',
  'timeout',
  'drop',
]);

/**
 * Creates a checkbox for each command that students can be allowed to send.
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {{root: HTMLElement, update: (model: Pick<import('../../types.js').Model, 'classroom'>) => void}}
 */
export function createPermissions(dispatch) {
  const boxes = STUDENT_COMMANDS.map((act) => html('input', { type: 'checkbox', value: act, onchange: allow }));
  const root = html('fieldset', { class: 'teach-acts' }, [
    html('legend', { text: t('teach.acts') }),
    ...STUDENT_COMMANDS.map((act, index) => html('label', { class: 'row' }, [boxes[index], t(`class.act.${act}`)])),
  ]);
  /** The permissions last rendered. The checkboxes are updated only when these change, so a click is not reverted. */
  let rendered = '';

  function allow() {
    dispatch({ type: 'allowClass', acts: boxes.filter(({ checked }) => checked).map(({ value }) => value) });
  }

  return {
    root,
    update({ classroom: { acts } }) {
      if (rendered === acts.join()) return;
      rendered = acts.join();
      for (const box of boxes) box.checked = acts.includes(box.value);
    },
  };
}
