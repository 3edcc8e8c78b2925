/** Emphasizes the nodes that a sentence names. */

import { html } from '../lib/dom.js';

/**
 * @param {string} sentence
 * @param {string[]} nodes
 * @returns {Array<Element|string>} The parts of the sentence, with node names in bold.
 */
export const withBoldNames = (sentence, nodes) =>
  sentence.split(/([\w-]+)/).map((word) => (nodes.includes(word) ? html('b', { text: word }) : word));
