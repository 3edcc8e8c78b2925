import assert from 'node:assert/strict';
import test from 'node:test';
import { nextButton } from '../../../static/js/lib/next_button.js';

const LESSON = {
  steps: [
    { index: 0, end: 4 },
    { index: 1, end: 9 },
  ],
};

for (const { when, says, ...where } of [
  { when: 'before the last step', step: 0, seq: 4, says: 'lesson.next' },
  { when: 'while the last step is played', step: 1, seq: 6, says: 'lesson.complete' },
  { when: 'after the last step', step: 1, seq: 9, says: 'lesson.finish' },
  { when: "during the last step's outcome", step: 1, seq: 5, aside: {}, says: 'lesson.finish' },
  { when: 'outside the lesson', step: -1, seq: 6, lesson: null, says: 'lesson.next' },
]) {
  test(`the Next button shows ${says} ${when}`, () => {
    assert.equal(nextButton(/** @type {any} */ ({ lesson: LESSON, aside: null, ...where })), says);
  });
}
