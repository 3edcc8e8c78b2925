/** Decides whether a page may show the start of its run before the room opens. */

import { linkedSolution } from '../../lib/solution_link.js';

/** The query parameters that change neither the cluster nor the layout. */
export const NEUTRAL_PARAMETERS = ['lang', 'play'];

/**
 * Returns whether the URL asks for anything but the usual start of a sandbox or a challenge. Only the browser can tell:
 * no server sees the fragment, and a static file ignores the query.
 */
export const startsElsewhere = () =>
  document.body.dataset.kind !== 'lesson' &&
  (linkedSolution() !== undefined ||
    [...new URLSearchParams(location.search).keys()].some((name) => !NEUTRAL_PARAMETERS.includes(name)));
