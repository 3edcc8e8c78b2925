/**
 * The legend under the logs: the markers in use, and a button that explains all markers.
 *
 * @module views/parts/log_legend
 */

import { attr, html, text } from '../../lib/dom.js';
import { LOG_MARKS, logMarksOf, logIcon } from '../../lib/log_icons.js';
import { t } from '../../lib/i18n.js';
import { attachDropdown } from './dropdown.js';

/** @typedef {import('../../lib/log_icons.js').LogMark} LogMark */
/** @typedef {import('../../lib/protocol.js').Protocol} Protocol */
/** @typedef {import('../../types.js').NodeView} NodeView */

/** @param {Protocol} protocol @returns {HTMLElement} A table that explains every marker that the protocol uses. */
function markTable(protocol) {
  const rows = logMarksOf(protocol).map(({ mark, name }) =>
    html('tr', {}, [
      html('td', { 'aria-hidden': 'true' }, [logIcon(mark)]),
      html('td', {}, [html('b', { text: t(`log.mark.${name}`) }), ` ${t(`sign.log.${name}`)}`]),
    ]),
  );
  return html('table', { class: 'log-glossary', tabindex: 0 }, [html('tbody', {}, rows)]);
}

/**
 * Creates the legend that explains the markers in the log panel.
 * @returns {{
 *   element: HTMLElement,
 *   update: (nodes: NodeView[], hasLeader: boolean, protocol: Protocol, range: {first: number, last: number}) => void,
 * }}
 */
export function createLogLegend() {
  const match = html('span');
  const keys = new Map(
    LOG_MARKS.map((mark) => [
      mark,
      html('span', { class: 'log-key', 'data-mark': mark }, [
        logIcon(mark),
        mark === 'match' ? match : t(`log.mark.${mark}`),
      ]),
    ]),
  );
  /** @type {Protocol|null} */
  let shownProtocol = null;
  const helpButton = html('button', { id: 'log-signs', class: 'log-signs quiet', type: 'button' }, [t('log.signs')]);
  attachDropdown(helpButton, t('log.signs'), () => [shownProtocol && markTable(shownProtocol)]);
  // The last items may not fit. Membership entries go first because they are rare and the least self-explanatory.
  const sorted = [...keys].sort(([a], [b]) => Number(b === 'members') - Number(a === 'members'));
  const element = html('div', { class: 'log-foot' }, [
    html(
      'p',
      { class: 'log-legend' },
      sorted.map(([, key]) => key),
    ),
    helpButton,
  ]);

  return {
    element,
    update(nodes, hasLeader, protocol, range) {
      shownProtocol = protocol;
      const marks = marksIn(nodes, hasLeader, protocol, range);
      for (const [mark, key] of keys) attr(key, 'hidden', !marks.has(mark));
      text(match, t(`log.mark.${marks.get('match') ?? 'match'}`));
    },
  };
}

/**
 * Returns the log markers, such as "committed" or "applied", that the log panel's legend must explain.
 * @param {NodeView[]} nodes
 * @param {boolean} hasLeader Whether there is a leader.
 * @param {Protocol} protocol
 * @param {{first: number, last: number}} range The indices on the screen.
 * @returns {Map<LogMark, LogMark|'confirmed'>} The markers in use, each with the name of its legend text.
 */
export function marksIn(nodes, hasLeader, protocol, { first, last }) {
  /** @type {Partial<Record<LogMark, boolean>>} */
  const used = {
    committed: nodes.some(({ commitIndex }) => commitIndex > 0),
    applied: nodes.some(({ lastApplied }) => lastApplied > 0),
    answered: nodes.some(({ lastApplied }) => lastApplied > 0),
    unwritten: nodes.some(firstUnwrittenIndex),
    next: hasLeader && nodes.some(({ nextIndex }) => nextIndex),
    match: hasLeader && nodes.some(({ matchIndex }) => matchIndex),
    count: hasLeader,
    snapshot: nodes.some(({ snapshot }) => snapshot),
    members: nodes.some(({ log }) =>
      log.some(({ index, configuration }) => configuration && index >= first && index <= last),
    ),
    veiled: nodes.some(({ heard }) => heard !== undefined),
  };
  return new Map(
    logMarksOf(protocol)
      .filter(({ mark }) => used[mark] !== false)
      .map(({ mark, name }) => [mark, name]),
  );
}

/**
 * @param {NodeView} node
 * @returns {number} The first log index that is not on the node's disk; 0 if all are.
 */
export function firstUnwrittenIndex({ disk, crashed, log }) {
  const last = log.length > 0 ? log[log.length - 1].index : 0;
  return disk && !crashed && disk.lastIndex < last ? disk.lastIndex + 1 : 0;
}
