/** The foldable part of the sandbox form that sets the nodes' roles, the quorum sizes and ZAB's tie-break. */

import { createButton, html, text, toggle } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';
import { newRunOptions, protocolText } from '../../../queries/cluster/protocol.js';
import { hasQuorumSizes, hasRole, quorumSize } from '../../../queries/cluster/quorums.js';
import { nodeListsOf, readNodeSetup } from './cluster_setup.js';
import { createSelect, field } from '../../../commands/forms.js';
import { describeQuorums } from '../../../queries/words/quorum_text.js';

/** @import { Protocol } from '../../../queries/cluster/protocol.js' */
/** @import { PaxosRole } from '../../../queries/cluster/quorums.js' */

/** The largest sandbox, matching the server. */
const MAX_NODES = 9;

/**
 * Creates a node's table row: a checkbox for each role.
 * @param {Protocol} protocol
 * @param {string} id
 * @param {Record<string, any>} current The options to start from.
 */
function nodeRow(protocol, id, current) {
  const lists = nodeListsOf(protocol);
  const named = (/** @type {string} */ what) => ({ 'aria-label': t('setup.cell', { node: id, what }) });
  const isListed = (/** @type {string} */ name) =>
    protocol.owned ? hasRole(current, /** @type {PaxosRole} */ (name.slice(0, -1)), id) : current[name]?.includes(id);
  const boxes = lists.map((name) =>
    html('input', { type: 'checkbox', checked: isListed(name), ...named(t(`rule.${name}`)) }),
  );
  const cells = boxes.map((control) => html('td', {}, [html('label', {}, [control])]));
  return {
    boxes,
    root: html('tr', {}, [html('th', { scope: 'row', text: id }), ...cells]),
    read: () => ({ id, lists: lists.filter((_, i) => boxes[i].checked) }),
  };
}

/**
 * Offers a majority and every size up to the number of voters. A selected size that no longer fits becomes the largest.
 * @param {HTMLSelectElement} select
 * @param {number} voters
 */
function offerSizes(select, voters) {
  if (voters === 0 || select.length === voters + 1) return;
  const selected = Math.min(Number(select.value), voters);
  const majority = t('setup.majority', { size: quorumSize({}, 'commit', voters) });
  const sizes = Array.from({ length: voters }, (_, i) => String(i + 1));
  select.replaceChildren(...createSelect([['', majority], ...sizes]).options);
  select.selectedIndex = selected;
}

/**
 * Creates the fields that set up a protocol's cluster.
 * @param {Protocol} protocol
 * @param {() => number} nodeCount
 * @param {Record<string, any>} [current] The options to start from.
 * @returns {{root: HTMLElement, update: () => void, parameters: () => Record<string, any>}} Call `update` when the
 *   number of nodes changes.
 */
export function setupFields(protocol, nodeCount, current = newRunOptions(protocol)) {
  const lists = nodeListsOf(protocol);
  const rows = Array.from({ length: MAX_NODES }, (_, i) => nodeRow(protocol, `node${i + 1}`, current));
  const sizes = /** @type {const} */ (['election_quorum', 'commit_quorum'])
    .filter((name) => protocol.options.includes(name))
    .map((name) => ({ name, select: html('select', { title: t(`rule.${name}.hint`) }) }));
  const tieBreak = protocol.options.includes('tie_break')
    ? createSelect(
        [
          [newRunOptions(protocol).tie_break, t('rule.tie_break.highest_id')],
          ['', t('rule.tie_break.lowest_id')],
        ],
        current.tie_break === 'highest_id' ? current.tie_break : '',
      )
    : null;
  const headings = lists.map((name) =>
    html('th', { scope: 'col', text: t(`rule.${name}`), title: t(`rule.${name}.hint`) }),
  );
  const status = html('p', { class: 'setup-status', role: 'status' });
  const isEmpty = lists.length + sizes.length === 0;
  // Most examples of Paxos separate the proposers from the acceptors, so its roles start unfolded.
  const root = html('details', { class: 'cluster-setup', hidden: isEmpty, open: lists.includes('proposers') }, [
    html('summary', { text: protocolText(protocol, `setup.title.${protocol.term}`), onclick: toggleFold }),
    html('p', { class: 'tick-hint', text: protocolText(protocol, `setup.about.${protocol.term}`) }),
    html('div', { class: 'setup-body' }, [
      html('table', {}, [
        html('thead', {}, [html('tr', {}, [html('td'), ...headings])]),
        html(
          'tbody',
          {},
          rows.map((row) => row.root),
        ),
      ]),
      html('div', { class: 'rule-list stack' }, [
        protocol.owned ? createButton(t('setup.separate'), separateRoles) : null,
        ...sizes.map(({ name, select }) => field(t(`rule.${name}`), select)),
        tieBreak && field(t('rule.tie_break'), tieBreak),
        status,
      ]),
    ]),
  ]);

  /** Scrolls to the fields as they unfold, because the pinned button could hide them. @param {Event} event */
  function toggleFold(event) {
    event.preventDefault();
    root.open = !root.open;
    root.scrollIntoView({ block: 'nearest' });
  }

  function read() {
    const nodes = rows.slice(0, nodeCount()).map((row) => row.read());
    const { options, voters, error } = readNodeSetup(protocol, nodes);
    for (const { name, select } of sizes) {
      offerSizes(select, voters);
      if (select.value) options[name] = Number(select.value);
    }
    if (tieBreak?.value) options.tie_break = tieBreak.value;
    return { options, voters, error };
  }

  function update() {
    rows.forEach((row, i) => (row.root.hidden = i >= nodeCount()));
    const { options, voters, error } = read();
    const quorums = hasQuorumSizes(options) ? describeQuorums(protocol, options, voters) : null;
    const warning = quorums?.warning && `${t('quorum.unsafe')} ${quorums.warning}`;
    text(status, error || warning || (quorums ? t('setup.safe') : ''));
    toggle(status, 'unsafe', Boolean(error || warning));
    // An error stops the form from being submitted, but a warning does not.
    rows[0].root.querySelector('input')?.setCustomValidity(error);
  }

  /** Makes two nodes proposers, or one in a small cluster, and the others acceptors. */
  function separateRoles() {
    const proposers = nodeCount() < 5 ? 1 : 2;
    rows.forEach(({ boxes }, i) => {
      boxes.forEach((box, column) => (box.checked = lists[column] === (i < proposers ? 'proposers' : 'acceptors')));
    });
    update();
  }

  root.addEventListener('input', update);
  root.addEventListener(
    'invalid',
    (event) => {
      event.preventDefault();
      root.open = true;
      status.tabIndex = -1;
      status.focus();
    },
    true,
  );
  for (const { name, select } of sizes) {
    offerSizes(select, MAX_NODES);
    select.selectedIndex = current[name] ?? 0;
  }
  update();
  return { root, update, parameters: () => read().options };
}
