/**
 * Shows the classroom UI: the class bar, the question card and the teacher's dialogs. Each part is loaded lazily.
 *
 * @module controllers/class_view
 */

import { attr, hide } from '../lib/dom.js';
import { errorReporter } from '../lib/error_text.js';
import { fetchWhenIdle, lazyParts } from '../lib/idle.js';
import { t } from '../lib/i18n.js';
import { hasClass } from '../store/classroom.js';
import { richText } from '../views/parts/rich_text.js';

/** @typedef {import('../types.js').Model} Model */

/**
 * Creates the view that lazily loads and updates the classroom bar, question card and teacher's dialogs.
 * @param {{
 *   model: () => Model,
 *   ask: (name: 'invite'|'dismiss'|'results', request?: Record<string, any>) => Promise<any>,
 *   uiState: import('../store/model.js').UiState,
 *   changed: () => void,
 * }} source
 * @param {import('../types.js').Dispatch} dispatch
 */
export function createClassView({ model, ask, uiState, changed }, dispatch) {
  const root = document.getElementById('class');
  const loadViews = fetchWhenIdle(() =>
    Promise.all([import('../classroom/bar.js'), import('../classroom/question.js')]),
  );
  /** @type {Array<{update: (model: Model, previous: Model|null) => void}>} */
  let parts = [];
  let loading = false;
  const showError = errorReporter(uiState, changed);
  const lazy = lazyParts(showError);
  const loadPanels = () => import('../classroom/panel.js');
  const panel = lazy(loadPanels, ({ createTeachPanel }) => createTeachPanel({ model, dispatch, ask, saveAnswers }));
  const form = lazy(loadPanels, ({ createQuestionForm }) => createQuestionForm({ model, dispatch }));

  async function saveAnswers() {
    const heads = ['number', 'question', 'choice', 'answers', 'right'].map((each) =>
      t(/** @type {any} */ (`class.table.${each}`)),
    );
    const [{ table }, { download }] = await Promise.all([
      ask('results', { heads }),
      import('../export/session_file.js'),
    ]);
    download(new Blob([table], { type: 'text/csv;charset=utf-8' }), `${t('class.table.file')}.csv`);
  }

  return {
    showTeaching: () => panel.use((part) => part.show()),
    composeQuestion: () => form.use((part) => part.show()),
    /** @param {Model} now */
    update(now) {
      if (!root) return;
      const shown = hasClass(now.classroom, now.role) && now.room !== null;
      hide(root, !shown);
      const desk = document.querySelector('.desk');
      const { question, dismissed } = now.classroom;
      if (desk) attr(desk, 'data-asked', shown && question?.open && question.id > dismissed);
      if (!shown) return;
      if (parts.length === 0 && !loading) {
        loading = true;
        loadViews()
          .then(([{ createClassBar }, { createQuestionCard }]) => {
            const card = createQuestionCard(dispatch, () => void saveAnswers().catch(showError), richText);
            desk?.prepend(card.root); // Put the question first in the tab order.
            parts = [createClassBar(root, dispatch), card];
            changed();
          })
          .catch(() => (loading = false)); // Retry on the next frame.
      }
      for (const each of parts) each.update(now, null);
      panel.get()?.update(now);
    },
  };
}
