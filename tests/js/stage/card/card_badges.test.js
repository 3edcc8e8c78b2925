import assert from 'node:assert/strict';

import { setLanguage, t } from '../../../../static/js/lib/i18n.js';
import { WORDS, useEnglish } from '../../english.js';
import { all, nodes, openRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

const WRITE = { write: { key: 'x', value: 1 } };
const SETTLE = { settle: true };
const PREPARE = { deliver: { type: 'VoteRequest', reply: false, to: 'node2' } };

const sandbox = (protocol, options = {}) => openRoom({ sandbox: { protocol, options, nodes: 3, seed: 1 } });

const cardOf = (id) => all(`#stage .node[data-node="${id}"]`)[0];

/** Returns the color class, the word and the icon of a node's large badge. */
function badgeOf(id) {
  const [badge] = all('.phase-badge', cardOf(id));
  return [badge.getAttribute('data-phase'), badge.textContent, badge.querySelector('path')?.getAttribute('d')];
}

test('uncertain, committed and aborted participants differ in color, word and icon', async () => {
  const room = await sandbox('2pc');
  const badges = [];
  for (const commands of [[WRITE, PREPARE], [SETTLE], [{ option: { node: 'node3', vote_no: true } }, WRITE, SETTLE]]) {
    await room.run(...commands);
    badges.push(badgeOf('node2'));
  }
  assert.deepEqual(
    badges.map(([tone]) => tone),
    ['waiting', 'committed', 'aborted'],
  );
  assert.equal(new Set(badges.flat().filter(Boolean)).size, 9);
});

test('a primary shows waitingFor only while it waits, and its store is larger than its name', async () => {
  const room = await sandbox('primary-backup', { synchronous: true });
  await room.run(WRITE, SETTLE);
  assert.deepEqual(texts('#stage [data-field=waitingFor]'), []);
  const sizeOf = (selector) => Number(cardOf('node1').querySelector(selector).getAttribute('font-size'));
  assert.ok(sizeOf('[data-key=x] text') > sizeOf('.card-name'));
  await room.run({ isolate: 'node3' }, WRITE, SETTLE);
  assert.equal(badgeOf('node1')[0], 'waiting');
  assert.equal(all('.phase-badge').length, 1);
});

test.slow(
  'the Chinese cards of two-phase commit and primary-backup have no English but node names',
  async (context) => {
    context.after(useEnglish);
    setLanguage('zh', WORDS.zh);
    for (const protocol of ['2pc', 'primary-backup']) {
      const room = await sandbox(protocol, protocol === '2pc' ? {} : { synchronous: true });
      for (const commands of [[], [WRITE, { advance: 15 }], [SETTLE], [{ isolate: 'node3' }, WRITE, SETTLE]]) {
        await room.run(...commands);
        const shown = texts('#stage .node text').join(' ');
        assert.doesNotMatch(shown.replaceAll('node', ''), /[a-z]{2}/i);
      }
    }
  },
);

test.slow('only a node with a bug of its own is marked, also for a screen reader', async () => {
  const room = await sandbox('raft');
  const marked = () => all('[data-badge=buggy]').map((each) => each.closest('.node').getAttribute('data-node'));
  await room.run({ option: { node: 'node2', bugs: ['vote-twice'] } });
  assert.deepEqual(marked(), ['node2']);
  assert.equal(nodes('node2', t('node.buggy.vote-twice')).length, 1);
  await room.run({ option: { node: 'node2', bugs: [] } }, { option: { bugs: ['vote-twice'] } });
  assert.deepEqual(marked(), []);
});
