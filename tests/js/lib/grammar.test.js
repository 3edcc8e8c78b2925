import assert from 'node:assert/strict';

import '../english.js';
import { messageType } from '../../../static/js/queries/cluster/messages.js';
import { inflect, t } from '../../../static/js/lib/i18n.js';
import { test } from '../suite.js';

test('inflects a word to agree with a number or a list', () => {
  const forms = [1, '1', ['A'], 0, 2, '1.5', ['A', 'B']].map((n) => inflect('{n|vote|votes}', { n }));
  assert.deepEqual(forms, ['vote', 'vote', 'vote', 'votes', 'votes', 'votes', 'votes']);
});

test('inflects the words of a translation', () => {
  assert.match(t('side.nodes', { here: 1, of: 1 }), /1 node$/);
  assert.match(t('side.nodes', { here: 1, of: 2 }), /2 nodes$/);
});

test('names a reply differently from its request', () => {
  assert.equal(messageType({ type: 'Prepare', reply: false }), 'Prepare');
  assert.equal(messageType({ type: 'Prepare', reply: true }), t('message.reply', { type: 'Prepare' }));
});
