/** The cluster sizes that the page offers for a new sandbox. */

export const NODE_COUNTS = [3, 4, 5, 6, 7, 8, 9];

export const DEFAULT_NODE_COUNT = 5;
