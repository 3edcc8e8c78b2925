import assert from 'node:assert/strict';

import { setLanguage, t } from '../../../static/js/lib/i18n.js';
import { createPhrases } from '../../../static/js/queries/words/phrases.js';
import { PHRASES, WORDS, useEnglish } from '../english.js';
import { test } from '../suite.js';

test('Chinese sentences call the default client what the picture calls it, and keep other names', (context) => {
  context.after(useEnglish);
  setLanguage('zh', WORDS.zh);
  const name = t('client.name');
  const caption = (client) =>
    createPhrases(PHRASES.zh)({ say: ['client_request.set', { client, node: 'node1', key: 'x', value: '甲 乙' }] })
      .text;
  assert.equal(caption('client'), caption('ann').replace('ann ', name));
  assert.ok(caption('client').includes('甲 乙'));
  assert.equal(t('menu.client', { client: 'client' }), name);
});
