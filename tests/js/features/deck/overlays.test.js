import assert from 'node:assert/strict';
import { continuesPage } from '../../../../static/js/features/deck/overlays.js';
import { test } from '../../suite.js';

const SHADES = { '.': 255, '#': 0, o: 128 };

/** Returns a page whose picture has a gray pixel for each character. */
const page = (text, picture, label) => ({
  text,
  label,
  pixels: Uint8ClampedArray.from([...picture].flatMap((each) => [SHADES[each], SHADES[each], SHADES[each], 255])),
});

test('a page is an overlay only if the next one loses nothing of it', () => {
  for (const [earlier, later, expected] of [
    [page('Quorums\n2 / 9', '#....'), page('Quorums\nOverlap\n2 / 9', '#.#..'), true],
    [page('Quorums', '#....', '2'), page('Quorums', 'o....', '2'), true],
    [page('Quorums', '#....', '2'), page('Terms', '#....', '2'), false],
    [page('Example', '##...'), page('Example', '#.#..'), false],
    [page('Example', '##...', '2'), page('Example', '#.#..', '3'), false],
    [page('', '.....'), page('Title', '#....'), false],
  ]) {
    assert.equal(continuesPage(earlier, later), expected, JSON.stringify([earlier.text, later.text, later.label]));
  }
});
