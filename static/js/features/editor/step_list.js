/** Inserts a step into a lesson's YAML source. */

/**
 * Returns the text edit that adds a step after the one at the cursor, or else after the last one.
 * @param {string} text
 * @param {number} position
 * @param {string} step The step as an unindented list item.
 * @returns {{from: number, to: number, insert: string}} A text without `steps:` gets that key as well.
 */
export function newStepEdit(text, position, step) {
  const [, indent = '  '] = /^steps:.*\n(?:\s*#.*\n)*\s*?^( *)-/m.exec(text) ?? [];
  const item = step.trimEnd().replace(/^/gm, indent);
  // The list runs until the next top-level key.
  const list = /^steps:.*(?:\n(?![^\s#-]).*)*/m.exec(text);
  if (!list) return { from: text.length, to: text.length, insert: `\nsteps:\n${item}\n` };
  const empty = /^steps:\s*\[\s*\]/.exec(list[0]);
  if (empty) return { from: list.index, to: list.index + empty[0].length, insert: `steps:\n${item}` };
  const starts = [...list[0].matchAll(new RegExp(`^${indent}-(?:\\s|$)`, 'gm'))].map(({ index }) => index);
  const cursor = position - list.index;
  const end = cursor < starts[0] ? undefined : starts.find((start) => start > cursor);
  const from = list.index + list[0].slice(0, end).trimEnd().length;
  return { from, to: from, insert: `\n\n${item}` };
}
