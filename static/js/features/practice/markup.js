/** Turns the sentences of a practice question into DOM nodes. */

import { html } from '../../lib/dom.js';

/**
 * @param {string} sentence Text whose only markup is `**bold**` and code in backticks.
 * @returns {Array<Element|string>}
 */
export const markedUp = (sentence) =>
  sentence.split(/(\*\*.+?\*\*|`[^`]+`)/).map((part, position) => {
    if (position % 2 === 0) return part;
    if (part.startsWith('`')) return html('code', { text: part.slice(1, -1) });
    return html('strong', {}, markedUp(part.slice(2, -2)));
  });

/** Creates a paragraph. @param {string} sentence */
export const paragraph = (sentence) => html('p', {}, markedUp(sentence));
