/**
 * Pan and zoom gestures for a timeline. Dragging and the wheel pan, pinching and Ctrl+wheel zoom, and a press without
 * movement is a click.
 */

import { toP } from './time_scale.js';

/** @import { TimeWindow } from '../../../types.js' */
/** @typedef {{x: number, y: number}} Point */

/** Pointer movement below which a press counts as a click, px. */
const DRAG_THRESHOLD = 5;

/** Wheel zoom rate: each px of scrolling zooms by e to this power. */
const WHEEL_ZOOM_RATE = 0.0022;

/** Pixels per wheel line, for browsers that report deltas in lines. */
const WHEEL_LINE_HEIGHT = 16;

/**
 * @typedef {object} Hooks
 * @property {() => TimeWindow|null} timeWindow Returns the visible time window.
 * @property {() => boolean} partial Returns whether the timeline is longer than the visible window and can be panned.
 * @property {(timeWindow: TimeWindow) => void} show
 * @property {(factor: number, p: number) => void} zoom
 * @property {(at: Point) => void} click
 * @property {(at: Point|null) => void} hover Called with null when the pointer leaves or starts dragging.
 */

/**
 * Installs pointer and wheel listeners for panning, zooming and clicking on a timeline.
 * @param {HTMLElement} surface
 * @param {Hooks} hooks
 */
export function listenToDragAndZoom(surface, hooks) {
  /** The position of each active pointer. @type {Map<number, Point>} */
  const pointers = new Map();
  /**
   * The time window and pointer positions at the start of the gesture.
   * @type {{timeWindow: TimeWindow, xs: number[], moved: boolean}|null}
   */
  let gesture = null;

  /** @param {MouseEvent} event @returns {Point} */
  function pointerPosition(event) {
    const box = surface.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  }

  const xs = () => [...pointers.values()].map(({ x }) => x).slice(0, 2);

  function resetGesture() {
    const timeWindow = hooks.timeWindow();
    gesture =
      timeWindow && pointers.size > 0
        ? { timeWindow, xs: xs(), moved: (gesture?.moved ?? false) || pointers.size > 1 }
        : null;
  }

  function drag() {
    if (!gesture) return;
    const width = surface.clientWidth || 1;
    const { timeWindow, xs: from } = gesture;
    const to = xs();
    if (to.length > 1) {
      const zoomFactor = Math.max(12, Math.abs(from[0] - from[1])) / Math.max(12, Math.abs(to[0] - to[1]));
      const length = (timeWindow.p1 - timeWindow.p0) * zoomFactor;
      const p0 = toP(timeWindow, (from[0] + from[1]) / 2, width) - (((to[0] + to[1]) / 2) * length) / width;
      hooks.show({ p0, p1: p0 + length });
      return;
    }
    if (!hooks.partial()) return;
    const delta = ((from[0] - to[0]) / width) * (timeWindow.p1 - timeWindow.p0);
    hooks.show({ p0: timeWindow.p0 + delta, p1: timeWindow.p1 + delta });
  }

  surface.addEventListener('pointerdown', (event) => {
    if (event.button !== 0) return;
    pointers.set(event.pointerId, pointerPosition(event));
    if (pointers.size === 1) gesture = null;
    resetGesture();
  });
  surface.addEventListener('pointermove', (event) => {
    const position = pointerPosition(event);
    if (!pointers.has(event.pointerId)) {
      if (event.pointerType !== 'touch') hooks.hover(position);
      return;
    }
    pointers.set(event.pointerId, position);
    if (!gesture) return;
    if (!gesture.moved && Math.abs(position.x - gesture.xs[0]) < DRAG_THRESHOLD) return;
    if (!gesture.moved || !surface.hasPointerCapture(event.pointerId)) surface.setPointerCapture(event.pointerId);
    gesture.moved = true;
    hooks.hover(null);
    drag();
  });
  surface.addEventListener('pointerup', (event) => {
    if (!pointers.delete(event.pointerId)) return;
    const clicked = gesture !== null && !gesture.moved;
    resetGesture();
    if (clicked) hooks.click(pointerPosition(event));
  });
  surface.addEventListener('pointercancel', (event) => {
    pointers.delete(event.pointerId);
    resetGesture();
  });
  surface.addEventListener('pointerleave', (event) => {
    if (!pointers.has(event.pointerId)) hooks.hover(null);
  });
  surface.addEventListener(
    'wheel',
    (event) => {
      const timeWindow = hooks.timeWindow();
      if (!timeWindow) return;
      const unit = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? WHEEL_LINE_HEIGHT : 1;
      const dx = event.deltaX * unit;
      const dy = event.deltaY * unit;
      const width = surface.clientWidth || 1;
      if (event.ctrlKey || event.metaKey) {
        event.preventDefault();
        const factor = Math.min(2, Math.max(0.5, Math.exp(dy * WHEEL_ZOOM_RATE)));
        hooks.zoom(factor, toP(timeWindow, pointerPosition(event).x, width));
      } else if (hooks.partial()) {
        event.preventDefault();
        const delta = ((Math.abs(dx) > Math.abs(dy) ? dx : dy) / width) * (timeWindow.p1 - timeWindow.p0);
        hooks.show({ p0: timeWindow.p0 + delta, p1: timeWindow.p1 + delta });
      }
    },
    { passive: false },
  );
}
