import assert from 'node:assert/strict';

import { newStepEdit } from '../../../../static/js/features/editor/step_list.js';
import { test } from '../../suite.js';

const NEW = '\n\n  - title: N\n    say: n';

/** Each case has the text before and after a step is added. The cursor is at the |. */
for (const [what, before, after] of [
  [
    'after the step at the cursor',
    'steps:\n  - a: |1\n    do:\n      - b\n\n  - c: 2',
    `steps:\n  - a: 1\n    do:\n      - b${NEW}\n\n  - c: 2`,
  ],
  [
    'last if the cursor is above',
    '|id: a\nsteps:\n  - a: 1\n  - b: 2\nrecap: r',
    `id: a\nsteps:\n  - a: 1\n  - b: 2${NEW}\nrecap: r`,
  ],
  ['last if the cursor is below', 'steps:\n  - a: 1\n\ntry:\n  - t|', `steps:\n  - a: 1${NEW}\n\ntry:\n  - t`],
  [
    'with the indentation of the list',
    'steps: # s\n\n# one\n- a: 1|',
    'steps: # s\n\n# one\n- a: 1\n\n- title: N\n  say: n',
  ],
  ['to an empty list', 'steps: []|\nrecap: r', 'steps:\n  - title: N\n    say: n\nrecap: r'],
  ['to a text without steps', 'id: a|', 'id: a\nsteps:\n  - title: N\n    say: n\n'],
]) {
  test(`adds a step ${what}`, () => {
    const text = before.replace('|', '');
    const { from, to, insert } = newStepEdit(text, before.indexOf('|'), '- title: N\n  say: n\n');
    assert.equal(text.slice(0, from) + insert + text.slice(to), after);
  });
}
