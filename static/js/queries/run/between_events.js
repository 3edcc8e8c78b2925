/**
 * Detects the frames of a live run in which only time has passed, so that views can skip everything that does not move.
 */

/** @import { Model, ViewPart } from '../../types.js' */

/** The fields that depend on the time, or that every model rebuilds from its other fields. */
const PER_FRAME = new Set(['p', 'time', 'flights', 'scrub', 'span', 'timeWindow', 'whole', 'origin', 'may', 'arrow']);

/**
 * Returns whether a field is unchanged, apart from what each frame from the server brings. The cursor has yet to reach
 * the new events, and only the drawer shows a branch's length.
 * @param {keyof Model} name
 * @param {Model} model
 * @param {Model} previous
 */
function isUnchanged(name, model, previous) {
  if (model[name] === previous[name] || PER_FRAME.has(name) || name === 'last') return true;
  return name === 'branches' && model.branches.length === previous.branches.length;
}

/**
 * Returns whether more frames are about to follow. If not, a view must draw this one in full.
 * @param {Pick<Model, 'playing'|'hold'>} model
 */
export const isInMotion = ({ playing, hold }) => playing && !hold;

/** The last comparison, because most views ask for the same one. */
let last = { model: {}, previous: {}, result: false };

/**
 * Returns whether a live run has advanced without passing an event, and without any other visible change.
 * @param {Model} model
 * @param {Model|null|undefined} previous
 */
export function hasOnlyTimePassed(model, previous) {
  if (!previous || !model.live || model.p <= previous.p || model.view !== previous.view) return false;
  if (last.model !== model || last.previous !== previous) {
    const names = /** @type {Array<keyof Model>} */ (Object.keys(model));
    last = { model, previous, result: names.every((name) => isUnchanged(name, model, previous)) };
  }
  return last.result;
}

/**
 * Wraps a view that does not depend on the time, so that it skips the frames in which only time has passed.
 * @param {ViewPart} part
 * @returns {ViewPart}
 */
export const skipBetweenEvents = (part) => ({
  update(model, previous) {
    if (!hasOnlyTimePassed(model, previous)) part.update(model, previous);
  },
});
