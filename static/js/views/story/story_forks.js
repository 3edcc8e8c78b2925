/** Finds where other continuations leave the story on screen, and draws the line that leads to them. */

import { createButton, html } from '../../lib/dom.js';
import { branchName } from '../../queries/words/format.js';
import { t } from '../../lib/i18n.js';
import { commandText } from '../../queries/words/branch_command.js';

/** @import { Action, Branch, Dispatch, Model } from '../../types.js' */

/** @typedef {{seq: number, text: string, action: Action}} Fork Another continuation after event `seq`. */

/** Returns the path from the root to a branch. @param {Branch[]} branches @param {Branch} branch @returns {Branch[]} */
function lineage(branches, branch) {
  const parent = branches.find(({ id }) => id === branch.parent);
  return parent ? [...lineage(branches, parent), branch] : [branch];
}

/**
 * Describes where and how a branch departs from the current one.
 * @param {Model} model
 * @param {Branch[]} path The current branch's lineage.
 * @param {Branch} other
 * @returns {Omit<Fork, 'action'>|null} null unless an action caused the fork, and `other` continues after it.
 */
function findDeparture({ branches, explain, undoRecord }, path, other) {
  const otherPath = lineage(branches, other);
  const ours = path.filter((branch) => !otherPath.includes(branch));
  const theirs = otherPath.filter((branch) => !path.includes(branch));
  const [ourStart, theirStart] = [ours[0]?.at ?? Infinity, theirs[0]?.at ?? Infinity];
  const seq = Math.min(ourStart, theirStart);
  const isOriginal = ourStart < theirStart;
  const hasAction = (isOriginal ? ours : theirs).some(({ did }) => did);
  if (!hasAction || other.last <= seq) return null;

  const name = branchName(other.name);
  let command = theirs.find(({ did }) => did)?.did;
  if (isOriginal) {
    // A later fork of the parent may have left it before its next action.
    const { parent, replaced } = ours[0];
    const next = undoRecord().actions.find(({ branch, first }) => branch === parent && first > seq);
    if ((next?.first ?? Infinity) <= theirStart) command = replaced;
  }
  if (!command) return { seq, text: isOriginal ? t('story.fork.plain') : name };
  const what = commandText(command, explain);
  return { seq, text: isOriginal ? t('story.fork.original', { what }) : t('story.fork.other', { name, what }) };
}

/**
 * Finds the runs that the user left right after an Undo. Each was an empty fork, which the room has since removed.
 * @param {Model} model
 * @param {Branch[]} path
 * @param {Branch[]} kept The branches that Undo has not abandoned.
 * @returns {Fork[]}
 */
function findRemovedOriginals(model, path, kept) {
  return model.undoRecord().actions.flatMap(({ branch, from }) => {
    if (!from || from.branch === from.end.branch || !path.some(({ id }) => id === branch)) return [];
    const { branch: id, seq: until } = from.end;
    const source = model.branches.find((each) => each.id === id);
    const isListed = kept.some((each) => each === source || (each.parent === id && each.at === until));
    if (!source || isListed) return [];
    const departure = findDeparture(model, path, { ...source, parent: id, at: until, last: until, did: null });
    return departure ? [{ ...departure, action: { type: 'branch', id, until } }] : [];
  });
}

/** Returns the story's forks in order, one per event. @param {Model} model @returns {Fork[]} */
export function findForks(model) {
  const { branches, session, origin } = model;
  const current = branches.find(({ id }) => id === model.branch);
  if (!current || branches.length < 2 || model.role !== 'presenter' || model.lesson || session.challenge) return [];
  const { undone } = model.undoRecord();
  const path = lineage(branches, current);
  const kept = branches.filter(({ id }) => !undone.includes(id));
  const alternatives = findRemovedOriginals(model, path, kept);
  for (const other of kept) {
    const departure = findDeparture(model, path, other);
    if (departure) alternatives.push({ ...departure, action: { type: 'branch', id: other.id, atEnd: true } });
  }

  // An experiment's story starts after it has left the lesson.
  const points = [...new Set(alternatives.map(({ seq }) => seq))].filter((seq) => !session.lesson || seq > origin.seq);
  points.sort((a, b) => a - b);
  return points.map((seq) => {
    const here = alternatives.filter((each) => each.seq === seq);
    if (here.length === 1) return here[0];
    return { seq, text: t('story.fork.several', { count: here.length }), action: { type: 'tab', id: 'branches' } };
  });
}

/** Creates a fork's line. @param {Fork} fork @param {Dispatch} dispatch */
export function createForkLine({ text, action }, dispatch) {
  const label = t(action.type === 'branch' ? 'story.fork.switch' : 'tree.title');
  const button = createButton(label, () => dispatch(action), { class: 'story-switch', 'aria-description': text });
  return html('li', { class: 'story-fork' }, [html('span', { text }), button]);
}
