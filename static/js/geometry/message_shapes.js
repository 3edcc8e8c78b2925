/**
 * Shapes that distinguish message types without relying on color. The stage, the diagram and figure legends share them.
 *
 * @module geometry/message_shapes
 */

import { purposeOf } from '../lib/protocol.js';

/** @typedef {'dot'|'up'|'diamond'|'down'|'square'} Shape */

/**
 * The shape for each message purpose.
 * @type {Readonly<Partial<Record<import('../lib/protocol.js').Purpose, Shape>>>}
 */
const SHAPES = Object.freeze({ asks: 'up', 'sounds out': 'diamond', 'hands over': 'down', repairs: 'square' });

/**
 * Vertices at radius 1. Every shape has about the same area as the unit circle.
 * @type {Readonly<Record<Exclude<Shape, 'dot'>, ReadonlyArray<readonly [number, number]>>>}
 */
const CORNERS = Object.freeze({
  up: [
    [0, -1.25],
    [1.25, 1],
    [-1.25, 1],
  ],
  down: [
    [0, 1.25],
    [1.25, -1],
    [-1.25, -1],
  ],
  diamond: [
    [0, -1.3],
    [1.3, 0],
    [0, 1.3],
    [-1.3, 0],
  ],
  square: [
    [-0.95, -0.95],
    [0.95, -0.95],
    [0.95, 0.95],
    [-0.95, 0.95],
  ],
});

/**
 * Returns the marker shape for a message type.
 * @param {string} type The type of a message.
 * @returns {Shape}
 */
export function shapeOf(type) {
  return SHAPES[purposeOf(type)] ?? 'dot';
}

/**
 * Returns the vertices of a message's marker shape with radius `r`, relative to its center.
 * @param {Exclude<Shape, 'dot'>} shape
 * @param {number} r
 * @returns {Array<[x: number, y: number]>}
 */
export function corners(shape, r) {
  return CORNERS[shape].map(([x, y]) => [x * r, y * r]);
}

/**
 * Returns the SVG path of a message's marker shape with radius `r`.
 * @param {Exclude<Shape, 'dot'>} shape
 * @param {number} r
 * @returns {string}
 */
export function shapePath(shape, r) {
  const points = corners(shape, r).map(([x, y]) => `${+x.toFixed(2)} ${+y.toFixed(2)}`);
  return `M${points.join('L')}Z`;
}

/**
 * Adds a message's marker shape, centered at (x, y) with radius `r`, to the current path of a canvas.
 * @param {import('../types.js').Canvas2D} context
 * @param {Shape} shape
 * @param {number} x
 * @param {number} y
 * @param {number} r
 */
export function traceShape(context, shape, x, y, r) {
  if (shape === 'dot') {
    context.arc(x, y, r, 0, Math.PI * 2);
    return;
  }
  corners(shape, r).forEach(([dx, dy], i) =>
    i === 0 ? context.moveTo(x + dx, y + dy) : context.lineTo(x + dx, y + dy),
  );
  context.closePath();
}
