/** Emphasizes the nodes that a sentence names. */

import { html } from '../lib/dom.js';

/**
 * @param {string} sentence
 * @param {string[]} nodes
 * @returns {Array<Element|string>} The parts of the sentence, with node names in bold. Nothing is bold if a node's
 *   name is also the article "a", because a bold article would seem to name that node.
 */
export function withBoldNames(sentence, nodes) {
  if (nodes.includes('a') || nodes.includes('A')) return [sentence];
  return sentence.split(/([\w-]+)/).map((word) => (nodes.includes(word) ? html('b', { text: word }) : word));
}
