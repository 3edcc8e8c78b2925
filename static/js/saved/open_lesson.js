/** Saves the lesson that is open in one tab of the editor. Its edits replace its own entry in *My lessons*, and no other. */

import { editDraft, isDraftListed, openDraft, readDraft, readMyLessons } from './draft.js';

/**
 * Where an opened text comes from, which decides when it is listed.
 * - `list`: It is one of the user's lessons, and edits update it.
 * - `import`: It comes from a file, a link or the clipboard. It is listed at once, unless the list has the same text.
 * - `builtin`: It is listed once it is edited.
 * - `exercise`: It is never listed, because an exercise has its own storage.
 * @typedef {'list'|'import'|'builtin'|'exercise'} Origin
 */

/** How many undone edits a new edit may discard. Someone who undoes more may have gone too far. */
const MAX_DISCARDED_EDITS = 2;

/** @param {string} text */
const isBlank = (text) => text.trim() === '';

/** Creates the tab's open lesson, which starts as the saved draft. */
export function createOpenLesson() {
  let text = readDraft();
  /**
   * The entry that the next edit replaces.
   * @type {string|null}
   */
  let entry = isDraftListed() ? text : null;
  /**
   * The entry from before Undo. It stays listed while Redo can reach it, because a reload forgets the history.
   * @type {string|null}
   */
  let backup = null;
  let undoneCount = 0;
  let isCopy = entry === null;
  let isExercise = false;
  let isEdited = false;
  let isSaved = true;

  /** Makes the text the saved draft, and returns whether that succeeded. */
  function save() {
    // A lesson that was deleted, or changed in another tab, is listed again only after an edit.
    const isGone = text === entry && !readMyLessons().includes(text);
    if (isCopy || isGone || isBlank(text)) {
      isSaved = openDraft(text, true);
    } else {
      const keepsBackup = undoneCount > 0 && backup !== text;
      isSaved = editDraft(entry, text, keepsBackup ? null : backup);
      if (isSaved) entry = text;
      if (isSaved && !keepsBackup) backup = null;
    }
    return isSaved;
  }

  /**
   * Starts another lesson. The previous one keeps its entry.
   * @param {string} opened
   * @param {Origin} origin
   */
  function open(opened, origin) {
    const isListed = readMyLessons().includes(opened);
    const isPutBack = isBlank(text) && opened === entry;
    const continuesEntry = isListed && (origin === 'list' || isPutBack);
    text = opened;
    entry = continuesEntry ? opened : null;
    backup = null;
    undoneCount = 0;
    isExercise = origin === 'exercise';
    isCopy = isExercise || origin === 'builtin' || (isListed && !continuesEntry);
    // Restored work that could not be saved exists nowhere else.
    isEdited = origin === 'list' && !isListed;
    save();
  }

  const hasUnsavedWork = () => isEdited && !isSaved;

  return {
    open,
    save,
    hasUnsavedWork,
    text: () => text,
    isSaved: () => isSaved,

    /** Returns the user's work that opening another lesson would take out of the editor; empty if there is none. */
    ownWork() {
      const isOwn = hasUnsavedWork() || readMyLessons().includes(text);
      return isOwn ? text : (isBlank(text) && entry) || '';
    },

    /**
     * @param {string} edited
     * @param {{undone?: number}} [history] How many edits Redo can now bring back.
     */
    edit(edited, { undone = 0 } = {}) {
      if (edited === text) return;
      // A new edit ends Redo. Forgetting the backup leaves it in the list for good.
      if (undone === 0 && undoneCount > MAX_DISCARDED_EDITS) backup = null;
      undoneCount = undone;
      if (undone > 0 && backup === null && !isBlank(text)) [backup, entry] = [entry, null];
      // A cleared editor keeps its entry only for the case that the same text comes back.
      if (isBlank(text) && !isBlank(edited) && edited !== entry) entry = null;
      text = edited;
      isCopy = isExercise;
      isEdited = true;
      save();
    },
  };
}
