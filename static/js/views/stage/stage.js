/**
 * The stage: the main view of the cluster. It combines nodes, links, messages, clients and partitions, turns clicks
 * into selections and commands, and adapts the layout to the available space.
 *
 * @module views/stage/stage
 */

import { overlap } from '../../geometry/labels.js';
import { attr, html, style, svg, text, toggle } from '../../lib/dom.js';
import { createWhenIdle } from '../../lib/idle.js';
import { t } from '../../lib/i18n.js';
import { prefersReducedMotion, stageSize } from '../parts/when_visible.js';
import { createClients } from './clients.js';
import { createGestures } from './gestures.js';
import { createStageKeyboard } from './keyboard.js';
import { createLayoutCache } from './layout.js';
import { createLinks } from './links.js';
import { createMessageCanvas } from './message_canvas.js';
import { createMessages } from './messages.js';
import { describeNode } from './node_description.js';
import { createNodes } from './nodes.js';
import { createSides, sideLayers } from './sides.js';
import { createWallStops } from './wall.js';

/** @typedef {import('../../types.js').Dispatch} Dispatch */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').Selection} Selection */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('./menu.js').Anchor} Anchor */

/** Returns the SVG definition of the hatch pattern for nodes that are down. */
function definitions() {
  return svg('defs', {}, [
    svg(
      'pattern',
      { id: 'hatch', width: 7, height: 7, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)' },
      [svg('line', { x1: 0, y1: 0, x2: 0, y2: 7, class: 'hatch-line' })],
    ),
  ]);
}

/**
 * Creates the stage, the interactive view of the cluster's nodes, links, messages and clients.
 * @param {HTMLElement} root
 * @param {Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createStage(root, dispatch) {
  const layer = (/** @type {string} */ name) => svg('g', { class: `layer-${name}` });
  const layers = {
    ...sideLayers(),
    clientLines: layer('client-lines'),
    links: layer('links'),
    nodes: layer('nodes'),
    marks: layer('marks'),
    clients: layer('clients'),
  };
  const svgRoot = svg('svg', { class: 'stage-picture', role: 'group', 'aria-label': t('stage.name') }, [
    definitions(),
    layers.areas,
    layers.clientLines,
    layers.links,
    layers.walls,
    layers.marks,
    layers.names,
    layers.wallLabels,
    layers.nodes,
    layers.clients,
  ]);
  const dials = svg('svg', { class: 'stage-dials', 'aria-hidden': 'true' });
  const messageLayer = html('div', { class: 'stage-air' });
  const hint = html('p', { class: 'stage-hint' });
  const description = html('p', { class: 'visually-hidden', id: 'stage-words' });
  attr(svgRoot, 'aria-describedby', 'stage-words');
  const healButton = html(
    'button',
    {
      type: 'button',
      class: 'wall-mend',
      'aria-label': t('wall.mend.all'),
      hidden: true,
      onclick: () => dispatch({ type: 'gesture', commands: [{ heal: true }] }),
    },
    [html('span', { text: t('wall.mend') })],
  );
  root.append(dials, svgRoot, messageLayer, healButton, hint, description);

  /** @type {Model|null} */
  let latest = null;
  /** @type {Layout|null} */
  let layout = null;
  let size = { width: 0, height: 0, scale: 1, minFontSize: 0 };

  const pickNode = (/** @type {string} */ id) => {
    if (!latest) return;
    const node = latest.view.nodes[id];
    if (latest.tool === 'crash') {
      dispatch({ type: 'command', command: node?.crashed ? { restart: id } : { crash: id } });
    } else if (latest.tool === 'isolate') {
      dispatch({ type: 'command', command: isIsolated(latest, id) ? { heal: id } : { isolate: id } });
    } else {
      select({ kind: 'node', id });
    }
  };
  const pickLink = (/** @type {string} */ id) => {
    if (!latest) return;
    const [a, b] = id.split('>');
    const cut = latest.view.links[id]?.cut || latest.view.links[`${b}>${a}`]?.cut;
    if (latest.tool === 'cut') dispatch({ type: 'command', command: cut ? { heal: [a, b] } : { cut: [a, b] } });
    else select({ kind: 'link', id });
  };
  /** @param {Selection} selection */
  function select(selection) {
    const same = latest?.selection?.kind === selection.kind && latest.selection.id === selection.id;
    dispatch({ type: 'select', selection: same ? null : selection });
  }

  const sides = createSides(layers);
  const links = createLinks(layers.links, layers.marks, pickLink);
  const nodes = createNodes(layers.nodes, dials, pickNode);
  const messages = createMessages(
    messageLayer,
    (id) => select({ kind: 'message', id }),
    (message) => dispatch({ type: 'point', message }),
    createMessageCanvas(messageLayer),
  );
  const clients = createClients(layers.clientLines, layers.clients, (id) => select({ kind: 'client', id }));
  const keyboard = createStageKeyboard(root, svgRoot, layers.clients, messageLayer, (selection) =>
    dispatch({ type: 'select', selection }),
  );
  const menu = createWhenIdle(
    async () => (await import('./menu.js')).createMenu(root, dispatch),
    (/** @type {Model} */ _model, /** @type {Layout} */ _layout, /** @type {Anchor|null} */ at) => at !== null,
  );
  /** @type {import('./sides.js').Partition} */
  let partition = { sides: [], wall: null, button: null, boxes: [], wallAreas: [] };
  createGestures(svgRoot, layers.links, root, dispatch, () => latest && layout && { model: latest, layout, partition });
  layers.walls.addEventListener('click', () => {
    if (latest?.tool === 'cut') healButton.click();
    else healButton.focus();
  });
  svgRoot.addEventListener('click', (event) => {
    if (event.target === svgRoot && latest?.selection) dispatch({ type: 'select', selection: null });
  });

  new ResizeObserver(([entry]) => {
    const { width, height } = entry.contentRect;
    size = stageSize(root, width, height);
    if (latest) draw(latest);
  }).observe(root);

  /** @param {Model} model */
  function anchor(model) {
    const { selection } = model;
    if (!selection || !layout) return null;
    const { positions } = layout.ring;
    if (selection.kind === 'node' && positions[selection.id]) {
      return { ...positions[selection.id], clear: layout.radius + 18 };
    }
    if (selection.kind === 'message') {
      const at = messages.at(selection.id);
      return at && { ...at, clear: 20 };
    }
    if (selection.kind === 'client') {
      const at = clients.at(selection.id);
      return at && { x: at.x, y: at.y, clear: 52 * layout.scale };
    }
    if (selection.kind !== 'link') return null;
    const [a, b] = selection.id.split('>').map((each) => positions[each]);
    return a && b ? { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2, clear: 22 } : null;
  }

  /**
   * Animates a ripple around each node whose role or commitIndex changed.
   * @param {Model} current
   * @param {Model|null} previous
   */
  function animateChanges(current, previous) {
    if (
      !previous ||
      current.branch !== previous.branch ||
      current.seq <= previous.seq ||
      current.seq - previous.seq > 400 ||
      prefersReducedMotion()
    ) {
      return;
    }
    for (const id of current.nodes) {
      const node = current.view.nodes[id];
      const before = previous.view.nodes[id];
      if (!node || !before || node === before) continue;
      if (node.state !== before.state && node.state !== 'follower') nodes.pulse(id, node.state);
      else if (node.commitIndex > before.commitIndex) nodes.pulse(id, 'commit');
    }
  }

  /** @param {import('../../geometry/labels.js').Box|null} box */
  function placeHealButton(box) {
    healButton.hidden = !box;
    if (!box) return;
    const { x, y, width, height } = box;
    style(healButton, 'left', `${(x + width / 2).toFixed(1)}px`);
    style(healButton, 'top', `${(y + height / 2).toFixed(1)}px`);
    style(healButton, '--wide', `${width.toFixed(1)}px`);
    style(healButton, '--high', `${height.toFixed(1)}px`);
  }

  /** @type {Model|null} */
  let lastModel = null;
  const layouts = createLayoutCache();
  const stops = createWallStops();
  /** The hint's bounding box, if it is displayed. @type {import('../../geometry/labels.js').Box[]} */
  let hintBoxes = [];
  /** @param {Model} model */
  function draw(model) {
    if (size.width < 40 || size.height < 40) return;
    const previous = layout;
    layout = layouts(model, size);
    if (layout !== previous) {
      for (const each of [svgRoot, dials]) attr(each, 'viewBox', `0 0 ${layout.width} ${layout.height}`);
    }
    clients.update(model, layout);
    partition = sides(model, layout, clients.boxes(), model.may('heal'));
    const { wall, boxes } = partition;
    placeHealButton(partition.button);
    const toolChanged = lastModel?.tool !== model.tool || lastModel.role !== model.role;
    text(hint, t(`stage.hint.${model.role === 'viewer' ? 'watch' : model.tool}`));
    if (toolChanged || layout !== previous) {
      hintBoxes =
        hint.offsetWidth > 0
          ? [{ x: hint.offsetLeft - 4, y: hint.offsetTop, width: hint.offsetWidth + 8, height: hint.offsetHeight }]
          : [];
    }
    const obstacles = [...layout.outlines, ...clients.boxes(), ...boxes];
    const hintFits =
      hintBoxes.length > 0 && ![...obstacles, ...partition.wallAreas].some((each) => overlap(each, hintBoxes[0]));
    toggle(hint, 'folded', !hintFits);
    const reserved = hintFits ? [...obstacles, ...hintBoxes] : obstacles;
    links.update(model, layout, reserved, wall);
    const all = [...reserved, ...partition.wallAreas, ...links.boxes()];
    nodes.update(model, layout);
    messages.update(stops(model, wall), layout, all);
    keyboard.update(model, layout);
    if (
      model.selection !== lastModel?.selection ||
      model.view !== lastModel?.view ||
      model.flights !== lastModel?.flights
    ) {
      menu.update(model, layout, anchor(model));
    }
    attr(svgRoot, 'data-tool', model.tool);
    if (model.view.nodes !== lastModel?.view.nodes && !(model.playing && model.live)) {
      text(
        description,
        model.nodes
          .map((id) => (model.view.nodes[id] ? t('node.sentence', { says: describeNode(id, model) }) : ''))
          .join(' '),
      );
    }
    animateChanges(model, lastModel);
    lastModel = model;
  }

  return {
    update(model) {
      latest = model;
      draw(model);
    },
  };
}

/**
 * @param {Model} model
 * @param {string} id
 * @returns {boolean} Whether all links of a node are cut in both directions.
 */
function isIsolated(model, id) {
  const others = model.nodes.filter((each) => each !== id);
  return others.every((each) => model.view.links[`${id}>${each}`]?.cut && model.view.links[`${each}>${id}`]?.cut);
}
