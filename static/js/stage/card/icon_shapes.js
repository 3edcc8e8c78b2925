/** SVG paths for the small node icons, centered on the origin. Used by the stage and the help dialog. */

/** The side of a disk. */
export const DRUM = 'M-5 -3.4V3.4C-5 5.6 5 5.6 5 3.4V-3.4';

/** The top of a disk. */
export const PLATTER = 'M-5 -3.4C-5 -5.6 5 -5.6 5 -3.4C5 -1.2 -5 -1.2 -5 -3.4Z';

/** A lease. */
export const HOURGLASS = 'M-3.5 -4.8H3.5M-3.5 4.8H3.5M-2.8 -4.8C-2.8 -1 2.8 1 2.8 4.8M2.8 -4.8C2.8 -1 -2.8 1 -2.8 4.8';

/** A drifting clock. */
export const CLOCK = 'M0 -4.4A4.4 4.4 0 1 0 0 4.4A4.4 4.4 0 1 0 0 -4.4M0 -2.4V0L1.8 1.2';
