/**
 * Tree layout of the branches. Each branch appears under its parent, in fork order.
 *
 * @module geometry/branch_tree
 */

/** @typedef {import('../types.js').Branch} Branch */

/**
 * @typedef {object} Row One branch of the tree.
 * @property {Branch} branch
 * @property {number} level Depth in the tree; 1 for a root.
 * @property {number} place 1-based position among its siblings.
 * @property {number} of Number of siblings, including this branch.
 * @property {boolean[]} rails For each level from 2 to `level`, whether the connector line continues to a later branch.
 */

/**
 * @param {Branch[]} branches
 * @returns {Row[]} The rows of the branch tree, from top to bottom.
 */
export function treeRows(branches) {
  const known = new Set(branches.map(({ id }) => id));
  /**
   * @param {string|null} parent
   * @param {number} level
   * @param {boolean[]} outer
   * @returns {Row[]}
   */
  const below = (parent, level, outer) => {
    const here = branches.filter(
      (each) => (each.parent !== null && known.has(each.parent) ? each.parent : null) === parent,
    );
    here.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
    return here.flatMap((branch, i) => {
      const rails = level > 1 ? [...outer, i < here.length - 1] : [];
      return [{ branch, level, place: i + 1, of: here.length, rails }, ...below(branch.id, level + 1, rails)];
    });
  };
  return below(null, 1, []);
}

/**
 * Handles keyboard navigation in the branch tree.
 * @param {Row[]} tree
 * @param {string} id The focused branch.
 * @param {string} key A `KeyboardEvent.key` value.
 * @returns {string|null} The branch to focus; null if the key does nothing in the tree.
 */
export function treeStep(tree, id, key) {
  const at = tree.findIndex(({ branch }) => branch.id === id);
  const row = tree[at];
  if (!row) return null;
  const inner = tree[at + 1]?.level > row.level ? tree[at + 1] : undefined;
  const outer = tree
    .slice(0, at)
    .reverse()
    .find(({ level }) => level < row.level);
  /** @type {Record<string, Row|undefined>} */
  const ways = {
    ArrowDown: tree[at + 1],
    ArrowUp: tree[at - 1],
    Home: tree[0],
    End: tree[tree.length - 1],
    ArrowRight: inner,
    ArrowLeft: outer,
  };
  return ways[key]?.branch.id ?? null;
}
