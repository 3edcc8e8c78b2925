/**
 * The dialog that confirms the end of a class. It offers to download the answers before the room is deleted.
 *
 * @module classroom/end_dialog
 */

import { attr, firstClickOnly, html, text, toggle } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/**
 * Creates the confirmation dialog for ending a class.
 * @param {() => Promise<void>} saveAnswers Downloads all answers as a table.
 * @param {() => void} endClass
 * @returns {{show: (hasAnswers: boolean) => void, update: (hasAnswers: boolean) => void}}
 */
export function createEndDialog(saveAnswers, endClass) {
  const warning = html('p', { id: 'end-class-warning' });
  const status = html('p', { role: 'status' });
  const save = html('button', {
    type: 'button',
    class: 'primary',
    text: t('class.table'),
    onclick: firstClickOnly(download),
  });
  const cancel = html('button', { type: 'button', text: t('compose.cancel'), onclick: () => root.close() });
  const end = html('button', { type: 'button', class: 'danger', text: t('teach.end.delete'), onclick: confirm });
  const root = html(
    'dialog',
    { class: 'compose overlay', 'aria-labelledby': 'end-class-title', 'aria-describedby': warning.id },
    [
      html('form', {}, [
        html('h2', { id: 'end-class-title', text: t('teach.end.title') }),
        warning,
        status,
        html('div', { class: 'teach-ends row' }, [save, cancel, end]),
      ]),
    ],
  );
  document.body.append(root);

  let isSaving = false;

  /** @param {boolean} saving */
  function setSaving(saving) {
    isSaving = saving;
    attr(save, 'aria-disabled', saving ? 'true' : null); // A disabled button would lose focus.
    end.disabled = saving; // Deleting the room now would lose the download.
  }

  /** @param {string} message @param {boolean} [isError] */
  function showStatus(message, isError = false) {
    text(status, message);
    toggle(status, 'complaint', isError);
  }

  function download() {
    if (isSaving) return;
    setSaving(true);
    showStatus(t('teach.end.saving'));
    saveAnswers()
      .then(() => showStatus(t('teach.end.saved')))
      .catch((error) => showStatus(error instanceof Error ? error.message : String(error), true))
      .finally(() => setSaving(false));
  }

  /** @param {boolean} hasAnswers */
  function update(hasAnswers) {
    text(warning, t(hasAnswers ? 'teach.end.answers' : 'teach.end.sure'));
    save.hidden = !hasAnswers;
  }

  function confirm() {
    root.close();
    endClass();
  }

  return {
    show(hasAnswers) {
      update(hasAnswers);
      if (!isSaving) showStatus('');
      root.showModal();
      (hasAnswers ? save : cancel).focus();
    },
    update(hasAnswers) {
      if (root.open) update(hasAnswers);
    },
  };
}
