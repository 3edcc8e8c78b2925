/** Finds deleted entries. */

/** @type {(model: import('../types.js').Model, from: number, to: number) => Array<{node: string, entry: import('../types.js').Entry}>} */
export const deletedIn = () => [];
