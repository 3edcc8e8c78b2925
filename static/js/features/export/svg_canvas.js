/** A canvas context that records SVG. It lets the same code draw the space-time diagram on screen and in figures. */

import { decimals, svgColor, svgElement } from './svg_markup.js';

/** @import { Part } from './svg_markup.js' */

/** The initial drawing state. `save` and `restore` cover these fields. */
const INITIAL_STATE = Object.freeze({
  fillStyle: '#000',
  strokeStyle: '#000',
  lineWidth: 1,
  globalAlpha: 1,
  lineCap: 'butt',
  lineJoin: 'miter',
});

/** A full turn, in radians. An SVG arc cannot end where it starts, so a full circle is drawn as two arcs. */
const FULL_TURN = Math.PI * 2;

/**
 * Creates a canvas-like drawing context that records its drawing calls as SVG elements.
 * @returns {{context: CanvasRenderingContext2D, parts: () => Part[]}} `context` implements the canvas methods that
 *   diagrams use; `setTransform` and `clearRect` are no-ops. `parts` returns the recorded elements.
 */
export function createSvgCanvas() {
  /** @type {Part[]} */
  const parts = [];
  let path = '';
  /** @type {number[]} */
  let dashes = [];
  let state = { ...INITIAL_STATE };
  /** @type {Array<{state: typeof state, dashes: number[]}>} */
  const stateStack = [];

  /** @param {'fill'|'stroke'} kind @param {string} d */
  function emitPath(kind, d) {
    if (d === '') return;
    const ink = svgColor(String(kind === 'fill' ? state.fillStyle : state.strokeStyle));
    const opacity = Math.round(ink.opacity * state.globalAlpha * 1000) / 1000;
    if (ink.paint === 'none' || opacity === 0) return;
    parts.push(
      svgElement(
        'path',
        kind === 'fill'
          ? { d, fill: ink.paint, 'fill-opacity': opacity < 1 ? opacity : null }
          : {
              d,
              fill: 'none',
              stroke: ink.paint,
              'stroke-width': state.lineWidth,
              'stroke-opacity': opacity < 1 ? opacity : null,
              'stroke-dasharray': dashes.length > 0 ? dashes.map(decimals).join(' ') : null,
              'stroke-linecap': state.lineCap === 'butt' ? null : state.lineCap,
              'stroke-linejoin': state.lineJoin === 'miter' ? null : state.lineJoin,
            },
      ),
    );
  }

  /**
   * @param {number} x
   * @param {number} y
   * @param {number} w
   * @param {number} h
   */
  const box = (x, y, w, h) => `M${decimals(x)} ${decimals(y)}H${decimals(x + w)}V${decimals(y + h)}H${decimals(x)}Z`;

  const context = {
    get fillStyle() {
      return state.fillStyle;
    },
    set fillStyle(value) {
      state.fillStyle = value;
    },
    get strokeStyle() {
      return state.strokeStyle;
    },
    set strokeStyle(value) {
      state.strokeStyle = value;
    },
    get lineWidth() {
      return state.lineWidth;
    },
    set lineWidth(value) {
      state.lineWidth = value;
    },
    get globalAlpha() {
      return state.globalAlpha;
    },
    set globalAlpha(value) {
      state.globalAlpha = value;
    },
    get lineCap() {
      return state.lineCap;
    },
    set lineCap(value) {
      state.lineCap = value;
    },
    get lineJoin() {
      return state.lineJoin;
    },
    set lineJoin(value) {
      state.lineJoin = value;
    },
    save() {
      stateStack.push({ state: { ...state }, dashes });
    },
    restore() {
      const last = stateStack.pop();
      if (last) ({ state, dashes } = last);
    },
    setTransform() {},
    clearRect() {},
    /** @param {number[]} list */
    setLineDash(list) {
      dashes = [...list];
    },
    beginPath() {
      path = '';
    },
    closePath() {
      path += 'Z';
    },
    /** @param {number} x @param {number} y */
    moveTo(x, y) {
      path += `M${decimals(x)} ${decimals(y)}`;
    },
    /** @param {number} x @param {number} y */
    lineTo(x, y) {
      path += `${path === '' ? 'M' : 'L'}${decimals(x)} ${decimals(y)}`;
    },
    /**
     * @param {number} cx
     * @param {number} cy
     * @param {number} x
     * @param {number} y
     */
    quadraticCurveTo(cx, cy, x, y) {
      path += `Q${[cx, cy, x, y].map(decimals).join(' ')}`;
    },
    /**
     * @param {number} ax
     * @param {number} ay
     * @param {number} bx
     * @param {number} by
     * @param {number} x
     * @param {number} y
     */
    bezierCurveTo(ax, ay, bx, by, x, y) {
      path += `C${[ax, ay, bx, by, x, y].map(decimals).join(' ')}`;
    },
    /**
     * @param {number} x
     * @param {number} y
     * @param {number} w
     * @param {number} h
     */
    rect(x, y, w, h) {
      path += box(x, y, w, h);
    },
    /**
     * @param {number} x
     * @param {number} y
     * @param {number} r
     * @param {number} from
     * @param {number} to
     */
    arc(x, y, r, from, to) {
      const at = (/** @type {number} */ angle) =>
        `${decimals(x + r * Math.cos(angle))} ${decimals(y + r * Math.sin(angle))}`;
      const turn = Math.max(-FULL_TURN, Math.min(FULL_TURN, to - from));
      const sweep = turn >= 0 ? 1 : 0;
      path += `${path === '' || /Z$/.test(path) ? 'M' : 'L'}${at(from)}`;
      for (const share of Math.abs(turn) > Math.PI ? [0.5, 1] : [1]) {
        path += `A${decimals(r)} ${decimals(r)} 0 0 ${sweep} ${at(from + turn * share)}`;
      }
    },
    fill() {
      emitPath('fill', path);
    },
    stroke() {
      emitPath('stroke', path);
    },
    /**
     * @param {number} x
     * @param {number} y
     * @param {number} w
     * @param {number} h
     */
    fillRect(x, y, w, h) {
      emitPath('fill', box(x, y, w, h));
    },
    /**
     * @param {number} x
     * @param {number} y
     * @param {number} w
     * @param {number} h
     */
    strokeRect(x, y, w, h) {
      emitPath('stroke', box(x, y, w, h));
    },
  };
  return { context: /** @type {CanvasRenderingContext2D} */ (/** @type {unknown} */ (context)), parts: () => parts };
}
