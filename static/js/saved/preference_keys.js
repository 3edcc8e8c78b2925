/** The preferences that the opening also reads. Importing them from their users would enlarge its script. */

/** The storage key for the preference to show all features in every lesson. */
export const SHOW_EVERYTHING_KEY = 'raftviz:everything';

/** The storage key for whether this tab has dismissed the sandbox's suggestions. */
export const NO_SUGGESTIONS_KEY = 'raftviz:no-suggestions';
