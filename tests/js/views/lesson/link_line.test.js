import assert from 'node:assert/strict';
import { linkLine } from '../../../../static/js/views/lesson/link_line.js';
import { test } from '../../suite.js';

const FROM = { x: 0, y: 100 };
const CARD = { left: 400, top: 200, right: 700, bottom: 370 };
const FIELD = { left: 410, top: 300, right: 500, bottom: 320 };

test('the line runs from the margin to the left edge of its object', () => {
  assert.match(linkLine(FROM, FIELD, [CARD]) ?? '', /^M0 100C.* 400 310H410$/);
});

test('there is no line if another card is in the way', () => {
  assert.equal(linkLine(FROM, FIELD, [CARD, { left: 150, top: 150, right: 250, bottom: 260 }]), null);
});

test('there is no line across the contents of the card that holds the object', () => {
  assert.equal(linkLine(FROM, { ...FIELD, left: 600, right: 690 }, [CARD]), null);
});

test('there is no line to an object that is not to the right of the text', () => {
  assert.equal(linkLine({ x: 450, y: 600 }, FIELD, [CARD]), null);
});
