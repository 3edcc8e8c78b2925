/**
 * Renders lesson text, which the server generates from Markdown without raw HTML. Only allowlisted formatting tags are
 * copied, so a lesson cannot run code.
 *
 * @module views/parts/rich_text
 */

import { urlOf } from '../../lib/urls.js';

const ALLOWED_TAGS = new Set([
  'P',
  'EM',
  'STRONG',
  'CODE',
  'UL',
  'OL',
  'LI',
  'BR',
  'BLOCKQUOTE',
  'PRE',
  'H3',
  'H4',
  'A',
]);

/** Whether this is an exported page. Internal links would not work there, so only their text is kept. */
const isExported = 'document' in globalThis && 'recorded' in document.body.dataset;

/**
 * Copies one DOM node's children into another, keeping only text and allowlisted formatting tags.
 * @param {Node} from
 * @param {Element} to
 */
function copySanitized(from, to) {
  for (const child of from.childNodes) {
    if (child instanceof Text) {
      to.append(child.data);
    } else if (child instanceof Element && ALLOWED_TAGS.has(child.tagName)) {
      const href = child.getAttribute('href') ?? '';
      if (isExported && href.startsWith('/')) {
        copySanitized(child, to);
        continue;
      }
      const element = document.createElement(child.tagName);
      if (child.tagName === 'A' && /^(https?:|\/(?!\/)|#)/.test(href)) {
        element.setAttribute('href', href.startsWith('/') ? urlOf(href) : href);
        element.setAttribute('rel', 'noopener noreferrer');
        if (href.startsWith('http')) element.setAttribute('target', '_blank');
      }
      copySanitized(child, element);
      to.append(element);
    } else {
      copySanitized(child, to);
    }
  }
}

/**
 * Replaces an element's content with sanitized lesson HTML.
 * @param {Element} into The element whose content is replaced.
 * @param {string} markup
 */
export function richText(into, markup) {
  const inert = new DOMParser().parseFromString(markup, 'text/html');
  into.replaceChildren();
  copySanitized(inert.body, into);
}
