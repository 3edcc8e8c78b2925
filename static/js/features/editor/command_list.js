/**
 * Editing support for a lesson's command lists. As in a word processor, Enter starts the next item, and on an empty
 * item it ends the list. A button adds a command on devices without a Ctrl key.
 */

import { COMMAND_LIST_KEYS, contextAt } from './completion.js';

/**
 * @param {string} text
 * @param {number} position
 * @returns {boolean} Whether the position follows the dash of an empty command, so that typing another dash should be
 *   ignored.
 */
export function hasDash(text, position) {
  const from = text.lastIndexOf('\n', position - 1) + 1;
  return (
    /^\s*- $/.test(text.slice(from, position)) &&
    COMMAND_LIST_KEYS.includes(String(contextAt(text, position)?.path.at(-2)))
  );
}

/**
 * Returns the text edit for pressing Enter in a YAML list: it starts the next command, or removes the dash of an empty
 * one.
 * @param {string} text
 * @param {number} position
 * @returns {{from: number, insert: string}|null} The replacement for the text between `from` and the position; null if
 *   Enter should behave normally.
 */
export function enterInList(text, position) {
  const from = text.lastIndexOf('\n', position - 1) + 1;
  const [, indent] = /^(\s*)- /.exec(text.slice(from, position)) ?? [];
  if (indent === undefined || /^[^\n]/.test(text.slice(position))) return null;
  if (hasDash(text, position)) return { from, insert: '' };
  const context = contextAt(text, position);
  const written =
    context && !context.isKey && context.prefix !== '' && COMMAND_LIST_KEYS.includes(String(context.path.at(-3)));
  return written ? { from: position, insert: `\n${indent}- ` } : null;
}

/**
 * Locates the commands in a lesson's YAML source.
 * @param {string[]} lines
 * @returns {Array<{first: number, last: number, column: number, none: boolean}>} The line range and dash column of
 *   every command. An empty command list yields one entry with the column of its key.
 */
function commandsIn(lines) {
  /** @type {ReturnType<typeof commandsIn>} */
  const found = [];
  let inside = false;
  for (const [at, line] of lines.entries()) {
    const column = line.search(/\S/);
    if (column < 0) continue;
    const latest = found.at(-1);
    const begins = line[column] === '-';
    if (inside && latest?.none && begins && column >= latest.column) {
      Object.assign(latest, { last: at, column, none: false });
    } else if (inside && latest && !latest.none && begins && column === latest.column) {
      found.push({ first: at, last: at, column, none: false });
    } else if (inside && latest && !latest.none && column > latest.column) {
      latest.last = at;
    } else {
      inside = COMMAND_LIST_KEYS.some((key) => line.slice(column).trimEnd() === `${key}:`);
      if (inside) found.push({ first: at, last: at, column, none: true });
    }
  }
  return found;
}

/**
 * Returns the text edit that starts a new command in a lesson's YAML source, after the command at the cursor or else
 * after the last one; null if the text has no command list.
 * @param {string} text
 * @param {number} position
 * @returns {{from: number, insert: string}|null}
 */
export function newCommandEdit(text, position) {
  const lines = text.split('\n');
  const here = text.slice(0, position).split('\n').length - 1;
  const all = commandsIn(lines);
  const own = all.find(({ first, last }) => first <= here && here <= last) ?? all.at(-1);
  if (!own) return null;
  const from = lines.slice(0, own.last + 1).join('\n').length;
  if (/^\s*- $/.test(lines[own.last])) return { from, insert: '' };
  return { from, insert: `\n${' '.repeat(own.column + (own.none ? 2 : 0))}- ` };
}
