/** Turns citations of a paper's algorithm into links. The algorithm itself loads only when one is followed. */

import { html } from '../../../lib/dom.js';
import { findCitation } from './papers.js';
import { openAlgorithm } from './dialog.js';

/** @import { Citation } from './papers.js' */
/** @typedef {(citation: Citation) => Promise<void>} Follow */

/** @type {Follow} */
const openDialog = ({ protocol, text }) => openAlgorithm(protocol, [text]);

/**
 * Creates an inline control, because a button could not wrap with the text around it.
 * @param {Citation} citation
 * @param {Follow} follow
 */
function citationLink(citation, follow) {
  const attributes = {
    class: 'citation',
    role: 'button',
    tabindex: 0,
    'aria-haspopup': follow === openDialog && 'dialog',
  };
  const link = html('span', { ...attributes, text: citation.text });
  link.addEventListener('click', () => void follow(citation));
  link.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    link.click();
  });
  return link;
}

/**
 * Renders a list of citations, with a link for each one that has pseudocode.
 * @param {string[]} sources
 * @param {string} [protocol] The protocol whose paper is meant if a citation names none.
 * @param {Follow} [follow]
 * @returns {Array<string|HTMLElement>}
 */
export function linkedCitations(sources, protocol, follow = openDialog) {
  const parts = sources.flatMap((source) => {
    const citation = findCitation(source, protocol);
    if (!citation) return [' · ', source];
    const start = source.indexOf(citation.text);
    return [' · ', source.slice(0, start), citationLink(citation, follow), source.slice(start + citation.text.length)];
  });
  return parts.slice(1).filter(Boolean);
}
