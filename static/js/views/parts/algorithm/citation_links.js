/** Turns citations of the Raft paper's Figure 2 into links. The algorithm itself loads only when one is followed. */

import { html } from '../../../lib/dom.js';
import { openAlgorithm } from './dialog.js';

/** Splits a citation into the paper with its sections, the figure, the places in it, and any further references. */
const CITATION = /^(Raft[\s\d§.,;，、]*)?((?:Figure|Fig\.|图) ?2)(.*?)((?:[;；]|[,，、] ?(?:§|Fig|图)).*)?$/;

/** The parts of the figure, which a list of places must consist of. */
const PARTS = [
  '(All Servers|Followers|Candidates|Leaders)',
  '(AppendEntries|RequestVote) (receiver|RPC(, Results)?)',
  'State|(Persistent|Volatile) state( on (all servers|leaders))?',
  '(currentTerm|votedFor|log)( is persistent)?|commitIndex|lastApplied|nextIndex|matchIndex',
];
const PLACES = new RegExp(`^([:,：，] ?(${PARTS.join('|')}|[1-5]\\b|and|[ ,，、])+)?$`);

/** Creates an inline control, because a button could not wrap with the text around it. @param {string} citation */
function citationLink(citation) {
  const attributes = { class: 'citation', role: 'button', tabindex: 0, 'aria-haspopup': 'dialog' };
  const link = html('span', { ...attributes, text: citation });
  link.addEventListener('click', () => void openAlgorithm([citation]));
  link.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    link.click();
  });
  return link;
}

/**
 * Renders a list of citations, with a link for each one of Figure 2.
 * @param {string[]} sources
 * @param {boolean} [isRaft] Whether a citation that names no paper refers to Raft's.
 * @returns {Array<string|HTMLElement>}
 */
export function linkedCitations(sources, isRaft = true) {
  const parts = sources.flatMap((source) => {
    const [, paper = '', figure, places, rest = ''] = CITATION.exec(source) ?? [];
    const isKnown = figure && (paper || isRaft) && PLACES.test(places);
    return [' · ', ...(isKnown ? [paper, citationLink(figure + places), rest] : [source])];
  });
  return parts.slice(1).filter(Boolean);
}

/** Replaces an element's text with linked citations. @param {Element} root @param {string[]} sources @param {string} protocol */
export function drawCitations(root, sources, protocol) {
  root.replaceChildren(...linkedCitations(sources, protocol === 'raft'));
}
