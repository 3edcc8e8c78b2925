/** Works out what a drag on the stage would do to the network, and shows that while the drag lasts. */

import { crossedLinks, planCut } from '../../stage/geometry/cut_line.js';
import {
  DROP,
  dropTarget,
  linksBetween,
  partitionCommand,
  regroup,
  sweptNodes,
} from '../../stage/geometry/node_drop.js';
import { pairsOf } from '../../stage/geometry/routes.js';
import { connectedGroups } from '../../queries/cluster/sides.js';
import { attr, html, svg, text, toggle } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { createSides, sideLayers } from '../../stage/sides.js';
import { offers } from '../../queries/screen/offers.js';
import { isCut, isCutBothWays } from '../../queries/cluster/links.js';

/** @import { Model } from '../../types.js' */
/** @import { Point } from '../../stage/geometry/message_path.js' */
/** @import { Arm } from '../../stage/geometry/wall.js' */
/** @import { Layout } from '../../stage/layout.js' */
/** @import { Plan } from '../../stage/geometry/cut_line.js' */
/** @import { Drag } from './gestures.js' */

/** @type {Plan} */
const EMPTY_PLAN = { kind: 'none', pairs: [], commands: [] };

/** Returns the link states after a drawn line takes effect. @param {Plan} plan @param {Model} model */
function linksAfter({ kind, pairs }, { view }) {
  const changed = pairs.flatMap(([a, b]) => [`${a}>${b}`, `${b}>${a}`]);
  return /** @type {Model['view']['links']} */ ({
    ...view.links,
    ...Object.fromEntries(changed.map((id) => [id, { cut: kind === 'cut' }])),
  });
}

/**
 * Turns a drawn line into a single command if it leaves a clean partition, because a challenge counts each command.
 * @param {Plan} plan
 * @param {Model} model
 * @returns {Plan} An empty plan if the challenge does not allow the line.
 */
export function asFewestMoves(plan, model) {
  const links = linksAfter(plan, model);
  const groups = connectedGroups(model.nodes, links);
  const single = partitionCommand(groups, links) === null ? partitionCommand(groups, model.view.links) : null;
  const commands = [single ? [single] : [], plan.commands].find(
    (each) => each.length > 0 && each.flatMap(Object.keys).every(model.may),
  );
  return commands ? { ...plan, commands } : EMPTY_PLAN;
}

/**
 * Creates the preview of a drag.
 * @param {SVGSVGElement} svgRoot
 * @param {SVGGElement} links The layer of the links, each with `data-link`.
 * @param {HTMLElement} root The stage element.
 */
export function createDragPreview(svgRoot, links, root) {
  const layers = sideLayers();
  for (const each of Object.values(layers)) each.classList.add('preview');
  const middle = svg('circle', { class: 'drop-middle' });
  const line = svg('line', { class: 'cut-stroke' });
  const pull = svg('path', { class: 'wall-pull' });
  const ghost = svg('g', { class: 'node-ghost' }, [
    svg('rect', { x: -48, y: -20, width: 96, height: 40, rx: 10 }),
    svg('text', { 'text-anchor': 'middle', dy: '.35em' }),
  ]);
  const hint = html('p', { class: 'stage-says', hidden: true });
  links.after(layers.walls);
  svgRoot.append(layers.names, layers.wallLabels, middle, pull, line, ghost);
  root.append(hint);
  const preview = createSides(layers);

  /** What the drag would do if it ended now. */
  let latestPlan = EMPTY_PLAN;

  /** @param {string} message @param {'cut'|'heal'|'none'} kind */
  function showHint(message, kind) {
    text(hint, message && t('gesture.cancel', { says: message }));
    attr(hint, 'data-kind', kind);
    hint.hidden = !message;
    attr(root, 'data-says', Boolean(message));
  }

  /** @param {Plan['kind']} kind @param {Plan['pairs']} pairs */
  function highlightLinks(kind, pairs) {
    const lit = new Set(pairs.map((pair) => pair.join('>')));
    for (const each of links.children) {
      const on = lit.has(each.getAttribute('data-link') ?? '');
      toggle(each, 'will-cut', on && kind === 'cut');
      toggle(each, 'will-heal', on && kind === 'heal');
    }
  }

  /** Cache key of the links in the current preview. */
  let previewKey = '';

  /**
   * Previews the partition that the given link states would produce.
   * @param {Model} model
   * @param {Layout} layout
   * @param {Record<string, any>} shown The link states.
   */
  function previewSides(model, layout, shown) {
    const key = Object.keys(shown)
      .filter((id) => shown[id]?.cut)
      .join();
    if (key !== previewKey) preview({ ...model, situation: null, view: { ...model.view, links: shown } }, layout);
    previewKey = key;
  }

  /**
   * @param {Point} from
   * @param {Point} to
   * @param {Model} model
   * @param {Layout} layout
   */
  function dragCutLine(from, to, model, layout) {
    for (const [name, value] of Object.entries({ x1: from.x, y1: from.y, x2: to.x, y2: to.y })) attr(line, name, value);
    const drawn = planCut(crossedLinks(from, to, layout), model.view.links);
    const now = offers(model, 'moves') ? asFewestMoves(drawn, model) : drawn;
    attr(line, 'data-kind', now.kind);
    previewSides(model, layout, linksAfter(now, model));
    highlightLinks(now.kind, now.pairs);
    showHint(
      t(now.kind === drawn.kind ? `gesture.${now.kind}` : 'gesture.across', { count: now.pairs.length }),
      now.kind,
    );
    return now;
  }

  /**
   * Previews a partition command and returns its plan.
   * @param {Record<string, any>|null} command The command; null if nothing changes.
   * @param {string[][]} result The resulting groups.
   * @param {Model} model
   * @param {Layout} layout
   * @returns {Plan}
   */
  function plan(command, result, model, layout) {
    const { links: now } = model.view;
    const shown = command ? linksBetween(result) : now;
    previewSides(model, layout, shown);
    const changedPairs = (/** @type {boolean} */ cut) =>
      pairsOf(layout.ids).filter(([a, b]) => isCutBothWays(now, a, b) !== cut && isCut(shown, a, b) === cut);
    const cuts = command ? changedPairs(true) : [];
    const kind = cuts.length > 0 ? 'cut' : command ? 'heal' : 'none';
    highlightLinks(kind, kind === 'heal' ? changedPairs(false) : cuts);
    return { kind, pairs: cuts, commands: command ? [command] : [] };
  }

  /**
   * @param {Arm} arm The part of the wall that is dragged.
   * @param {Point} from
   * @param {Point} to
   * @param {Model} model
   * @param {Layout} layout
   * @returns {Plan}
   */
  function dragWall({ points, between }, from, to, model, layout) {
    const { moved, side } = sweptNodes(from, to, between, layout.boxes);
    let result = connectedGroups(layout.ids, model.view.links);
    for (const id of moved) result = regroup(id, result, { kind: 'join', ids: side });
    const now = plan(moved.length > 0 ? partitionCommand(result, model.view.links) : null, result, model, layout);
    const [a, b] = [points[0], points[points.length - 1]];
    toggle(pull, 'on', moved.length === 0);
    attr(pull, 'd', `M${a.x} ${a.y}Q${2 * to.x - (a.x + b.x) / 2} ${2 * to.y - (a.y + b.y) / 2} ${b.x} ${b.y}`);
    const [nodes, others] = [moved, side].map((ids) => ids.join(t('comma.list')));
    if (moved.length === 0) showHint(t('gesture.wall.none'), 'none');
    else if (result.length === 1) showHint(t('gesture.all'), now.kind);
    else showHint(t('gesture.wall', { count: moved.length, nodes, others }), now.kind);
    return now;
  }

  /**
   * @param {string} id
   * @param {Point} to
   * @param {Model} model
   * @param {Layout} layout
   * @returns {Plan}
   */
  function dragNode(id, to, model, layout) {
    const groups = connectedGroups(layout.ids, model.view.links);
    const { center, scale } = layout;
    const inside = to.x >= 0 && to.y >= 0 && to.x <= layout.width && to.y <= layout.height;
    const goal = inside ? dropTarget(to, id, groups, layout) : { kind: /** @type {const} */ ('stay') };
    const result = regroup(id, groups, goal);
    const command = goal.kind === 'stay' ? null : partitionCommand(result, model.view.links);
    const now = plan(command, result, model, layout);
    attr(ghost, 'transform', `translate(${to.x} ${to.y}) scale(${scale})`);
    attr(middle, 'r', DROP.radius * scale);
    text(/** @type {Element} */ (ghost.lastElementChild), id);
    attr(middle, 'cx', center.x);
    attr(middle, 'cy', center.y);
    toggle(middle, 'on', groups.length > 1);
    toggle(middle, 'aimed', goal.kind === 'all');
    const { kind } = now;
    if (!command) showHint(t('gesture.stay', { node: id }), 'none');
    else if (result.length === 1) showHint(t('gesture.all'), kind);
    else if (goal.kind === 'join')
      showHint(t('gesture.join', { node: id, nodes: goal.ids.join(t('comma.list')) }), kind);
    else showHint(t('gesture.own', { node: id }), kind);
    return now;
  }

  return {
    /** Starts showing a drag. @param {Drag} drag */
    start({ node, arm }) {
      toggle(svgRoot, node ? 'carrying' : arm ? 'pulling' : 'cutting', true);
      toggle(svgRoot, 'foreseeing', true);
      previewKey = '-';
    },
    /** Shows the drag with the pointer at `to`. @param {Drag} drag @param {Point} to @param {Model} model @param {Layout} layout */
    move({ node, arm, from }, to, model, layout) {
      if (node) latestPlan = dragNode(node, to, model, layout);
      else if (arm) latestPlan = dragWall(arm, from, to, model, layout);
      else latestPlan = dragCutLine(from, to, model, layout);
    },
    /** Removes the preview, and returns the commands that apply the previewed change. */
    end() {
      const { commands } = latestPlan;
      latestPlan = EMPTY_PLAN;
      highlightLinks('none', []);
      showHint('', 'none');
      for (const name of ['cutting', 'carrying', 'pulling', 'foreseeing']) toggle(svgRoot, name, false);
      return commands;
    },
  };
}
