import assert from 'node:assert/strict';

import { createJoinCard } from '../../../../static/js/features/classroom/join_card.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

test('the QR code is requested for the origin of the page', () => {
  useHappyDom();
  location.href = 'https://class.example:8443/sandbox';
  const card = createJoinCard();
  card.update({ classroom: {}, room: 'abc' });
  const { searchParams } = new URL(card.root.querySelector('img').src);
  assert.equal(searchParams.get('origin'), 'https://class.example:8443');
});
