/**
 * Parts of "why?" answers: tables that compare a request with the state of the node, and dots that count towards a
 * majority.
 *
 * @module views/parts/comparison_table
 */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/**
 * For a copy: counted by the leader (matchIndex); present, but not reported to the leader; missing. For a vote:
 * granted; refused; no answer yet.
 * @typedef {'counted'|'there'|'none'|'granted'|'refused'|'open'} Dot
 */

/**
 * @typedef {object} Count The members of one configuration, the counted ones first, and the size of a majority.
 * @property {Array<{id: string, dot: Dot, seq: number|null}>} dots `seq` is the event that reported it, if there is
 *   one.
 * @property {number} needed
 * @property {number} have How many count.
 * @property {'all'|'new'|'old'} half Which members these are. During joint consensus both groups need a majority.
 */

/** @typedef {import('./rejections.js').Comparison} Comparison */

/** Each kind has its own shape. @type {Record<Dot, string>} */
const DOTS = { counted: '●', there: '◐', none: '○', granted: '●', refused: '×', open: '○' };

/** @param {string[]} sources */
export function sourcesOf(sources) {
  return sources.length > 0 ? html('span', { class: 'source', text: ` ${sources.join(' · ')}` }) : null;
}

/** @param {boolean|null} holds */
function verdict(holds) {
  const word = t(holds === null ? 'refusal.unread' : holds ? 'refusal.holds' : 'refusal.fails');
  return html('td', { class: 'compared-verdict' }, [
    html('span', { 'aria-hidden': 'true', text: holds === null ? '–' : holds ? '✓' : '✗' }),
    html('span', { class: holds === null ? '' : 'visually-hidden', text: ` ${word}` }),
  ]);
}

/**
 * @param {Comparison} compared
 * @returns {HTMLElement} A table with a result in each line.
 */
export function comparisonTable({ title, heads, facts, moral, sources }) {
  return html('div', { class: 'compared' }, [
    html('table', {}, [
      html('caption', { text: title }),
      html('thead', {}, [
        html('tr', {}, [html('td'), ...heads.map((head) => html('th', { scope: 'col', text: head })), html('td')]),
      ]),
      html(
        'tbody',
        {},
        facts.map(({ name, asked, own, holds }) =>
          html('tr', { class: holds === false ? 'fails' : holds === null ? 'unread' : '' }, [
            html('th', { scope: 'row', text: name }),
            html('td', { text: asked }),
            html('td', { text: own }),
            verdict(holds),
          ]),
        ),
      ),
    ]),
    ...(moral ? [html('p', {}, [moral, sourcesOf(sources)])] : []),
  ]);
}

/**
 * @param {Count} count
 * @param {'copies'|'votes'|'promises'} what
 * @param {(seq: number) => void} ask Asks why the event with this number happened.
 * @returns {HTMLElement} A dot and a name for each member, and a line at the majority.
 */
export function countedDots({ dots, needed, have, half }, what, ask) {
  const of = dots.length;
  const signs = dots.flatMap(({ id, dot, seq }, place) => {
    const name = `${DOTS[dot]} ${id}`;
    const title = t(`dot.${dot}`, { node: id });
    const shown =
      seq === null
        ? html('span', { class: `why-dot ${dot}`, role: 'listitem', title, text: name })
        : html('span', { role: 'listitem' }, [
            html('button', {
              class: `why-dot quiet ${dot}`,
              type: 'button',
              title,
              text: name,
              onclick: () => ask(seq),
            }),
          ]);
    return place === needed - 1 ? [shown, html('span', { class: 'why-majority', text: t('dot.majority') })] : [shown];
  });
  const said =
    what === 'copies'
      ? t(`why.copies.${half}`, { held: dots.filter(({ dot }) => dot !== 'none').length, of, needed })
      : what === 'promises'
        ? t('why.promises', { have, needed })
        : t(`why.votes.${half}`, { have, needed });
  return html('div', { class: 'why-count' }, [
    html('p', { 'aria-hidden': 'true', text: said }),
    html('div', { class: 'why-dots', role: 'list', 'aria-label': said }, signs),
  ]);
}
