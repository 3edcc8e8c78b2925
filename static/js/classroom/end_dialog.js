/**
 * The dialog that confirms the end of a class. It offers to download the answers before the room is deleted.
 *
 * @module classroom/end_dialog
 */

import { html, text } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/**
 * Creates the confirmation dialog for ending a class.
 * @param {() => Promise<void>} saveAnswers Downloads all answers as a table.
 * @param {() => void} endClass
 * @returns {{show: (hasQuestions: boolean) => void}}
 */
export function createEndDialog(saveAnswers, endClass) {
  const warning = html('p', { id: 'end-class-warning' });
  const status = html('p', { role: 'status' });
  const save = html('button', { type: 'button', class: 'primary', text: t('class.table'), onclick: download });
  const cancel = html('button', { type: 'button', text: t('compose.cancel'), onclick: () => root.close() });
  const end = html('button', { type: 'button', class: 'danger', text: t('teach.end.delete'), onclick: confirm });
  const root = html(
    'dialog',
    { class: 'compose', 'aria-labelledby': 'end-class-title', 'aria-describedby': warning.id },
    [
      html('form', {}, [
        html('h2', { id: 'end-class-title', text: t('teach.end.title') }),
        warning,
        status,
        html('div', { class: 'teach-ends' }, [save, cancel, end]),
      ]),
    ],
  );
  document.body.append(root);

  function download() {
    end.disabled = true; // Deleting the room now would lose the download.
    saveAnswers()
      .then(() => text(status, t('teach.end.saved')))
      .catch((error) => text(status, error instanceof Error ? error.message : String(error)))
      .finally(() => (end.disabled = false));
  }

  function confirm() {
    root.close();
    endClass();
  }

  return {
    show(hasQuestions) {
      text(warning, t(hasQuestions ? 'teach.end.answers' : 'teach.end.sure'));
      text(status, '');
      save.hidden = !hasQuestions;
      root.showModal();
      (hasQuestions ? save : cancel).focus();
    },
  };
}
