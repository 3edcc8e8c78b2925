/**
 * Building blocks of "why?" explanations: tables that compare what a rule needs with a node's state, and dots that show
 * progress toward a quorum.
 */

import { createButton, html } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';
import { linkedCitations } from '../algorithm/citation_links.js';

/**
 * A member's status. For a replica: counted by the leader (matchIndex), stored but not yet reported, or missing. For a
 * vote: granted, denied, or no reply yet.
 * @typedef {'counted'|'there'|'none'|'granted'|'refused'|'open'} Dot
 */

/**
 * @typedef {object} Count A quorum tally for one configuration: its members, counted ones first, and the quorum size.
 * @property {Array<{id: string, dot: Dot, seq: number|null}>} dots `seq` is the event that reported it, if there is
 *   one.
 * @property {number} needed
 * @property {number} [ballot] In Paxos, the only ballot whose acceptances are tallied.
 * @property {number} have Number of members counted so far.
 * @property {'all'|'new'|'old'} half The configuration that is tallied. Joint consensus needs a majority of both the
 *   old and the new one.
 */

/**
 * @typedef {object} Comparison
 * @property {string} title
 * @property {[string, string]} headings The headings of the needed values (`asked`) and of the node's (`own`).
 * @property {Array<{name: string, asked: string, own: string, holds: boolean}>} conditions
 */

/** The symbol for each status. @type {Record<Dot, string>} */
const DOTS = { counted: '●', there: '◐', none: '○', granted: '●', refused: '×', open: '○' };

/**
 * Renders a list of citations; null if it is empty.
 * @param {string[]} sources
 */
export function sourceCitations(sources) {
  return sources.length > 0 ? html('span', { class: 'source' }, [' ', ...linkedCitations(sources)]) : null;
}

/**
 * Renders a table cell that shows whether a condition holds.
 * @param {boolean} holds
 */
function verdictCell(holds) {
  const word = t(holds ? 'refusal.holds' : 'refusal.fails');
  return html('td', { class: 'compared-verdict' }, [
    html('span', { 'aria-hidden': 'true', text: holds ? '✓' : '✗' }),
    html('span', { class: 'visually-hidden', text: ` ${word}` }),
  ]);
}

/**
 * Renders a table of the conditions that a protocol rule checks, each with the compared values and whether it holds.
 * @param {Comparison} compared
 * @returns {HTMLElement}
 */
export function comparisonTable({ title, headings, conditions }) {
  return html('div', { class: 'compared' }, [
    html('table', {}, [
      html('caption', { text: title }),
      html('thead', {}, [
        html('tr', {}, [html('td'), ...headings.map((head) => html('th', { scope: 'col', text: head })), html('td')]),
      ]),
      html(
        'tbody',
        {},
        conditions.map(({ name, asked, own, holds }) =>
          html('tr', { class: holds ? '' : 'fails' }, [
            html('th', { scope: 'row', text: name }),
            html('td', { text: asked }),
            html('td', { text: own }),
            verdictCell(holds),
          ]),
        ),
      ),
    ]),
  ]);
}

/**
 * Renders progress toward a quorum: a dot and a name for each member, and a line at the quorum size.
 * @param {Count} count
 * @param {'copies'|'votes'|'promises'} kind
 * @param {(seq: number) => void} onAsk Opens the explanation of the event with this sequence number.
 * @returns {HTMLElement}
 */
export function quorumDots({ dots, needed, have, half, ballot }, kind, onAsk) {
  const of = dots.length;
  const isMajority = needed === Math.floor(of / 2) + 1;
  const threshold = t(isMajority ? 'dot.majority' : 'dot.quorum');
  const items = dots.flatMap(({ id, dot, seq }, index) => {
    const name = `${DOTS[dot]} ${id}`;
    const title = t(`dot.${dot}`, { node: id });
    const shown =
      seq === null
        ? html('span', { class: `why-dot ${dot}`, role: 'listitem', title, text: name })
        : html('span', { role: 'listitem' }, [
            createButton(name, () => onAsk(seq), { class: `why-dot quiet ${dot}`, title }),
          ]);
    return index === needed - 1 ? [shown, html('span', { class: 'why-majority', text: threshold })] : [shown];
  });
  const held = dots.filter(({ dot }) => dot !== 'none').length;
  const summary =
    kind === 'copies'
      ? t(ballot ? 'why.copies.ballot' : `why.copies.${half}`, { held, of, needed, ballot: ballot ?? 0 })
      : kind === 'promises'
        ? t(isMajority ? 'why.promises' : 'why.promises.quorum', { have, needed })
        : t(`why.votes.${isMajority ? half : 'quorum'}`, { have, needed });
  return html('div', { class: 'why-count' }, [
    html('p', { 'aria-hidden': 'true', text: summary }),
    html('div', { class: 'why-dots wrap-row', role: 'list', 'aria-label': summary }, items),
  ]);
}
