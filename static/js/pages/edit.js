/**
 * The lesson editor page: a YAML editor, a problem list and a preview. The server validates the text shortly after each
 * edit, and the draft is saved in the browser.
 *
 * @module pages/edit
 */

import { createCodeEditor } from '../editor/code_editor.js';
import { createDraftCheck } from '../editor/draft_check.js';
import { exerciseAfter, solves } from '../editor/exercise.js';
import { html, text } from '../lib/dom.js';
import { LONGEST_DRAFT, readDraft, readExercise, storeDraft, storeExercise } from '../lib/draft.js';
import { fetchOrExplain } from '../lib/fetch_or_explain.js';
import { readText } from '../lib/text_file.js';
import { urlOf } from '../lib/urls.js';
import { fetchWords, language, setLanguage, t } from '../lib/i18n.js';
import { download } from '../export/session_file.js';
import { createTheme } from '../ui/theme.js';

const tongue = document.documentElement.lang;
setLanguage(tongue, await fetchWords(urlOf(`/static/words/${tongue}.json`)));

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

const frame = /** @type {HTMLIFrameElement} */ (part('preview'));
const theme = createTheme((value) => frame.contentWindow?.postMessage({ theme: value }, location.origin));
part('theme').addEventListener('click', theme.flip);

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
let framed = false;
/** @type {any} */
let playing = null;

function show() {
  if (framed && playing) {
    frame.contentWindow?.postMessage({ run: { session: playing.session, events: playing.events } }, location.origin);
  }
}

addEventListener('message', ({ origin, source, data }) => {
  if (origin !== location.origin || source !== frame.contentWindow || data?.raftviz !== 'ready') return;
  framed = true;
  frame.contentWindow?.postMessage({ theme: theme.theme() }, location.origin);
  show();
});
// The preview may have sent its ready message before this page was listening.
frame.contentWindow?.postMessage({ raftviz: 'ready?' }, location.origin);

const trial = createDraftCheck({
  told(outcome) {
    const { problems } = outcome;
    code.mark(problems);
    const solved = outcome.state === 'good' && exercise !== null && solves(exercise.text, code.text());
    text(
      part('state'),
      solved
        ? t('edit.solved')
        : outcome.state === 'good'
          ? t('edit.good', { count: outcome.run.session.lesson.steps.length })
          : t(`edit.${outcome.state}`),
    );
    part('solved').hidden = !solved;
    part('state').dataset.state = outcome.state;
    part('preview-note').hidden = outcome.state === 'good' || outcome.state === 'failing' || !playing;
    part('problems').replaceChildren(
      ...problems.map(({ line, message, severity }) =>
        html('li', { 'data-severity': severity }, [
          line === null
            ? html('p', { text: message })
            : html('button', { type: 'button', class: 'quiet', onclick: () => code.go(line) }, [
                html('span', { class: 'problem-line', text: t('edit.line', { line }) }),
                html('span', { text: message }),
              ]),
        ]),
      ),
    );
    if (outcome.run) {
      playing = outcome.run;
      lines = playing.lines;
      show();
    }
    for (const id of ['present', 'download']) {
      /** @type {HTMLButtonElement} */ (part(id)).disabled =
        outcome.state === 'empty' || (id === 'present' && !outcome.run);
    }
  },
});

/** The open exercise and its original text. @type {{id: string, text: string}|null} */
let exercise = null;

const code = createCodeEditor(part('code'), {
  schema: () => schema,
  changed(value) {
    if (!storeDraft(value)) text(part('kept'), t('edit.forgets'));
    if (exercise && value !== exercise.text) storeExercise(exercise.id, value);
    trial.take(value);
  },
  moved(line) {
    const step = lines.filter((first) => first <= line).length - 1;
    if (framed && step >= 0) frame.contentWindow?.postMessage({ step }, location.origin);
  },
});

/** @param {string} value @param {string} said */
function replace(value, said) {
  exercise = null;
  text(part('heading'), t('edit.title'));
  code.set(value);
  text(part('kept'), said);
}

/** @param {string} path */
async function fetchText(path) {
  const answer = await fetchOrExplain(urlOf(`/api/${path}.yaml?lang=${language()}`));
  if (!answer.ok) throw new Error(t('edit.unloaded'));
  return answer.text();
}

/** @param {string} path @param {string} said */
const load = async (path, said) => replace(await fetchText(path), said);

/** @param {string} id @param {string} [kept] The user's saved work on the exercise. */
async function openExercise(id, kept) {
  const fresh = await fetchText(`exercises/${id}`);
  replace(kept || fresh, t(kept ? 'edit.exercise.kept' : 'edit.exercise'));
  exercise = { id, text: fresh };
  text(part('heading'), t('lectures.exercise'));
  leadOn(id);
}

/** @param {string} id */
function leadOn(id) {
  const next = exerciseAfter([...examples.options], id);
  const link = /** @type {HTMLAnchorElement} */ (part('next-exercise'));
  link.hidden = !next;
  if (!next) return;
  text(link, t('edit.next', { exercise: next.title }));
  link.href = urlOf(`/edit?exercise=${encodeURIComponent(next.id)}`);
}

const complain = (/** @type {unknown} */ error) =>
  text(part('kept'), error instanceof Error ? error.message : String(error));

part('new').addEventListener('click', () => void load('lesson-template', t('edit.replaced')).catch(complain));
const examples = /** @type {HTMLSelectElement} */ (part('examples'));
examples.addEventListener('change', () => {
  const [folder, id] = examples.value.split('/');
  if (folder === 'exercises') openExercise(id).catch(complain);
  else if (folder) load(examples.value, t('edit.replaced')).catch(complain);
  examples.value = '';
});

const file = /** @type {HTMLInputElement} */ (part('file'));
part('open').addEventListener('click', () => file.click());
file.addEventListener('change', () => void take(file.files?.[0]));
addEventListener('dragover', (event) => {
  if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
});
addEventListener('drop', (event) => {
  if (!event.dataTransfer?.files.length) return;
  event.preventDefault();
  void take(event.dataTransfer.files[0]);
});

/** @param {File|undefined} chosen */
async function take(chosen) {
  file.value = '';
  if (!chosen) return;
  if (chosen.size > 2 * LONGEST_DRAFT) {
    complain(t('edit.large', { size: Math.ceil(chosen.size / 1000), most: LONGEST_DRAFT / 1000 }));
    return;
  }
  await readText(chosen).then((value) => replace(value, t('edit.replaced')), complain);
}

part('command').addEventListener('click', () => code.addCommand());
part('download').addEventListener('click', () => {
  const id = /^id:\s*["']?([a-z0-9-]+)/m.exec(code.text())?.[1] ?? 'lesson';
  download(new Blob([code.text()], { type: 'application/yaml' }), `${id}.yaml`);
});
part('present').addEventListener('click', () => void open(urlOf('/draft'), '_blank', 'noopener'));

const asked = new URLSearchParams(location.search);
const [lesson, task, solution] = ['lesson', 'exercise', 'solution'].map((name) => asked.get(name));
if (lesson) load(`lessons/${encodeURIComponent(lesson)}`, t('edit.begun', { lesson })).catch(complain);
else if (task) openExercise(task, readExercise(task)).catch(complain);
else if (solution) load(`solutions/${solution}`, t('edit.solution')).catch(complain);
else if (readDraft()) code.set(readDraft());
else load('lesson-template', '').catch(complain);
document.body.dataset.ready = '';
