/**
 * The lesson editor page: a YAML editor, a problem list and a preview. The server validates the text shortly after each
 * edit, and the draft is saved in the browser.
 *
 * @module pages/edit
 */

import { createCodeEditor } from '../editor/code_editor.js';
import { createDraftCheck } from '../editor/draft_check.js';
import { exerciseAfter, isSolved } from '../editor/exercise.js';
import { html, text } from '../lib/dom.js';
import { MAX_DRAFT_BYTES, readDraft, readExercise, storeDraft, storeExercise } from '../lib/draft.js';
import { describeError } from '../lib/error_text.js';
import { fetchOrExplain } from '../lib/fetch_or_explain.js';
import { readText } from '../lib/text_file.js';
import { urlOf } from '../lib/urls.js';
import { fetchTranslations, language, setLanguage, t } from '../lib/i18n.js';
import { download } from '../export/session_file.js';
import { createTheme } from '../ui/theme.js';

const pageLanguage = document.documentElement.lang;
setLanguage(pageLanguage, await fetchTranslations(urlOf(`/static/words/${pageLanguage}.json`)));

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

const frame = /** @type {HTMLIFrameElement} */ (byId('preview'));
const theme = createTheme((value) => frame.contentWindow?.postMessage({ theme: value }, location.origin));
byId('theme').addEventListener('click', theme.flip);

/** @type {Record<string, any>|null} */
let schema = null;
fetch(urlOf('/api/lesson-schema.json'))
  .then((answer) => answer.json())
  .then(
    (value) => {
      schema = value;
    },
    () => {},
  );

/** The first line of each step in the previewed lesson. @type {number[]} */
let lines = [];
let previewReady = false;
/** @type {any} */
let previewRun = null;

function updatePreview() {
  if (previewReady && previewRun) {
    frame.contentWindow?.postMessage(
      { run: { session: previewRun.session, events: previewRun.events } },
      location.origin,
    );
  }
}

addEventListener('message', ({ origin, source, data }) => {
  if (origin !== location.origin || source !== frame.contentWindow || data?.raftviz !== 'ready') return;
  previewReady = true;
  frame.contentWindow?.postMessage({ theme: theme.theme() }, location.origin);
  updatePreview();
});
// The preview may have sent its ready message before this page was listening.
frame.contentWindow?.postMessage({ raftviz: 'ready?' }, location.origin);

const draftCheck = createDraftCheck({
  onOutcome(outcome) {
    const { problems } = outcome;
    code.mark(problems);
    const solved = outcome.state === 'good' && exercise !== null && isSolved(exercise.text, code.text());
    text(
      byId('state'),
      solved
        ? t('edit.solved')
        : outcome.state === 'good'
          ? t('edit.good', { count: outcome.run.session.lesson.steps.length })
          : t(`edit.${outcome.state}`),
    );
    byId('solved').hidden = !solved;
    byId('state').dataset.state = outcome.state;
    byId('preview-note').hidden = outcome.state === 'good' || outcome.state === 'failing' || !previewRun;
    byId('problems').replaceChildren(
      ...problems.map(({ line, message, severity }) =>
        html('li', { 'data-severity': severity }, [
          line === null
            ? html('p', { text: message })
            : html('button', { type: 'button', class: 'quiet multiline', onclick: () => code.go(line) }, [
                html('span', { class: 'problem-line', text: t('edit.line', { line }) }),
                html('span', { text: message }),
              ]),
        ]),
      ),
    );
    if (outcome.run) {
      previewRun = outcome.run;
      lines = previewRun.lines;
      updatePreview();
    }
    for (const id of ['present', 'download']) {
      /** @type {HTMLButtonElement} */ (byId(id)).disabled =
        outcome.state === 'empty' || (id === 'present' && !outcome.run);
    }
  },
});

/** The open exercise and its original text. @type {{id: string, text: string}|null} */
let exercise = null;

const code = createCodeEditor(byId('code'), {
  schema: () => schema,
  changed(value) {
    if (!storeDraft(value)) text(byId('kept'), t('edit.forgets'));
    if (exercise && value !== exercise.text) storeExercise(exercise.id, value);
    draftCheck.take(value);
  },
  moved(line) {
    const step = lines.filter((first) => first <= line).length - 1;
    if (previewReady && step >= 0) frame.contentWindow?.postMessage({ step }, location.origin);
  },
});

/**
 * Replaces the editor's text, leaves any open exercise, and shows a status message.
 * @param {string} value
 * @param {string} message
 */
function replace(value, message) {
  exercise = null;
  text(byId('heading'), t('edit.title'));
  code.set(value);
  text(byId('kept'), message);
}

/**
 * Fetches YAML source for the editor from the server's API, in the page's language. Rejects if it is unavailable.
 * @param {string} path
 */
async function fetchText(path) {
  const response = await fetchOrExplain(urlOf(`/api/${path}.yaml?lang=${language()}`));
  if (response.status === 403) throw new Error(describeError((await response.json()).error));
  if (!response.ok) throw new Error(t('edit.unloaded'));
  return response.text();
}

/** @param {string} path @param {string} message */
const load = async (path, message) => replace(await fetchText(path), message);

/**
 * Loads an exercise into the editor, using the user's saved text if there is any.
 * @param {string} id
 * @param {string} [savedText] The user's saved work on the exercise.
 */
async function openExercise(id, savedText) {
  const original = await fetchText(`exercises/${id}`);
  replace(savedText || original, t(savedText ? 'edit.exercise.kept' : 'edit.exercise'));
  exercise = { id, text: original };
  text(byId('heading'), t('lectures.exercise'));
  linkNextExercise(id);
}

/**
 * Links to the exercise after the given one, or hides the link after the last exercise.
 * @param {string} id
 */
function linkNextExercise(id) {
  const next = exerciseAfter([...examples.options], id);
  const link = /** @type {HTMLAnchorElement} */ (byId('next-exercise'));
  link.hidden = !next;
  if (!next) return;
  text(link, t('edit.next', { exercise: next.title }));
  link.href = urlOf(`/edit?exercise=${encodeURIComponent(next.id)}`);
}

const showError = (/** @type {unknown} */ error) =>
  text(byId('kept'), error instanceof Error ? error.message : String(error));

byId('new').addEventListener('click', () => void load('lesson-template', t('edit.replaced')).catch(showError));
const examples = /** @type {HTMLSelectElement} */ (byId('examples'));
examples.addEventListener('change', () => {
  const [folder, id] = examples.value.split('/');
  if (folder === 'exercises') openExercise(id).catch(showError);
  else if (folder) load(examples.value, t('edit.replaced')).catch(showError);
  examples.value = '';
});

const file = /** @type {HTMLInputElement} */ (byId('file'));
byId('open').addEventListener('click', () => file.click());
file.addEventListener('change', () => void openFile(file.files?.[0]));
addEventListener('dragover', (event) => {
  if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
});
addEventListener('drop', (event) => {
  if (!event.dataTransfer?.files.length) return;
  event.preventDefault();
  void openFile(event.dataTransfer.files[0]);
});

/**
 * Loads a file that the user chose into the editor, or shows an error if it is too large or unreadable.
 * @param {File|undefined} chosen
 */
async function openFile(chosen) {
  file.value = '';
  if (!chosen) return;
  if (chosen.size > 2 * MAX_DRAFT_BYTES) {
    showError(t('edit.large', { size: Math.ceil(chosen.size / 1000), most: MAX_DRAFT_BYTES / 1000 }));
    return;
  }
  await readText(chosen).then((value) => replace(value, t('edit.replaced')), showError);
}

byId('command').addEventListener('click', () => code.addCommand());
byId('download').addEventListener('click', () => {
  const id = /^id:\s*["']?([a-z0-9-]+)/m.exec(code.text())?.[1] ?? 'lesson';
  download(new Blob([code.text()], { type: 'application/yaml' }), `${id}.yaml`);
});
byId('present').addEventListener('click', () => void open(urlOf('/draft'), '_blank', 'noopener'));

const params = new URLSearchParams(location.search);
const [lesson, task, solution] = ['lesson', 'exercise', 'solution'].map((name) => params.get(name));
if (lesson) load(`lessons/${encodeURIComponent(lesson)}`, t('edit.begun', { lesson })).catch(showError);
else if (task) openExercise(task, readExercise(task)).catch(showError);
else if (solution) load(`solutions/${solution}`, t('edit.solution')).catch(showError);
else if (readDraft()) code.set(readDraft());
else load('lesson-template', '').catch(showError);
document.body.dataset.ready = '';
