import assert from 'node:assert/strict';

import { isQuiet } from '../../../../static/js/queries/cluster/message_weight.js';
import {
  messageContents,
  messageDetail,
  messageLabel,
  verdictOf,
} from '../../../../static/js/queries/cluster/messages.js';
import { PROTOCOLS } from '../../../../static/js/queries/cluster/protocols.js';
import { NO_KNOWLEDGE, learn } from '../../../../static/js/store/knowledge.js';
import { event } from '../../recorded.js';
import { test } from '../../suite.js';

/** @type {any} */
const OTHER = { family: 'other', lacks: ['logs', 'term'], messages: {}, verdicts: {} };

test("a message does not take the meaning of another protocol's type with the same name", () => {
  const types = Object.values(PROTOCOLS).flatMap(({ messages }) => Object.keys(messages));
  for (const type of types) {
    for (const reply of [false, true]) {
      /** @type {any} */
      const message = { id: 1, type, reply, from: 'a', to: 'b', term: 0, key: 'x', promised: false };
      assert.equal(messageLabel(message, OTHER), reply ? `${type} reply` : type);
      assert.equal(messageDetail(message, OTHER), 'key x · promised false');
      assert.equal(verdictOf(message, OTHER), reply ? 'neutral' : null);
      assert.ok(!isQuiet(message, OTHER));
      assert.equal(learn(NO_KNOWLEDGE, event(1, { kind: 'message_delivered', data: message }), OTHER).a.role, null);
    }
  }
});

test('a reply has a verdict only if its protocol declares one', () => {
  const declaring = { ...OTHER, verdicts: { Prepare: 'yes' } };
  /** @param {any} fields @param {any} protocol */
  const verdict = (fields, protocol) => verdictOf({ type: 'Prepare', reply: true, ...fields }, protocol);
  assert.equal(verdict({ yes: true }, declaring), 'yes');
  assert.equal(verdict({ yes: false }, declaring), 'no');
  assert.equal(verdict({ type: 'Commit', yes: false }, declaring), 'neutral');
  assert.equal(verdict({ term: 2, requestTerm: 1, readIndex: null }, OTHER), 'neutral');
  for (const name of ['raft', 'paxos', 'multipaxos', 'zab'])
    assert.equal(verdict({ type: 'Other' }, PROTOCOLS[name]), 'yes');
  assert.equal(verdict({ type: 'VoteRequest', prepared: false }, PROTOCOLS['2pc']), 'no');
});

test('lists and maps appear in the menu of a message, but not on its envelope', () => {
  const copy = { type: 'Copy', term: 2, version: 0, backups: ['node3', 'node4'], store: { x: 7, y: 'a' } };
  assert.equal(messageDetail(copy, PROTOCOLS['primary-backup']), 'epoch 2 · version 0');
  assert.deepEqual(messageContents(copy), ['version 0', 'backups [node3, node4]', 'store {x: 7, y: a}']);
  const forward = { type: 'Forward', term: 2, write: { set: { x: 1 } } };
  assert.equal(messageDetail(forward, PROTOCOLS['primary-backup']), 'epoch 2 · write x=1');
});
