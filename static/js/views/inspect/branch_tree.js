/** Tree layout of the branches. Each branch appears under its parent, in fork order. */

/** @import { Branch } from '../../types.js' */

/**
 * @typedef {object} Row One branch of the tree.
 * @property {Branch} branch
 * @property {number} level Depth in the tree; 1 for a root.
 * @property {number} position 1-based position among its siblings.
 * @property {number} siblingCount Number of siblings, including this branch.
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
  const subtreeRows = (parent, level, outer) => {
    const children = branches.filter(
      (each) => (each.parent !== null && known.has(each.parent) ? each.parent : null) === parent,
    );
    children.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
    return children.flatMap((branch, i) => {
      const rails = level > 1 ? [...outer, i < children.length - 1] : [];
      return [
        { branch, level, position: i + 1, siblingCount: children.length, rails },
        ...subtreeRows(branch.id, level + 1, rails),
      ];
    });
  };
  return subtreeRows(null, 1, []);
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
  const firstChild = tree[at + 1]?.level > row.level ? tree[at + 1] : undefined;
  const parent = tree
    .slice(0, at)
    .reverse()
    .find(({ level }) => level < row.level);
  /** @type {Record<string, Row|undefined>} */
  const targets = {
    ArrowDown: tree[at + 1],
    ArrowUp: tree[at - 1],
    Home: tree[0],
    End: tree[tree.length - 1],
    ArrowRight: firstChild,
    ArrowLeft: parent,
  };
  return targets[key]?.branch.id ?? null;
}
