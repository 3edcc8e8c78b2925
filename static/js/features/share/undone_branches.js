/**
 * Keeps what Undo took back out of a saved run, because a file or a link cannot say that it was undone. Only the
 * server can cut a branch short, so the page tells it which branches were undone, and which endings to keep.
 */

import { AUTOMATIC_NAME, removedOriginals } from '../../queries/words/branch_label.js';

/** @import { Branch } from '../../types.js' */
/** @import { SavedRun } from '../../store/saved_run.js' */

/**
 * @typedef {object} Omissions The fields of a `save` request that say what to leave out.
 * @property {string[]} undone
 * @property {import('../../store/undo_groups.js').BranchPosition[]} keep The positions on those branches to which the
 *   story can switch.
 */

/**
 * Decides what a saved run leaves out. A branch that the user has named stays.
 * @param {Branch[]} branches
 * @param {import('../../store/undo_record.js').UndoRecord} record
 * @param {Array<string|null>} shown The branches on screen, which stay too.
 * @returns {Omissions}
 */
export function findOmissions(branches, record, shown) {
  const undone = branches
    .filter(({ id, name }) => record.undone.includes(id) && AUTOMATIC_NAME.test(name) && !shown.includes(id))
    .map(({ id }) => id);
  const kept = branches.filter(({ id }) => !undone.includes(id));
  const keep = removedOriginals(record.actions, branches, kept).filter(({ branch }) => undone.includes(branch));
  return { undone, keep };
}

/**
 * Copies a run, and adds an empty fork for each kept position at which no branch ends or begins.
 * @param {SavedRun} saved
 * @param {Omissions} omissions
 * @returns {SavedRun}
 */
export function withKeptEndings(saved, { undone, keep }) {
  const branches = [...saved.branches];
  for (const { branch, seq } of keep) {
    const forks = branches.filter(({ parent, at }) => parent === branch && at === seq);
    const endsHere = forks.length === 0 && branches.some(({ id, events }) => id === branch && events === seq);
    if (endsHere || forks.some(({ id }) => !undone.includes(id))) continue;
    const numbers = branches.map(({ name }) => Number(name.match(/^What if (\d+)$/)?.[1] ?? 0));
    const name = `What if ${Math.max(...numbers) + 1}`;
    branches.push({ id: `${branch}-${seq}`, name, parent: branch, at: seq, log: [], events: seq });
  }
  return { ...saved, branches };
}

/**
 * Removes the empty fork that Undo left the user on, if its parent now ends at the same event. After "write, crash,
 * Undo", the run is then one branch that ends with the write.
 * @param {SavedRun} saved
 * @param {Omissions} omissions
 * @returns {SavedRun}
 */
export function withoutEmptyEnding(saved, { undone }) {
  const { branches, moment } = saved;
  const fork = branches.find(({ id }) => id === moment.branch);
  const parent = branches.find(({ id }) => id === fork?.parent && undone.includes(id));
  if (!fork || !parent || fork.log.length > 0 || !AUTOMATIC_NAME.test(fork.name)) return saved;
  const forksAtEnd = branches.filter((each) => each.parent === parent.id && each.at === parent.events);
  // Beside another fork, the empty one is the ending to which the story can switch.
  if (forksAtEnd.length !== 1 || forksAtEnd[0] !== fork) return saved;
  return { ...saved, branches: branches.filter((each) => each !== fork), moment: { ...moment, branch: parent.id } };
}
