/** Builds the nodes, partitions and stage sizes that the layout tests share. */

/** @param {number} count */
export const names = (count) => Array.from({ length: count }, (_, i) => `node${i + 1}`);

/** @param {string} groups For example "12|345". */
export const split = (groups) => groups.split('|').map((side) => [...side].map((digit) => `node${digit}`));

/** The stages of lessons, the sandbox, Inspect, phones, Compare, embeds and projectors. */
export const STAGES = [
  [970, 560, 1],
  [970, 450, 1],
  [1366, 600, 1],
  [826, 600, 1],
  [434, 560, 1],
  [390, 430, 1],
  [320, 300, 1],
  [683, 520, 0.9],
  [390, 215, 0.8],
  [844, 230, 1],
  [640, 360, 1],
  [1366, 600, 1.5],
  [1920, 900, 1],
  [1920, 900, 2.1],
].map(([width, height, scale]) => ({ width, height, scale }));

/** A grid of sizes, from a small phone to a large monitor. */
export const SWEEP = [...STAGES];
for (let width = 280; width < 2000; width += 97) {
  for (let height = 140; height < 1000; height += 73) SWEEP.push({ width, height, scale: 1 });
}
