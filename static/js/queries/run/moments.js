/** Selects the moments of a run's story that the page may show at the cursor. */

/** @import { Model, Say, StoryMoment } from '../../types.js' */

/** @typedef {Pick<Model, 'moments'|'seq'|'screen'>} Story */

/** @param {Story} model @param {StoryMoment} moment */
const isShown = ({ seq, screen }, moment) =>
  moment.seq <= seq && !(moment.verdict && screen.hidden.includes('verdicts'));

/**
 * Returns the moments up to the cursor, without those that state a verdict while verdicts wait.
 * @param {Story} model
 * @returns {StoryMoment[]}
 */
export const momentsAt = (model) => model.moments.filter((moment) => isShown(model, moment));

/**
 * Returns whether a moment is about a `settle` that the page sent by itself, in a challenge or an experiment.
 * @param {Model} model
 * @param {StoryMoment} moment
 */
const isUnasked = ({ event, session }, { about }) =>
  Boolean(event(about)?.data.command?.settle && (session.challenge || session.lesson));

/** Returns those of `momentsAt` that "Last" tells, without a lesson's or a challenge's own. @param {Model} model */
export const toldMoments = (model) =>
  momentsAt(model).filter((moment) => moment.seq > model.origin.seq && !isUnasked(model, moment));

/**
 * Returns the last of `momentsAt`; null if there is none.
 * @param {Story} model
 * @returns {StoryMoment|null}
 */
export const latestMoment = (model) => model.moments.findLast((moment) => isShown(model, moment)) ?? null;

/**
 * Returns those of `momentsAt` that tell of a lost entry since the user's last action.
 * @param {Story & Pick<Model, 'actions'>} model
 * @returns {StoryMoment[]}
 */
export function lostMoments(model) {
  const action = model.actions.findLast((seq) => seq <= model.seq) ?? 0;
  return model.moments.filter((moment) => moment.loss && moment.seq >= action && isShown(model, moment));
}

/**
 * Renders a moment's `say` or `loss` in the page's language.
 * @param {Pick<Model, 'explain'>} model
 * @param {Say} say
 * @returns {string}
 */
export const momentText = (model, say) => model.explain(/** @type {any} */ ({ kind: '', say }))?.text ?? '';
