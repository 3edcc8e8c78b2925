import assert from 'node:assert/strict';

import { startChallenge } from '../../../../static/js/features/challenge/challenge.js';
import { awaitsHeartbeat, canStep } from '../../../../static/js/features/challenge/progress.js';
import { createUiState } from '../../../../static/js/store/model.js';
import { createPlayer } from '../../../../static/js/store/player.js';
import { createStore } from '../../../../static/js/store/store.js';
import { useFakeDom } from '../../fake_dom.js';
import { recorded } from '../../recorded.js';
import { test } from '../../suite.js';

test('a step needs a message, or a timer that expires by itself on a running node', () => {
  const view = (due, paused = false) => ({ messages: {}, nodes: { a: { paused, timers: { more_votes: { due } } } } });
  assert.equal(canStep(view(50_000)), true);
  assert.equal(canStep(view(null)), false);
  assert.equal(canStep(view(50_000, true)), false);
  assert.equal(canStep({ ...view(null), messages: { 1: {} } }), true);
});

test('Undo is enabled again when a challenge becomes a sandbox', async () => {
  useFakeDom();
  const undo = document.createElement('button');
  document.body = Object.assign(document.createElement('body'), { dataset: { kind: 'challenge' } });
  document.getElementById = () => document.body;
  document.querySelector = (selector) => (selector.includes('undo') ? undo : null);
  globalThis.DOMParser = class {
    parseFromString = () => ({ body: document.createElement('body') });
  };
  const texts = { en: { title: 'A', html: '', goals: [], hints: [] } };
  const challenge = { kind: 'make', count: 0, start: 0, allow: [], needs: [], texts };
  const store = createStore();
  store.opened({ ...recorded('sandbox'), session: { ...recorded('sandbox').session, challenge } });
  const player = createPlayer(store.journal(), 1);
  const page = await startChallenge({ store, player, uiState: createUiState(), storageKey: () => 'attempt' });

  undo.setAttribute('aria-disabled', 'true');
  page.update({ session: {} });
  assert.equal(undo.hasAttribute('aria-disabled'), false);
});

test('an idle cluster waits for a heartbeat only if a leader can reach a node that differs', () => {
  const a = { state: 'leader', term: 2, log: [{ index: 1, term: 2 }] };
  const waits = (b, rest) =>
    awaitsHeartbeat({ messages: {}, links: {}, nodes: { a, b: { ...a, state: 'follower', ...b } }, ...rest });
  assert.equal(waits({}), false);
  assert.equal(waits({ term: 1 }), true);
  assert.equal(waits({ log: [{ index: 1, term: 1 }] }), true);
  assert.equal(waits({ term: 1, crashed: true }), false);
  assert.equal(waits({ term: 1 }, { links: { 'a>b': { cut: true } } }), false);
  assert.equal(waits({ term: 1 }, { messages: { 1: {} } }), false);
});
