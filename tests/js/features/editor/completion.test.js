import assert from 'node:assert/strict';

import { nodesOf, contextAt, suggestions, defaultValue } from '../../../../static/js/features/editor/completion.js';
import { test } from '../../suite.js';

/** A reduced version of the lesson schema. */
const SCHEMA = {
  type: 'object',
  required: ['id', 'steps'],
  properties: {
    id: { type: 'string' },
    level: { enum: ['beginner', 'advanced'] },
    cluster: { type: 'object', properties: { nodes: { type: 'integer' }, timers: { enum: ['manual', 'auto'] } } },
    steps: {
      type: 'array',
      items: {
        type: 'object',
        properties: {
          title: { type: 'string', description: 'a short title' },
          do: { anyOf: [{ $ref: '#/$defs/command' }, { type: 'array', items: { $ref: '#/$defs/command' } }] },
          expect: {
            type: 'object',
            properties: { leader: { type: 'string' } },
            patternProperties: {
              '^node': {
                type: 'object',
                properties: { state: { enum: ['leader', 'follower'] }, crashed: { type: 'boolean' } },
              },
            },
          },
        },
      },
    },
  },
  $defs: {
    command: {
      oneOf: [
        {
          type: 'object',
          description: 'its timer fires',
          properties: { timeout: { type: 'string' } },
          required: ['timeout'],
        },
        { type: 'object', description: 'heals links', properties: { heal: { const: true } }, required: ['heal'] },
      ],
    },
  },
};

/** @param {string} text The text, with | marking the cursor. @returns {string[]} */
function offered(text) {
  const position = text.indexOf('|');
  const context = contextAt(text.replace('|', ''), position);
  return context ? suggestions(SCHEMA, context, ['node1', 'node2']).map(({ label }) => label) : [];
}

for (const [name, text, wanted] of /** @type {Array<[string, string, string[]]>} */ ([
  ['lesson keys, required ones first', '|', ['id', 'steps', 'level', 'cluster']],
  ['no key twice', 'id: a\nlevel: beginner\n|', ['steps', 'cluster']],
  ['enum values', 'level: |', ['beginner', 'advanced']],
  ['keys of a nested mapping', 'cluster:\n  |', ['nodes', 'timers']],
  ['keys in braces', 'cluster: {nodes: 3, |', ['timers']],
  ['values in braces', 'cluster: {timers: |', ['manual', 'auto']],
  ['keys of a step', 'steps:\n  - |', ['title', 'do', 'expect']],
  ['the remaining keys of a step', 'steps:\n  - title: A\n    |', ['do', 'expect']],
  ['all keys in a second step', 'steps:\n  - title: A\n  - |', ['title', 'do', 'expect']],
  ['keys of an unindented step', 'id: a\nsteps:\n- title: A\n- title: B\n  |', ['do', 'expect']],
  ['keys of a new unindented step', 'steps:\n- title: A\n  do:\n  - heal: true\n- |', ['title', 'do', 'expect']],
  ['commands in an unindented list', 'steps:\n- title: A\n  do:\n  - heal: true\n  - |', ['timeout', 'heal']],
  ['step keys after an unindented list', 'steps:\n- title: A\n  do:\n  - heal: true\n  |', ['expect']],
  ['commands in a list', 'steps:\n  - do:\n      - |', ['timeout', 'heal']],
  ['commands in brackets and braces', 'steps:\n  - do: [{|', ['timeout', 'heal']],
  ['the value of a command', 'steps:\n  - do: {heal: |', ['true']],
  ['nodes as values', 'steps:\n  - do:\n      - timeout: |', ['node1', 'node2']],
  ['nodes as keys', 'steps:\n  - expect:\n      |', ['leader', 'node1', 'node2']],
  ['fields of a node', 'steps:\n  - expect:\n      node1: {|', ['state', 'crashed']],
  ['true or false', 'steps:\n  - expect:\n      node1:\n        crashed: |', ['true', 'false']],
  ['nothing in a comment', 'id: a # |', []],
])) {
  test(`completion offers ${name}`, () => {
    assert.deepEqual(offered(text), wanted);
  });
}

test('a suggested command includes its description', () => {
  const context = /** @type {import('../../../../static/js/features/editor/completion.js').CursorContext} */ (
    contextAt('steps:\n  - do: {', 16)
  );
  assert.equal(suggestions(SCHEMA, context)[0].detail, 'its timer fires');
});

test('a description is shown without its backticks', () => {
  const root = { properties: { within: { description: 'at most `within` ms', enum: [1] } } };
  for (const text of ['wi', 'within: ']) {
    assert.equal(suggestions(root, contextAt(text, text.length))[0].detail, 'at most within ms');
  }
});

test('completes a command with a default value if one is known', () => {
  /** @type {Array<[text: string, key: string, value: string]>} */
  const cases = [
    ['steps:\n  - do:\n      - ', 'heal', 'true'],
    ['steps:\n  - do:\n      - ', 'timeout', 'S1'],
    ['steps:\n  - do: [{', 'timeout', 'S1'],
    ['steps:\n  - ', 'title', ''],
    ['', 'id', ''],
  ];
  for (const [text, key, value] of cases) {
    const context = /** @type {import('../../../../static/js/features/editor/completion.js').CursorContext} */ (
      contextAt(text, text.length)
    );
    assert.equal(defaultValue(SCHEMA, context, key, ['S1', 'S2']), value, `${text}${key}`);
  }
});

test('offers no completions inside a block scalar', () => {
  assert.equal(contextAt('steps:\n  - say: |\n      a', 25), null);
});

test("reads the node names from a lesson's text", () => {
  assert.deepEqual(nodesOf('cluster: {nodes: 2}'), ['node1', 'node2']);
  assert.deepEqual(nodesOf('cluster:\n  nodes: [A, "B"]'), ['A', 'B']);
  assert.deepEqual(nodesOf(''), ['node1', 'node2', 'node3']);
});

test('completes the allowed commands and the solution of a challenge', () => {
  const commands = SCHEMA.properties.steps.items.properties.do;
  const allow = { type: 'array', items: { enum: ['crash', 'heal'] } };
  const root = { ...SCHEMA, properties: { challenge: { properties: { allow, solution: commands } } } };
  const at = (/** @type {string} */ text) => /** @type {any} */ (contextAt(text, text.length));
  assert.deepEqual(
    suggestions(root, at('challenge:\n  allow: [crash, he')).map(({ label, isKey }) => [label, isKey]),
    [
      ['crash', false],
      ['heal', false],
    ],
  );
  assert.equal(defaultValue(root, at('challenge:\n  solution:\n    - he'), 'heal', []), 'true');
});
