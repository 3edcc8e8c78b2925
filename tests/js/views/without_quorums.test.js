import assert from 'node:assert/strict';

import { t } from '../../../static/js/lib/i18n.js';
import { protocolText } from '../../../static/js/queries/cluster/protocol.js';
import { PROTOCOLS } from '../../../static/js/queries/cluster/protocols.js';
import { whyTopic } from '../../../static/js/queries/run/why_topic.js';
import { questionOf } from '../../../static/js/store/question.js';
import { answerFor, summarizeWait } from '../../../static/js/queries/why/answers.js';
import { menuFor } from '../../../static/js/views/stage/menu_items.js';
import { createViolation } from '../../../static/js/views/banners/violation.js';
import { createWhy } from '../../../static/js/views/inspect/why/why.js';
import { WORDS } from '../english.js';
import { all, openRoom, texts } from '../room_page.js';
import { test } from '../suite.js';

const WRITE = { write: { key: 'x', value: 1 } };

const sandbox = (protocol, options = {}) => openRoom({ sandbox: { protocol, options, nodes: 3, seed: 1 } });

/** Returns the title of the violation banner for the state that a room displays. */
function bannerTitle(room) {
  const root = document.createElement('div');
  createViolation(root, () => {}).update(room.model(), null);
  return root.hidden ? null : root.querySelector('strong').textContent;
}

test('every reworded text replaces a shared one and has no placeholder that the shared one lacks', () => {
  const placeholders = (text) => text.match(/\{\w+/g) ?? [];
  const reworded = Object.keys(WORDS.en).filter((key) => key.startsWith('override.'));
  assert.ok(reworded.length > 0);
  for (const key of reworded) {
    const [, name, ...rest] = key.split('.');
    const shared = rest.join('.');
    assert.ok(shared in WORDS.en, key);
    assert.ok(
      placeholders(WORDS.en[key]).every((each) => placeholders(WORDS.en[shared]).includes(each)),
      key,
    );
    assert.notEqual(protocolText(PROTOCOLS[name], shared), protocolText(PROTOCOLS.raft, shared));
  }
});

test('the sides of a partition are labeled only if the protocol has quorums', async () => {
  const labels = [];
  for (const protocol of ['raft', 'primary-backup', '2pc']) {
    const room = await sandbox(protocol);
    await room.run({ isolate: 'node1' });
    assert.ok(all('.wall').length > 0);
    labels.push(/quorum/i.test(texts('.side-name, .wall-name').join()));
  }
  assert.deepEqual(labels, [true, false, false]);
});

test.slow(
  'a lost write is an expected result in primary-backup, but a bug in two-phase commit is a violation',
  async () => {
    const backup = await sandbox('primary-backup');
    await backup.run({ isolate: 'node1' }, WRITE, { advance: 400 });
    assert.equal(bannerTitle(backup), t('violation.expected'));

    const commit = await sandbox('2pc', { bugs: ['abort-when-prepared'] });
    await commit.run(WRITE, { deliver: { type: 'VoteRequest', reply: false } }, { timeout: 'node2' }, { advance: 100 });
    assert.equal(bannerTitle(commit), t('violation.title'));
  },
);

test('"Why?" counts no votes and no quorum in primary-backup', async () => {
  const room = await sandbox('primary-backup', { synchronous: true });
  await room.run({ isolate: 'node1' }, WRITE);
  assert.equal(summarizeWait(room.model(), { about: ['client', 'client'] }, room.model().seq), null);
  await room.run({ advance: 400 });
  const takeover = room.model().events.findLast(({ kind }) => kind === 'role_changed');
  assert.equal(answerFor(room.model(), takeover).summary, null);
});

test("a participant's menu toggles its vote, and offers only what it can do", async () => {
  const room = await sandbox('2pc');
  const items = () => menuFor(room.model(), { kind: 'node', id: 'node2' }).items;
  const toggle = () => items().find(({ commands }) => commands?.[0].option).commands;
  assert.ok(items().find(({ commands }) => commands?.[0].timeout).why);
  assert.ok(!items().some(({ form }) => form === 'read'));
  const phases = [];
  for (let i = 0; i < 2; i += 1) {
    await room.run(...toggle(), WRITE, { advance: 100 });
    phases.push(room.model().view.nodes.node3.phase);
  }
  assert.deepEqual(phases, ['aborted', 'committed']);
});

for (const [protocol, role] of [
  ['primary-backup', 'primary'],
  ['2pc', 'participant'],
]) {
  test.slow(`with running timers, the last of three nodes in ${protocol} ends up as a ${role}`, async () => {
    const room = await sandbox(protocol);
    await room.run({ crash: 'node1' }, { crash: 'node3' });
    await room.run({ advance: 2000 });
    assert.equal(room.model().view.nodes.node2.state, role);
  });
}

test('"Why this state?" on a blocked participant leads with what it is waiting for', async () => {
  const room = await openRoom({ lesson: 'two-phase-commit' });
  const at = room.store.lesson().steps[7].end;
  const say = room.model().events.findLast(({ kind }) => kind === 'prepared').say;
  const root = document.body.appendChild(document.createElement('div'));
  createWhy(root, () => {}).update({
    ...room.model(),
    explain: (event) => ({ text: event.say === say ? 'the wait' : 'an event' }),
    question: questionOf(whyTopic('node', 'node2'), room.store.journal(), at),
    waits: { branch: room.model().branch, found: [{ about: ['node', 'node2'], say }], problem: null },
  });
  assert.deepEqual(texts('h3, .why-answer', root), [t('why.node.waiting', { node: 'node2' }), 'the wait']);
});
