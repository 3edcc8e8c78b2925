/** The rows of the Share popover that save a file: the offline page, and the session. */

import { attr, createButton, html, text } from '../../lib/dom.js';
import { messageOf } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { downloadSession } from './session_file.js';

/** @import { Model } from '../../types.js' */

/**
 * Returns the displayed lesson as a download names it, or null if only the run can be saved.
 * @param {Pick<Model, 'lesson'|'session'|'classroom'>} model
 * @param {string|undefined} draft The source from which the page opened its room.
 */
function findLessonToSave({ lesson, session, classroom }, draft) {
  if (!lesson || session.challenge) return null;
  if (!session.draft) return { id: lesson.id };
  // A class may have moved on from the page's own draft to another one.
  return draft && !classroom.taught ? { source: draft } : null;
}

/**
 * Creates a row with a button that saves a file.
 * @param {{name: string, title: string, hint: string, label: string}} texts `name` is the `data-file` attribute.
 * @param {(report: (progress: string) => void) => Promise<string>} download Saves the file, and returns the status.
 */
function createFileRow({ name, title, hint, label }, download) {
  const status = html('p', { class: 'share-hint', role: 'status' });
  const button = createButton(label, save);

  async function save() {
    if (button.hasAttribute('aria-disabled')) return;
    attr(button, 'aria-disabled', 'true'); // A disabled button would lose the focus.
    text(status, t('publish.file.making'));
    text(status, await download((progress) => text(status, progress)).catch(messageOf));
    attr(button, 'aria-disabled', null);
  }

  const root = html('section', { class: 'share-row share-file', 'data-file': name }, [
    html('h3', { text: title }),
    html('p', { class: 'share-hint', text: hint }),
    html('div', { class: 'row' }, [button, status]),
  ]);
  return { root, button };
}

/**
 * Creates the row that saves an offline page: the students' copy of a lesson, or a recording of any other run.
 * @param {Model} model
 * @param {string|undefined} draft
 * @param {() => Promise<Record<string, any>>} saveRun Returns the run as a saved session.
 */
export function createPageRow(model, draft, saveRun) {
  const lesson = findLessonToSave(model, draft);
  const { title } = model.session;
  const hint = t(lesson ? 'publish.file.hint' : 'share.page.hint');
  return createFileRow(
    { name: 'page', title: t('publish.file'), hint, label: t('publish.file.save') },
    async (onEngine) => {
      const { describeSaved, downloadLecture, downloadRunPage } = await import('./lecture_download.js');
      if (lesson) return describeSaved(await downloadLecture({ title, lessons: [lesson], onEngine }));
      return t('publish.file.saved', { name: await downloadRunPage(await saveRun(), title) });
    },
  );
}

/**
 * Creates the row that saves a session file.
 * @param {string} title The run's title.
 * @param {() => Promise<Record<string, any>>} saveRun
 */
export function createSessionRow(title, saveRun) {
  const texts = {
    name: 'session',
    title: t('share.session'),
    hint: t('share.session.hint'),
    label: t('share.run.file'),
  };
  return createFileRow(texts, async () => t('publish.file.saved', { name: downloadSession(await saveRun(), title) }));
}
