/** The row of the Share popover that offers a file, because the links would work only on this computer. */

import { attr, createButton, html, text } from '../../lib/dom.js';
import { messageOf } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { hasEngine, isSite } from '../../lib/urls.js';
import { downloadSession } from './session_file.js';

/** @import { Model } from '../../types.js' */

/**
 * Returns the displayed lesson as a download names it, or null if only the run can be saved.
 * @param {Pick<Model, 'lesson'|'session'|'classroom'>} model
 * @param {string|undefined} draft The source from which the page opened its room.
 */
function findLessonToSave({ lesson, session, classroom }, draft) {
  if (!lesson || session.challenge || (isSite() && !hasEngine())) return null;
  if (!session.draft) return { id: lesson.id };
  // A class may have moved on from the page's own draft to another one.
  return draft && !classroom.taught ? { source: draft } : null;
}

/**
 * Creates the row. It saves a lesson as the students' offline file, and any other run as a session file.
 * @param {Model} model
 * @param {string|undefined} draft
 * @param {() => Promise<Record<string, any>>} saveRun Returns the run as a saved session.
 */
export function createFileRow(model, draft, saveRun) {
  const lesson = findLessonToSave(model, draft);
  const { title } = model.session;
  const hint = t(lesson ? 'publish.file.hint' : 'share.session.hint');
  const status = html('p', { class: 'share-hint', role: 'status' });
  const button = createButton(t(lesson ? 'publish.file.save' : 'share.run.file'), save, { class: 'primary' });

  /** Saves the file, and returns the status to show. */
  async function download() {
    if (!lesson) return t('publish.file.saved', { name: await downloadSession(await saveRun(), title) });
    const { describeSaved, downloadLecture } = await import('./lecture_download.js');
    return describeSaved(await downloadLecture({ title, lessons: [lesson], onEngine: (step) => text(status, step) }));
  }

  async function save() {
    if (button.hasAttribute('aria-disabled')) return;
    attr(button, 'aria-disabled', 'true'); // A disabled button would lose the focus.
    text(status, t('publish.file.making'));
    text(status, await download().catch(messageOf));
    attr(button, 'aria-disabled', null);
  }

  return html('section', { class: 'share-file' }, [
    html('h3', { text: t(lesson ? 'publish.file' : 'share.session') }),
    html('p', { class: 'share-hint', text: hint }),
    html('div', { class: 'row' }, [button, status]),
    html('p', { class: 'share-local', role: 'note', text: t('share.local') }),
  ]);
}
