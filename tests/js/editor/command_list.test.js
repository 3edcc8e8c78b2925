import assert from 'node:assert/strict';
import { test } from 'node:test';

import { anotherCommand, enterInList, hasDash } from '../../../static/js/editor/command_list.js';

const HEAD = 'steps:\n  - title: One\n    do:\n';

/** What stands there after Enter at the mark |, which is gone; null where Enter does what it always does. */
for (const [what, before, after] of [
  [
    'begins the next command',
    `${HEAD}      - timeout: node1|\n    expect:`,
    `${HEAD}      - timeout: node1\n      - \n    expect:`,
  ],
  ['does so after braces', `${HEAD}      - write: {key: x}|`, `${HEAD}      - write: {key: x}\n      - `],
  ['ends the list after an empty one', `${HEAD}      - settle: true\n      - |`, `${HEAD}      - settle: true\n`],
  ['is itself within a command', `${HEAD}      - time|out: node1`, null],
  ['is itself within braces', `${HEAD}      - write: {key: x,|`, null],
  ['is itself where a command goes on below', `${HEAD}      - write:|`, null],
  ['is itself in a step', 'steps:\n  - title: One|', null],
  ['is itself after an empty step', 'steps:\n  - |', null],
]) {
  test(`Enter ${what}`, () => {
    const position = String(before).indexOf('|');
    const text = String(before).replace('|', '');
    const change = enterInList(text, position);
    assert.equal(change && text.slice(0, change.from) + change.insert + text.slice(position), after);
  });
}

test('a dash that is typed by habit after the one that stands there is too many', () => {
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
    'after one of several lines',
    `${HEAD}      - write:\n          k|ey: x\n          value: 1${TAIL}`,
    `      - write:\n          key: x\n          value: 1\n      - `,
  ],
  ['where an empty one stands', `${HEAD}      - settle: true\n      - ${TAIL}|`, `      - settle: true\n      - `],
  ['in an empty list', `|${HEAD}${TAIL.slice(1)}`, '      - '],
  ['in a list that is not set in', `${HEAD}    - settle: true${TAIL}|`, `    - settle: true\n    - `],
]) {
  test(`a button begins another command ${where}`, () => {
    const position = before.indexOf('|');
    const text = before.replace('|', '');
    const change = anotherCommand(text, position);
    const made = change && text.slice(0, change.from) + change.insert + text.slice(change.from);
    assert.equal(made?.slice(made.indexOf(HEAD)), `${HEAD}${after}${TAIL}`);
  });
}

test('where there is no list of commands, none is begun', () => {
  assert.equal(anotherCommand('id: a\n', 3), null);
});
