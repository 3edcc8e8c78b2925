/**
 * The entry point of /practice/<kind>. The URL names the question, and its history entry holds the answer, so a reload,
 * Back and Forward all show what was there.
 */

import { attr } from '../lib/dom.js';
import { fetchOptionalJson } from '../lib/fetching.js';
import { setLanguage, t } from '../lib/i18n.js';
import { languageLinks } from '../ui/languages.js';
import { createMastery, onMasteryChanged } from '../saved/mastery.js';
import { sharedBaseUrl, urlOf } from '../lib/urls.js';
import { chooseKind, chooseMistake, chooseSeed, readCatalog } from '../features/practice/choosing.js';
import { mistakesIn } from '../features/practice/feedback.js';
import { loadQuestion, needsEngine } from '../features/practice/loading.js';
import { createQuestionView } from '../features/practice/question_view.js';
import { copy } from '../ui/clipboard.js';
import { masteredMark, streakDots } from '../ui/mastery_marks.js';

/** @import { Address, Failure } from '../features/practice/loading.js' */
/** @import { Question } from '../features/practice/picture.js' */
/** @import { Answer } from '../features/practice/question_view.js' */

/** The version of a link that has a seed but no version. It never changes, so such a link keeps its question. */
const FIRST_VERSION = '1';

const pageLanguage = document.documentElement.lang;
const catalog = readCatalog();
const mastery = createMastery();
const form = /** @type {HTMLFormElement} */ (document.querySelector('form'));
const view = createQuestionView(form);

/** The question on screen, or why there is none. It is null while one is loading. @type {Question|Failure|null} */
let shown = null;
/** Counts the loads, so that a slow one cannot replace a later one. */
let loads = 0;
let hasWords = false;

const query = () => new URLSearchParams(location.search);
const isMixed = () => query().get('mixed') === 'yes';
const isReview = () => query().get('review') === 'yes';

function currentKind() {
  const name = location.pathname.split('/').findLast(Boolean) ?? '';
  return catalog.kinds.find(({ id }) => id === decodeURIComponent(name)) ?? catalog.kinds[0];
}

/** @param {import('../features/practice/choosing.js').KindInfo} kind @returns {Address} */
function freshAddress(kind) {
  const seed = chooseSeed(catalog, kind, mastery.of(kind.id).counted);
  return { version: String(catalog.version), kind: kind.id, seed: String(seed) };
}

/** Finds a mistake to review. @param {number} offset How many kinds after the current one to start looking. */
const findMistake = (offset) => chooseMistake(catalog.kinds, mastery.of, catalog.kinds.indexOf(currentKind()) + offset);

/** @returns {Address} The question that the URL names. Without a seed, it is a review's first or a fresh one. */
function currentAddress() {
  const [version, seed] = ['v', 'seed'].map((name) => query().get(name)?.trim());
  if (seed) return { version: version || FIRST_VERSION, kind: currentKind().id, seed };
  const mistake = isReview() ? findMistake(0) : null;
  return mistake ?? { ...freshAddress(currentKind()), ...(version && { version }) };
}

/** @param {Address} address */
const pathOf = ({ version, kind, seed }) => `/practice/${kind}?${new URLSearchParams({ v: version, seed })}`;

/** Returns a question's URL in this page's mode and language. @param {Address} address */
const pageUrlOf = (address) =>
  urlOf(pathOf(address)) +
  (isMixed() ? '&mixed=yes' : '') +
  (isReview() ? '&review=yes' : '') +
  (query().has('lang') ? `&lang=${pageLanguage}` : '');

/** @returns {Answer} The answer in the current history entry. */
const savedAnswer = () => (Array.isArray(history.state?.selected) ? history.state : { selected: [] });

function drawMastery() {
  if (!hasWords) return;
  const record = mastery.of(currentKind().id);
  const status = isReview()
    ? [t('practice.review.left', { count: mastery.countMistakes(catalog.kinds) })]
    : [record.mastered ? masteredMark() : '', streakDots(record)];
  document.getElementById('mastery')?.replaceChildren(...status);
}

/** @param {Question} question */
function describeSelection(question) {
  const nodes = question.takes_several ? view.selected().join(t('possible.comma')) : '';
  view.say(nodes && t('practice.selected', { nodes }));
}

async function loadWords() {
  const words = hasWords ? null : await fetchOptionalJson(urlOf(`/static/words/${pageLanguage}.json`));
  if (!words || hasWords) return;
  hasWords = true;
  setLanguage(pageLanguage, words);
  document.querySelector('.languages')?.replaceWith(languageLinks());
}

/** @param {Question|Failure} result */
function draw(result) {
  shown = result;
  attr(form, 'aria-busy', null);
  view.setTitle(currentKind().title);
  drawMastery();
  if ('feedback' in result) {
    const endsReview = isReview() && !findMistake(0);
    view.draw(result, savedAnswer(), currentKind(), t(endsReview ? 'practice.review.finish' : 'practice.next'));
    describeSelection(result);
  } else {
    // These texts come with the page, because the catalog may be what failed to load.
    const { unreached = '', retry = '', fresh = '' } = form.dataset;
    const skip = isReview() && hasWords ? t('practice.review.drop') : fresh;
    view.drawFailure(result.message ?? unreached, result.isBadLink ? skip : retry);
  }
}

/** Shows the question that the URL names. @param {{takesFocus: boolean}} options */
async function load({ takesFocus }) {
  const address = currentAddress();
  history.replaceState(history.state, '', pageUrlOf(address));
  shown = null;
  attr(form, 'aria-busy', 'true');
  loads += 1;
  const ticket = loads;
  if (needsEngine(address)) await loadWords(); // Its progress panel needs them.
  const [result] = await Promise.all([loadQuestion(address, pageLanguage), loadWords()]);
  if (ticket !== loads) return;
  draw(hasWords ? result : { message: null, isBadLink: false });
  if (takesFocus) view.focus();
}

/** @param {Question} question */
function check(question) {
  const selected = view.selected();
  if (selected.length === 0) return view.askForChoice(question);
  const isRepeat = !mastery.count(question, mistakesIn(question, selected).length === 0);
  history.replaceState({ selected, isChecked: true, isRepeat }, '');
  draw(question);
  view.focus();
}

/** Chooses the next question. @returns {Address|null} Null at the end of a review. */
function nextAddress() {
  // The kinds take turns, so that a question that stays wrong does not hold up the others.
  if (isReview()) return findMistake(1);
  return freshAddress(isMixed() ? chooseKind(catalog.kinds, currentKind().id) : currentKind());
}

function next() {
  if (isReview() && shown && 'isBadLink' in shown) mastery.dropMistake(currentAddress());
  const address = nextAddress();
  if (!address) return location.assign(urlOf('/practice'));
  history.pushState(null, '', pageUrlOf(address));
  void load({ takesFocus: true });
}

form.addEventListener('submit', (event) => {
  event.preventDefault();
  if (!shown) return;
  if ('feedback' in shown && !savedAnswer().isChecked) check(shown);
  else if ('feedback' in shown || shown.isBadLink) next();
  else void load({ takesFocus: true });
});

// Check answer turns into Next question, so a double-click must not skip the feedback or take its focus.
for (const type of /** @type {const} */ (['mousedown', 'click'])) {
  document.getElementById('action')?.addEventListener(type, (event) => event.detail > 1 && event.preventDefault());
}

form.addEventListener('keydown', (event) => {
  // Enter on a proof's radio button would submit the form, and so leave the question.
  const isOnProof = event.target instanceof HTMLInputElement && event.target.name === 'proof';
  if (event.key === 'Enter' && (event.repeat || isOnProof)) event.preventDefault();
});

form.addEventListener('change', () => {
  if (!shown || !('feedback' in shown) || savedAnswer().isChecked) return;
  history.replaceState({ selected: view.selected() }, '');
  describeSelection(shown);
});

document.getElementById('share')?.addEventListener('click', async () => {
  const link = sharedBaseUrl() + pathOf(currentAddress());
  view.say((await copy(link)) ? t('practice.copied') : link);
});

addEventListener('popstate', () => void load({ takesFocus: true }));
onMasteryChanged(drawMastery);
void load({ takesFocus: false });
