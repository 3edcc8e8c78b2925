/**
 * SVG paths for the small node icons, centered on the origin. Used by the stage and the help dialog.
 *
 * @module lib/icon_shapes
 */

/** The side of a disk. */
export const DRUM = 'M-5 -3.4V3.4C-5 5.6 5 5.6 5 3.4V-3.4';

/** The top of a disk. */
export const PLATTER = 'M-5 -3.4C-5 -5.6 5 -5.6 5 -3.4C5 -1.2 -5 -1.2 -5 -3.4Z';

/** A lease. */
export const HOURGLASS = 'M-3.5 -4.8H3.5M-3.5 4.8H3.5M-2.8 -4.8C-2.8 -1 2.8 1 2.8 4.8M2.8 -4.8C2.8 -1 -2.8 1 -2.8 4.8';

/** A drifting clock. */
export const CLOCK = 'M0 -4.4A4.4 4.4 0 1 0 0 4.4A4.4 4.4 0 1 0 0 -4.4M0 -2.4V0L1.8 1.2';

/** The icons for an entry's progress: committed, applied, answered. */
export const STAGES = Object.freeze({
  committed: 'M-3.4 0.2L-1 2.7L3.4 -2.6',
  applied: 'M-2.8 -2.8H2.8V2.8H-2.8Z',
  answered: 'M3.4 -3V1H-3.2M-0.8 -1.6L-3.4 1L-0.8 3.6',
});
