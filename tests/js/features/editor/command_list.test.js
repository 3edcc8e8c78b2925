import assert from 'node:assert/strict';

import { newCommandEdit, enterInList, hasDash } from '../../../../static/js/features/editor/command_list.js';
import { test } from '../../suite.js';

const HEAD = 'steps:\n  - title: One\n    do:\n';

/** Each case has the text before and after Enter at the cursor (|), or null if Enter has its default behavior. */
for (const [what, before, after] of [
  [
    'starts the next command',
    `${HEAD}      - timeout: node1|\n    expect:`,
    `${HEAD}      - timeout: node1\n      - \n    expect:`,
  ],
  [
    'starts the next command after braces',
    `${HEAD}      - write: {key: x}|`,
    `${HEAD}      - write: {key: x}\n      - `,
  ],
  ['ends the list after an empty command', `${HEAD}      - settle: true\n      - |`, `${HEAD}      - settle: true\n`],
  ['is not intercepted inside a command', `${HEAD}      - time|out: node1`, null],
  ['is not intercepted inside braces', `${HEAD}      - write: {key: x,|`, null],
  ['is not intercepted in a multiline command', `${HEAD}      - write:|`, null],
  ['is not intercepted in a step', 'steps:\n  - title: One|', null],
  ['is not intercepted after an empty step', 'steps:\n  - |', null],
]) {
  test(`Enter ${what}`, () => {
    const position = String(before).indexOf('|');
    const text = String(before).replace('|', '');
    const change = enterInList(text, position);
    assert.equal(change && text.slice(0, change.from) + change.insert + text.slice(position), after);
  });
}

test('detects that a command line already has its dash', () => {
  const begun = `${HEAD}      - `;
  assert.equal(hasDash(begun, begun.length), true);
  for (const other of [`${HEAD}      `, `${HEAD}      - a`, 'steps:\n  - ']) {
    assert.equal(hasDash(other, other.length), false, other);
  }
});

const TAIL = '\n    expect:\n      leader: node1\n';

for (const [where, before, after] of [
  ['after the last one', `i|d: a\n${HEAD}      - settle: true${TAIL}`, `      - settle: true\n      - `],
  [
    'after the one at the cursor',
    `${HEAD}      - time|out: a\n      - settle: true${TAIL}`,
    `      - timeout: a\n      - \n      - settle: true`,
  ],
  [
    'after a multiline one',
    `${HEAD}      - write:\n          k|ey: x\n          value: 1${TAIL}`,
    `      - write:\n          key: x\n          value: 1\n      - `,
  ],
  ['by reusing an empty one', `${HEAD}      - settle: true\n      - ${TAIL}|`, `      - settle: true\n      - `],
  ['in an empty list', `|${HEAD}${TAIL.slice(1)}`, '      - '],
  ['in an unindented list', `${HEAD}    - settle: true${TAIL}|`, `    - settle: true\n    - `],
]) {
  test(`the button inserts a new command ${where}`, () => {
    const position = before.indexOf('|');
    const text = before.replace('|', '');
    const change = newCommandEdit(text, position);
    const made = change && text.slice(0, change.from) + change.insert + text.slice(change.from);
    assert.equal(made?.slice(made.indexOf(HEAD)), `${HEAD}${after}${TAIL}`);
  });
}

test('inserts no command if there is no command list', () => {
  assert.equal(newCommandEdit('id: a\n', 3), null);
});
