/** Tests which color goes behind a transparent picture. */

import assert from 'node:assert/strict';
import { chooseBackdrop } from '../../../../../static/js/features/editor/steps/picture_backdrop.js';
import { test } from '../../../suite.js';

const SIZE = 100;
const [WHITE, BLACK, BLUE] = [
  [255, 255, 255],
  [0, 0, 0],
  [40, 110, 230],
];

/** Each shape says whether it covers a pixel. */
const slash = (left) => (x, y) => y < 30 && x - y >= left && x - y < left + 3;
const box = (left, right) => (x) => x >= left && x < right;
const gridlines = (x, y) => x % 10 === 0 || y % 10 === 0;

/** Paints pairs of a color and a shape, in order, on a transparent picture. */
function paint(...layers) {
  const data = new Uint8ClampedArray(4 * SIZE * SIZE);
  for (const [color, covers] of layers) {
    for (let at = 0; at < SIZE * SIZE; at += 1)
      if (covers(at % SIZE, Math.floor(at / SIZE))) data.set([...color, 255], 4 * at);
  }
  return { data, width: SIZE, height: SIZE };
}

const whiteText = [WHITE, slash(2)];
const blackText = [BLACK, slash(40)];
const blueBox = [BLUE, box(75, 100)];

for (const [picture, layers, expected] of [
  ['white text beside a colored shape', [whiteText, blueBox], 'black'],
  ['black text beside a colored shape', [blackText, blueBox], 'white'],
  ['white text on a colored shape', [[BLUE, box(0, 38)], whiteText, blackText], 'white'],
  ['black text on a white box', [[WHITE, box(38, 75)], blackText], 'white'],
  ['black text and faint gridlines', [[WHITE, gridlines], blackText], 'white'],
  ['both white and black text', [whiteText, blackText], undefined],
]) {
  test(`a picture with ${picture} gets ${expected ?? 'no'} backdrop`, () => {
    assert.equal(chooseBackdrop(paint(...layers)), expected);
  });
}
