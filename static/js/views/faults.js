/**
 * One-click faults for a sandbox: crash the leader, start dueling proposers, partition the network, drop or slow
 * messages, and heal everything.
 *
 * @module views/faults
 */

import { attr, hide, html, text } from '../lib/dom.js';
import { hasLeaders } from '../lib/protocol.js';
import { t } from '../lib/i18n.js';
import { leaderOf } from './parts/roles.js';

/** @typedef {import('../types.js').Model} Model */
/** @typedef {Record<string, any>} Command */

/** Message loss rate of the lossy network. */
const LOSS = 0.3;

/** Latency multiplier of the slow network. */
const SLOWDOWN = 5;

/**
 * @param {number} count The number of nodes.
 * @returns {Array<[here: number, there: number]>} The partition sizes to offer, with the leader's side first: half the
 *   nodes (rounded down), and the leader alone.
 */
export function splitSizes(count) {
  const half = Math.floor(count / 2);
  return half > 1
    ? [
        [half, count - half],
        [1, count - 1],
      ]
    : count > 1
      ? [[1, count - 1]]
      : [];
}

/**
 * @param {Model} model
 * @param {(link: import('../types.js').LinkView) => boolean} predicate
 * @returns {boolean} Whether every link has custom settings that satisfy the predicate.
 */
function everyLink({ view: { links }, nodes }, predicate) {
  return nodes.every((from) =>
    nodes.every((to) => from === to || (links[`${from}>${to}`] && predicate(links[`${from}>${to}`]))),
  );
}

/**
 * @param {Model} model
 * @returns {Command[]} The commands that heal all links and restart all crashed nodes.
 */
export function healCommands({ view, nodes }) {
  const links = Object.values(view.links);
  return [
    ...(links.some(({ cut }) => cut) ? [{ heal: true }] : []),
    ...(links.some(({ loss, duplicate, latency }) => loss || duplicate || latency)
      ? [{ network: { loss: 0, duplicate: 0, latency: 'usual' } }]
      : []),
    ...nodes.filter((id) => view.nodes[id]?.crashed).map((restart) => ({ restart })),
  ];
}

/**
 * @param {Model} model
 * @returns {Command|null} The command that starts a duel between two proposers; null if a value is already chosen or
 *   fewer than two nodes are running.
 */
export function duelCommand({ view, nodes }) {
  const running = nodes.filter((id) => !view.nodes[id]?.crashed && !view.nodes[id]?.paused);
  const chosen = nodes.some((id) => view.nodes[id]?.commitIndex > 0);
  return chosen || running.length < 2 ? null : { duel: running.slice(0, 2) };
}

/**
 * @param {Model} model
 * @param {[here: number, there: number]} sizes
 * @returns {Command} The command that partitions the cluster with the leader on the first side. If the compared run has
 *   a different leader, that node joins the first side too, so that both runs get the same partition.
 */
export function splitCommand(model, sizes) {
  const { nodes } = model;
  const [ours, theirs] = [model, model.parallelRun?.at(model)].map((run) => run && leaderOf(run));
  const leaders = [ours, theirs].flatMap((id) => id ?? []);
  const [size] = sizes;
  if (!theirs || theirs === ours || leaders.length > size) return { split: sizes };
  const contiguousGroups = nodes.map((_, from) => [...nodes, ...nodes].slice(from, from + size));
  const side =
    contiguousGroups.find((some) => leaders.every((id) => some.includes(id))) ??
    [...leaders, ...nodes.filter((id) => !leaders.includes(id))].slice(0, size);
  return { partition: [side, nodes.filter((id) => !side.includes(id))] };
}

/**
 * Chooses the node for the one-click crash button.
 *
 * When two protocols are compared, each run crashes its own leader. In other comparisons, the same node crashes in both
 * runs and the button names it.
 * @param {Model} model
 * @returns {{crash: string|null, named: boolean}|null} The node to crash, if any, and whether the button names it; null
 *   if neither protocol has leaders.
 */
export function crashTarget(model) {
  const otherRun = model.parallelRun?.at(model);
  const [here, there] = [model, otherRun ?? model].map(({ protocol }) => hasLeaders(protocol));
  if (!here && !there) return null;
  const crash = leaderOf(here || !otherRun ? model : otherRun);
  return { crash, named: Boolean(otherRun && crash) && !(here && there && otherRun?.protocol !== model.protocol) };
}

/**
 * Creates a sandbox's one-click fault buttons, such as crashing the leader or partitioning the network.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createFaultButtons(root, dispatch) {
  /** @type {Model|null} */
  let latest = null;

  /** @param {string} label @param {string} hint @param {(model: Model) => Command[]} commands */
  const button = (label, hint, commands) =>
    html('button', {
      class: 'soft',
      type: 'button',
      text: label,
      title: hint,
      onclick: () => {
        const toSend = latest ? commands(latest) : [];
        if (toSend.length === 1) dispatch({ type: 'command', command: toSend[0] });
        else if (toSend.length > 1) dispatch({ type: 'gesture', commands: toSend });
      },
    });
  const crash = button(t('trouble.crash'), t('trouble.crash.hint'), (model) => {
    const found = crashTarget(model);
    return found?.crash ? [{ crash: found.named ? found.crash : 'leader' }] : [];
  });
  const scopeLabel = html('span', { class: 'trouble-where', hidden: true });
  const duel = button(t('trouble.duel'), t('trouble.duel.hint'), (model) => [duelCommand(model) ?? []].flat());
  const sides = html('span', { class: 'trouble-sides' });
  const heal = button(t('trouble.heal'), t('trouble.heal.hint'), healCommands);
  const lossy = (/** @type {Model} */ model) => everyLink(model, ({ loss }) => loss > 0);
  const slow = (/** @type {Model} */ model) => everyLink(model, ({ latency }) => Boolean(latency));
  const lose = button(t('trouble.lose'), t('trouble.lose.hint', { share: LOSS * 100 }), (model) => [
    { network: { loss: lossy(model) ? 0 : LOSS } },
  ]);
  const slower = button(t('trouble.slow'), t('trouble.slow.hint', { times: SLOWDOWN }), (model) => [
    {
      network: {
        latency: slow(model) ? 'usual' : model.session.timing.latency.map((each) => (each / 1000) * SLOWDOWN),
      },
    },
  ]);
  root.append(
    html('div', { class: 'trouble-row', role: 'toolbar', 'aria-label': t('trouble.title') }, [
      scopeLabel,
      crash,
      duel,
      sides,
      heal,
      lose,
      slower,
    ]),
  );

  let count = 0;
  /** @param {number} nodes */
  function drawSides(nodes) {
    if (nodes === count) return;
    count = nodes;
    sides.replaceChildren(
      ...splitSizes(nodes).map(([here, there]) =>
        button(t('trouble.split', { here, there }), t('trouble.split.hint', { here, there }), (model) => [
          splitCommand(model, [here, there]),
        ]),
      ),
    );
  }

  // On phones, the buttons move from the stage to the bottom sheet.
  const narrow = matchMedia('(width <= 760px), (height <= 500px)');
  const home = root.parentElement;
  const relocate = () => (narrow.matches ? (document.getElementById('lesson') ?? home) : home)?.append(root);
  narrow.addEventListener('change', relocate);
  relocate();

  /** @param {Model} model */
  function drawCrash(model) {
    const found = crashTarget(model);
    hide(crash, !found);
    if (!found) return;
    const { crash: node, named } = found;
    attr(crash, 'disabled', node === null);
    text(crash, node && named ? t('trouble.crash.node', { node }) : t('trouble.crash'));
    attr(crash, 'title', node && named ? t('trouble.crash.node.hint', { node }) : t('trouble.crash.hint'));
  }

  /** @type {Model|null} */
  let lastModel = null;
  return {
    update(model) {
      latest = model;
      const shown = model.session.kind === 'sandbox' && model.nodes.length > 0 && model.may('split');
      hide(root, !shown);
      if (!shown) return;
      if (lastModel?.compare !== model.compare || lastModel?.parallelRun !== model.parallelRun) {
        hide(scopeLabel, !model.compare);
        text(scopeLabel, t(model.parallelRun ? 'trouble.both' : 'trouble.left'));
      }
      if (model.parallelRun || lastModel?.view.nodes !== model.view.nodes || lastModel.parallelRun) drawCrash(model);
      const same = lastModel?.view.nodes === model.view.nodes && lastModel.view.links === model.view.links;
      lastModel = model;
      if (same) return;
      drawSides(model.nodes.length);
      hide(duel, hasLeaders(model.protocol));
      attr(duel, 'disabled', duelCommand(model) === null);
      attr(heal, 'disabled', healCommands(model).length === 0);
      attr(lose, 'aria-pressed', lossy(model) ? 'true' : 'false');
      attr(slower, 'aria-pressed', slow(model) ? 'true' : 'false');
    },
  };
}
