/**
 * Draws an offscreen stage. It shares its code with the page's stage but has its own size and theme, so that figures
 * look the same on every device. `copyStage` converts the result to SVG.
 *
 * @module export/offscreen_stage
 */

import { attr, html, style, svg } from '../lib/dom.js';
import { createClients } from '../views/stage/clients.js';
import { createLayoutCache } from '../views/stage/layout.js';
import { createLinks } from '../views/stage/links.js';
import { createMessages } from '../views/stage/messages.js';
import { createNodes } from '../views/stage/nodes.js';
import { createSides, sideLayers } from '../views/stage/sides.js';
import { createWallStops } from '../views/stage/wall.js';

/** @typedef {import('../types.js').Model} Model */
/**
 * @typedef {{width: number, height: number, scale?: number, minFontSize?: number}} Size The stage size, px. `scale`
 *   multiplies font sizes and line widths (default 1); `minFontSize` is the minimum font size.
 */

/**
 * @typedef {object} Stage
 * @property {HTMLElement} root
 * @property {SVGSVGElement} dials The timer layer, behind the main SVG.
 * @property {SVGSVGElement} picture
 * @property {HTMLElement} air The message layer, in front of the main SVG.
 * @property {(model: Model, size: Size) => void} draw
 */

const noop = () => {};

/**
 * Creates a non-interactive stage.
 * @param {HTMLElement} root The container element.
 * @returns {Stage}
 */
export function createStaticStage(root) {
  const layer = (/** @type {string} */ name) => svg('g', { class: `layer-${name}` });
  const layers = {
    ...sideLayers(),
    clientLines: layer('client-lines'),
    links: layer('links'),
    nodes: layer('nodes'),
    marks: layer('marks'),
    clients: layer('clients'),
  };
  const hatch = svg(
    'pattern',
    { id: 'hatch', width: 7, height: 7, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)' },
    [svg('line', { x1: 0, y1: 0, x2: 0, y2: 7, class: 'hatch-line' })],
  );
  const picture = svg('svg', { class: 'stage-picture' }, [
    svg('defs', {}, [hatch]),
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
  const dials = svg('svg', { class: 'stage-dials' });
  const air = html('div', { class: 'stage-air' });
  root.append(dials, picture, air);

  const sides = createSides(layers);
  const links = createLinks(layers.links, layers.marks, noop);
  const nodes = createNodes(layers.nodes, dials, noop);
  const messages = createMessages(air, noop, noop);
  const clients = createClients(layers.clientLines, layers.clients, noop);
  const layouts = createLayoutCache();
  const stops = createWallStops();

  return {
    root,
    dials,
    picture,
    air,
    draw(model, { width, height, scale = 1, minFontSize }) {
      const layout = layouts(model, { width, height, scale, minFontSize });
      for (const each of [picture, dials]) attr(each, 'viewBox', `0 0 ${width} ${height}`);
      clients.update(model, layout);
      const { wall, boxes, wallAreas: standing } = sides(model, layout, clients.boxes());
      const written = [...layout.outlines, ...clients.boxes(), ...boxes];
      links.update(model, layout, written, wall);
      nodes.update(model, layout);
      messages.update(stops(model, wall), layout, [...written, ...standing, ...links.boxes()]);
    },
  };
}

/**
 * @param {'light'|'dark'} theme
 * @returns {Stage & {close: () => void}} A hidden stage that stays in the document until `close` is called.
 */
export function createOffscreenStage(theme) {
  const root = html('div', { class: 'stage studio', 'data-scheme': theme, 'aria-hidden': 'true', inert: true });
  document.body.append(root);
  const stage = createStaticStage(root);
  return {
    ...stage,
    draw(model, size) {
      style(root, 'width', `${size.width}px`);
      style(root, 'height', `${size.height}px`);
      stage.draw(model, size);
    },
    close: () => root.remove(),
  };
}
