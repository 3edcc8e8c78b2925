/** Tells when the projector and the remote offer the closing pages that Next leaves out of an own lecture. */

import { untilLastStep } from '../../lib/excerpt.js';
import { skipsClosingPages } from '../../queries/lesson/lecture_place.js';
import { hasEmptySummary, hasOnlySlides } from '../../queries/lesson/lesson_ending.js';

/** @import { Model } from '../../types.js' */

/** @param {Model} model */
const isAtSkippedEnd = (model) =>
  model.step === untilLastStep(model.lesson?.steps ?? []).at(-1)?.index &&
  skipsClosingPages(model) &&
  !model.classroom.joining;

/** Returns whether to offer the lesson's summary. @param {Model} model */
export const offersSummary = (model) => isAtSkippedEnd(model) && !hasEmptySummary(model.lesson);

/** Returns whether to offer the run on one slide. @param {Model} model */
export const offersRunSlide = (model) => isAtSkippedEnd(model) && !hasOnlySlides(model.lesson, model.event);
