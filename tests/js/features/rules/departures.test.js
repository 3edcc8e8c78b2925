import assert from 'node:assert/strict';

import { isDeparture } from '../../../../static/js/queries/run/departures.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { violationAt } from '../../../../static/js/store/violations.js';
import { createViolation } from '../../../../static/js/views/banners/violation.js';
import { openRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

const options = { rules: { commit: 'replicas >= nodes / 2 and entryTerm == currentTerm' } };

test('a commit on half of the nodes is a departure from Figure 2, but only under a changed rule', async () => {
  const room = await openRoom({ sandbox: { nodes: 4, seed: 1, options } });
  await room.run({ timeout: 'node1' }, { advance: 100 }, { crash: 'node3' }, { crash: 'node4' });
  await room.run({ write: { key: 'x', value: 1 } }, { advance: 100 });
  const banner = document.createElement('div');
  createViolation(banner, () => {}).update(room.model(), null);
  assert.equal(banner.querySelector('strong').textContent, t('violation.departure'));
  assert.doesNotMatch(texts('#stage')[0], new RegExp(t('card.alarm.early.short'), 'i'));
  assert.equal(isDeparture(room.model().violation, { options: {} }), false);
});

test('a later departure does not hide real harm', () => {
  const events = ['Election Safety', 'One vote a term'].map((property, index) => ({
    seq: index + 1,
    kind: 'invariant_violated',
    data: { property },
  }));
  assert.equal(violationAt({ events }, 2, [], { options }), events[0]);
});
