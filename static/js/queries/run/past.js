/** Queries on whether the page shows the present of a run or its past. */

/** @import { Model } from '../../types.js' */

/** Returns whether the run has a present, which an exported page or a recording does not. @param {Model} model */
const hasPresent = ({ session: { program } }) =>
  !('recorded' in document.body.dataset) && (!program || program.source === 'live');

/** Returns whether the picture shows the past, even if the teacher chose it. @param {Model} model */
export const showsPast = (model) => model.rewound && hasPresent(model);

/** Returns whether the user has gone into the past, and can return from it. @param {Model} model */
export const isInPast = (model) => model.past && hasPresent(model);
