/**
 * Manages the node elements on the stage, keyboard navigation between them, and the election timer arc around each.
 *
 * @module views/stage/nodes
 */

import { timerFractionLeft } from '../../geometry/message_path.js';
import { attr, text, toggle } from '../../lib/dom.js';
import { ageText } from '../parts/heard_text.js';
import { isStaleLeader, leaderOf } from '../parts/roles.js';
import { createNode, placeNode, updateNode } from './node_drawing.js';

/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').NodeView} NodeView */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('./node_drawing.js').Parts} Parts */

/** Frames between timer updates during playback, which still looks smooth. */
const DIAL_FRAMES = 3;

/**
 * @param {Event} event
 * @returns {boolean} Whether the click was on a value next to a node, which opens a "why?" explanation.
 */
function isWhyClick({ target }) {
  return target instanceof Element && target.matches('[data-tool="select"] .ask');
}

/**
 * Creates the view that draws the nodes and their election timers.
 * @param {SVGGElement} layer
 * @param {SVGElement} dials A separate layer for the timers, behind the main SVG, so that running timers repaint only
 *   this layer.
 * @param {(id: string) => void} onSelect Called when a node is clicked or activated with the keyboard.
 * @returns {{update: (model: Model, layout: Layout) => void, pulse: (id: string, kind: string) => void}}
 */
export function createNodes(layer, dials, onSelect) {
  /** @type {Map<string, Parts>} */
  const nodes = new Map();
  /** @type {Layout|null} */
  let lastLayout = null;
  /** @type {Record<string, NodeView>} */
  let lastNodes = {};
  /** @type {string|null} */
  let selected = null;
  let time = -1;
  let skipped = 0;
  /** Cache key of the leaders and voting members in the previous frame. */
  let lastMembershipKey = '';

  /** @param {Model} model */
  function membershipKey(model) {
    const leader = leaderOf(model);
    const node = leader === null ? null : model.view.nodes[leader];
    const replaced = model.nodes.filter((id) => isStaleLeader(model, id));
    return `${leader} ${replaced} ${node?.members} ${node?.oldMembers} ${node?.learners}`;
  }

  /** Adds and removes node elements. Remaining nodes keep their elements and focus. @param {string[]} ids */
  function build(ids) {
    for (const [id, parts] of nodes) {
      if (ids.includes(id)) continue;
      nodes.delete(id);
      parts.group.remove();
      parts.dial.remove();
    }
    for (const id of ids) {
      if (nodes.has(id)) continue;
      const parts = createNode(id);
      parts.group.addEventListener('click', (event) => {
        if (isWhyClick(event)) return;
        event.preventDefault();
        onSelect(id);
      });
      parts.group.addEventListener('keydown', (event) => onKey(event, id));
      nodes.set(id, parts);
      layer.append(parts.group);
      dials.append(parts.dial);
    }
    const hasTabStop = [...nodes.values()].some(({ group }) => group.getAttribute('tabindex') === '0');
    const first = nodes.get(ids[0]);
    if (first && !hasTabStop) attr(first.group, 'tabindex', 0);
  }

  /** @param {KeyboardEvent} event @param {string} id */
  function onKey(event, id) {
    const ids = [...nodes.keys()];
    const turn = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (event.key === 'Enter' || event.key === ' ') onSelect(id);
    else if (turn) {
      const next = nodes.get(ids[(ids.indexOf(id) + turn + ids.length) % ids.length]);
      for (const parts of nodes.values()) attr(parts.group, 'tabindex', parts === next ? 0 : -1);
      next?.group.focus();
    } else return;
    event.preventDefault();
    event.stopPropagation();
  }

  /**
   * @param {Parts} parts
   * @param {NodeView} node
   * @param {number} now
   */
  function drawTimer(parts, node, now) {
    const timer = node.timers?.election;
    const running = Boolean(timer) && !node.crashed && node.state !== 'leader';
    toggle(parts.group, 'timed', running);
    toggle(parts.dial, 'timed', running);
    if (!running) return;
    const isManual = timer.due === null;
    toggle(parts.group, 'by-hand', isManual);
    toggle(parts.dial, 'by-hand', isManual);
    const left = isManual ? 100 : Math.round(timerFractionLeft(timer, now) * 400) / 4;
    attr(parts.arc, 'stroke-dasharray', left >= 100 ? null : `${left} 100`);
    toggle(parts.dial, 'nearly', !isManual && left < 22);
  }

  /** The items that the current lesson step highlights. @type {string[]} */
  let lastMarked = [];
  return {
    update(model, layout) {
      const moved = layout !== lastLayout;
      if (moved) {
        if (!lastLayout || lastLayout.ids !== layout.ids) build(layout.ids);
        for (const [id, parts] of nodes) placeNode(parts, id, layout, model.protocol);
        lastLayout = layout;
      }
      const currentKey = model.view.nodes === lastNodes ? lastMembershipKey : membershipKey(model);
      const membershipChanged = currentKey !== lastMembershipKey;
      lastMembershipKey = currentKey;
      const now = model.time;
      skipped = now === time ? 0 : skipped + 1;
      const turn = now !== time && (!model.playing || skipped % DIAL_FRAMES === 0);
      for (const [id, parts] of nodes) {
        const node = model.view.nodes[id];
        if (!node) continue;
        const changed = moved || membershipChanged || node !== lastNodes[id];
        if (changed) updateNode(parts, model, id, layout);
        if (changed || turn) drawTimer(parts, node, now);
        if (turn && node.heard) text(parts.vote, ageText(node, now));
      }
      lastNodes = model.view.nodes;
      if (turn) time = now;
      if (model.screen.marked !== lastMarked || moved) {
        lastMarked = model.screen.marked;
        for (const [id, parts] of nodes)
          toggle(
            parts.group,
            'spoken',
            lastMarked.some((each) => each.split(' ')[0] === id),
          );
      }
      const selectedId = model.selection?.kind === 'node' ? model.selection.id : null;
      if (selectedId !== selected || moved) {
        selected = selectedId;
        for (const [id, parts] of nodes) toggle(parts.group, 'selected', id === selectedId);
      }
    },
    pulse(id, kind) {
      const halo = nodes.get(id)?.halo;
      if (!halo) return;
      attr(halo, 'data-pulse', kind);
      halo.animate(
        [
          { opacity: 0.9, transform: 'scale(.92)' },
          { opacity: 0, transform: 'scale(1.42)' },
        ],
        { duration: 900, easing: 'cubic-bezier(.2,.7,.2,1)' },
      );
    },
  };
}
