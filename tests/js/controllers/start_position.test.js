import assert from 'node:assert/strict';
import {
  comparisonToRestore,
  goToEvent,
  goToStep,
  isOutsideStep,
} from '../../../static/js/controllers/start_position.js';
import { test } from '../suite.js';

const lesson = /** @type {any} */ ({ id: 'x', steps: [{}, {}, {}, {}] });

test('clamps an out-of-range step and shows a notice', () => {
  /** @type {Array<[string|undefined, number, RegExp|null]>} */
  const cases = [
    [undefined, 0, null],
    ['2', 1, null],
    ['99', 3, /^Step 99 does not exist\. This lesson has 4 steps\. Showing step 4\.$/],
    ['0', 0, /Step 0 does not exist\. .* Showing step 1/],
  ];
  for (const [asked, index, line] of cases) {
    const uiState = { notice: /** @type {string|null} */ (null) };
    let at = -1;
    goToStep(lesson, { go: (to) => void (at = to) }, uiState, asked);
    assert.equal(at, index);
    if (line) assert.match(String(uiState.notice), line);
    else assert.equal(uiState.notice, null);
  }
});

test('detects an outdated URL whose event is outside its step', () => {
  const lesson = /** @type {any} */ ({ steps: [{ end: 10 }, { end: 20 }, { end: 20 }, { end: 35 }] });
  /** @type {Array<[string|undefined, number, boolean]>} */
  const cases = [
    ['2', 9, true],
    ['2', 10, true],
    ['2', 11, false],
    ['2', 20, false],
    ['2', 21, true],
    ['3', 20, false],
    ['3', 24, true],
    ['1', 0, false],
    ['4', 40, true],
    ['9', 40, false],
    [undefined, 40, false],
    ['', 40, false],
  ];
  for (const [step, event, outside] of cases) {
    assert.equal(isOutsideStep(lesson, step, event), outside, `${step}, ${event}`);
  }
  assert.equal(isOutsideStep(null, '2', 9), false, 'a sandbox has no steps');
});

test('shows a notice for an event past the end, worded differently for lessons and live rooms', () => {
  /** @type {Array<[number, boolean, RegExp|null]>} */
  const cases = [
    [0, true, null],
    [40, true, null],
    [41, true, /^Event 41 does not exist\. Showing the last event in this lesson, event 40\.$/],
    [41, false, /^Event 41 has not happened yet\. Showing the latest event \(40\) instead\.$/],
  ];
  for (const [asked, whole, line] of cases) {
    const uiState = { notice: /** @type {string|null} */ (null) };
    let at = -1;
    const player = {
      seekSeq: (/** @type {number} */ to) => void (at = to),
      journal: () => /** @type {any} */ ({ last: () => 40 }),
    };
    goToEvent(player, uiState, asked, whole);
    assert.equal(at, asked);
    if (line) assert.match(String(uiState.notice), line);
    else assert.equal(uiState.notice, null);
  }
  const uiState = { notice: 'said before' };
  goToEvent({ seekSeq: () => {}, journal: () => /** @type {any} */ ({ last: () => 40 }) }, uiState, 41, true);
  assert.equal(uiState.notice, 'said before');
});

test('a reload restores the comparison, falling back to the one in the URL', () => {
  const branches = [{ id: 'main' }, { id: 'b1' }];
  /** @type {Array<[before: string|null|undefined, asked: string|null, found: string|null|undefined]>} */
  const cases = [
    [undefined, null, undefined],
    [undefined, 'paper', 'paper'],
    ['protocol:zab', null, 'protocol:zab'],
    ['protocol:zab', 'paper', 'protocol:zab'],
    [null, 'paper', null],
    ['branch:b1', null, 'branch:b1'],
    ['branch:b2', null, null],
  ];
  for (const [compare, asked, found] of cases) {
    const before = { room: 'r', branch: 'main', seq: 9, step: 0, rate: 1, answers: {}, compare };
    assert.equal(comparisonToRestore(before, asked, branches), found, `${compare}, ${asked}`);
  }
  assert.equal(comparisonToRestore(null, 'paper', branches), 'paper');
});
