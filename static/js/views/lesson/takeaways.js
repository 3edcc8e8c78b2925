/** Splits a lesson's recap into takeaways, each with its first sentence as a headline. */

import { html } from '../../lib/dom.js';
import { richText } from '../../ui/rich_text.js';

/** Matches the end of a sentence, or an abbreviation that looks like one. */
const SENTENCE_END = /\b(?:e\.g|i\.e|vs|Fig)\.|([.!?]["”)]?(?=\s|$)|[。！？])/g;

/**
 * @param {Element} source A list item, or another block of the recap. Its content is moved.
 * @returns {HTMLElement}
 */
function createTakeaway(source) {
  const item = html('li', { class: 'lesson-text' });
  const inner = source.matches('li') && source.childElementCount === 1 && source.querySelector(':scope > p');
  const block = inner || source;
  if (!block.matches('li, p') || block.querySelector('p, ul, ol, pre')) {
    item.append(...(source.matches('li') ? source.childNodes : [source]));
    return item;
  }
  const headline = html('strong', { class: 'takeaway-headline' });
  for (const node of [...block.childNodes]) {
    const end = node instanceof Text && [...node.data.matchAll(SENTENCE_END)].find((match) => match[1]);
    if (end) node.splitText(end.index + end[0].length);
    headline.append(node);
    if (end) break;
  }
  item.append(headline, ...block.childNodes);
  return item;
}

/**
 * Creates a list item for each item or paragraph of a recap.
 * @param {string} markup
 * @returns {HTMLElement[]}
 */
export function createTakeaways(markup) {
  const recap = html('div');
  richText(recap, markup);
  return [...recap.children]
    .flatMap((each) => (each.matches('ul, ol') ? [...each.children] : each))
    .map(createTakeaway);
}
