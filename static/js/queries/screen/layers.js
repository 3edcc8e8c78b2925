/** Decides what Escape closes. Dialogs, menus and drags have the focus, and handle the key before the page does. */

import { coversLesson } from './story_column.js';

/** The model's fields for whatever can be open, topmost first. */
const LAYERS = /** @type {const} */ (['error', 'notice', 'selection', 'guess', 'aside', 'observer']);

/**
 * Returns whether Inspect covers a projector's slide. A panel that the step itself shows is part of the slide.
 * @param {import('../../types.js').Model} model
 */
export const coversSlide = ({ classroom, inspect, showsAlgorithm, tab, screen }) =>
  classroom.projecting && inspect && (showsAlgorithm || tab !== screen.panel);

/** Returns the layer that Escape closes next, if any. @param {import('../../types.js').Model} model */
export const topLayer = (model) =>
  LAYERS.find((name) => model[name]) ??
  (model.showsAlgorithm || coversSlide(model) || coversLesson(model) ? 'inspect' : null);
