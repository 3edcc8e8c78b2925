/** The entry point of /practice. It adds the user's mastery to the cards, and starts mixed practice or a review. */

import { attr, hide, text } from '../lib/dom.js';
import { fetchTranslations, setLanguage, t } from '../lib/i18n.js';
import { createMastery, onMasteryChanged } from '../saved/mastery.js';
import { urlOf } from '../lib/urls.js';
import { chooseKind, chooseMistake, readCatalog } from '../features/practice/choosing.js';
import { masteryStatus } from '../ui/mastery_marks.js';

const pageLanguage = document.documentElement.lang;
const { kinds } = readCatalog();
const mastery = createMastery();

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

function chooseMixedStart() {
  attr(byId('mixed'), 'href', urlOf(`/practice/${chooseKind(kinds).id}?mixed=yes`));
}

function drawCards() {
  const records = kinds.map(({ id }) => mastery.of(id));
  const begun = records.findIndex(({ mastered, counted }) => !mastered && counted.length > 0);
  kinds.forEach(({ id }, position) => {
    const card = byId(`kind-${id}`);
    attr(card, 'data-suggested', position === begun);
    card.querySelector('.kind-status')?.replaceChildren(masteryStatus(records[position]));
  });
}

function drawReviewLink() {
  const link = byId('review');
  const first = chooseMistake(kinds, mastery.of);
  hide(link, !first);
  if (!first) return;
  attr(link, 'href', urlOf(`/practice/${first.kind}?review=yes`));
  text(link, t('practice.review', { count: mastery.countMistakes(kinds) }));
}

chooseMixedStart();
onMasteryChanged(chooseMixedStart);
setLanguage(pageLanguage, await fetchTranslations(urlOf(`/static/words/${pageLanguage}.json`)));
drawCards();
onMasteryChanged(drawCards);
drawReviewLink();
onMasteryChanged(drawReviewLink);
