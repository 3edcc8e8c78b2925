/** Draws deleted entries. */

export const drawDeleted = () => [];
