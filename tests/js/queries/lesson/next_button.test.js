import assert from 'node:assert/strict';
import { forwardLabel, nextButton, upcomingMove } from '../../../../static/js/queries/lesson/next_button.js';
import { test } from '../../suite.js';

const LESSON = {
  recap: 'Quorums overlap.',
  steps: [
    { index: 0, end: 4 },
    { index: 1, end: 9 },
  ],
};

for (const { when, expected, ...where } of [
  { when: 'before the last step', step: 0, seq: 4, expected: 'lesson.next' },
  { when: 'while the last step is played', step: 1, seq: 6, expected: 'lesson.complete' },
  { when: 'while a step is paused', step: 0, seq: 2, partway: true, expected: 'lesson.complete' },
  { when: 'after the last step', step: 1, seq: 9, expected: 'lesson.finish' },
  { when: "during the last step's outcome", step: 1, seq: 5, aside: {}, expected: 'lesson.finish' },
  { when: 'if no summary follows', step: 1, seq: 9, lesson: { ...LESSON, recap: '' }, expected: 'lesson.last' },
  { when: 'outside the lesson', step: -1, seq: 6, lesson: null, expected: 'lesson.next' },
]) {
  test(`the Next button shows ${expected} ${when}`, () => {
    assert.equal(nextButton(/** @type {any} */ ({ lesson: LESSON, aside: null, ...where })), expected);
  });
}

/** Returns the move that the button names before a step with these commands, each of which reaches node3. */
function moveBefore(commands, { current = {}, next = {}, hidden, ...more } = {}) {
  const events = commands.flatMap((command) => [{ kind: 'command', data: { command } }, { node: 'node3' }]);
  const lesson = { steps: [current, { start: 1, end: events.length, ...next }] };
  const model = { lesson, step: 0, answers: {}, classroom: { question: null }, ...more };
  return upcomingMove(model, (seq) => events[seq - 1] && { seq, ...events[seq - 1] }, hidden);
}

test('the move is the first fault or repair, or else the first write or timeout, or else the first read', () => {
  const [write, read] = [{ write: { key: 'x', value: 0 } }, { read: { key: 'x' } }];
  for (const [commands, name, nodes] of [
    [[write, { crash: 'a' }, { heal: true }], 'crash', ['a']],
    [[read, write, { timeout: 'a' }], 'write', ['node3']],
    [[{ settle: true }, read], 'read', ['node3']],
    [
      [
        {
          partition: [
            ['a', 'b'],
            ['c', 'd', 'e'],
          ],
        },
      ],
      'partition',
      ['a', 'b'],
    ],
    [[{ cut: { from: 'b', to: 'a' } }], 'cut.oneway', ['b', 'a']],
    [[{ heal: { from: 'b', to: 'a' } }], 'heal.link', ['b', 'a']],
    [[{ heal: 'a' }], 'reconnect', ['a']],
    [[{ pause: { disk: 'a' } }], 'pause.disk', ['a']],
  ]) {
    const move = moveBefore(commands);
    assert.deepEqual([move.key, move.nodes], [`lesson.move.${name}`, nodes]);
  }
  assert.equal(moveBefore([{ settle: true }]), null);
  assert.equal(moveBefore([write], { next: { end: 5 } }), null, 'the page lacks some of the events');
});

test('no move is named if it could answer a question', () => {
  const [question, withheld, answers] = [{ answer: 'yes' }, {}, { 0: 0 }];
  for (const [situation, isNamed] of [
    [{ current: { ask: question } }, false],
    [{ current: { predict: question } }, false],
    [{ current: { ask: withheld }, answers }, false],
    [{ current: { ask: question }, answers }, true],
    [{ classroom: { question: { open: true } } }, false],
    [{ next: { ask: question } }, false],
    [{ next: { predict: question } }, true],
  ]) {
    assert.equal(moveBefore([{ crash: 'a' }], situation) !== null, isNamed, JSON.stringify(situation));
  }
});

test("no move is named after a prediction's answer has played it", () => {
  assert.equal(moveBefore([{ crash: 'a' }], { current: { predict: { answer: 'yes' } }, answers: { 0: 0 } }), null);
});

test('a timeout is not named before the lesson has introduced time', () => {
  assert.equal(moveBefore([{ timeout: 'a' }], { hidden: ['time'] }), null);
  assert.notEqual(moveBefore([{ timeout: 'a' }]), null);
  assert.notEqual(moveBefore([{ crash: 'a' }], { hidden: ['time'] }), null);
});

test('only "Next step" is followed by the move', () => {
  const move = moveBefore([{ crash: 'node1' }]);
  assert.equal(forwardLabel('lesson.next', move), 'Next step: crash node1');
  assert.equal(forwardLabel('lesson.skip', move), forwardLabel('lesson.skip', null));
});
