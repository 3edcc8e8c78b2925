/** Recognizes a slide tool's file, which a lecturer may open where raftviz expects a lesson or a lecture. */

import { t } from './i18n.js';

const DECK_NAME = /\.(md|markdown|qmd|rmd|tex|pptx?|key|odp|pdf)$/i;
const MARP_SETTING = /^marp:\s*true\b/m;

/** The bytes to search for that setting, which is part of the front matter. */
const FRONT_MATTER_BYTES = 4000;

/**
 * Rejects if a file is a deck, with a message that says how to use one.
 * @param {Blob & {name?: string}} file
 */
export async function refuseForeignSlides(file) {
  const isDeck = DECK_NAME.test(file.name ?? '') || MARP_SETTING.test(await file.slice(0, FRONT_MATTER_BYTES).text());
  if (isDeck) throw new Error(t('edit.foreign'));
}
