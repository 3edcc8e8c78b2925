/** Randomness for choices that the page makes in the user's place. What it draws never depends on chance. */

/** Returns a random index into `count` items. @param {number} count */
export const randomBelow = (count) => crypto.getRandomValues(new Uint32Array(1))[0] % count;
