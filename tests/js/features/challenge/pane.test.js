/** Tests the challenge pane's buttons and the solutions that it stores and offers, with the real server and a fake clock. */

import assert from 'node:assert/strict';

import { wireRoom } from '../../../../static/js/controllers/wiring.js';
import { startChallenge } from '../../../../static/js/features/challenge/challenge.js';
import { readResults, storeResult } from '../../../../static/js/saved/challenge_progress.js';
import { createCursors } from '../../../../static/js/store/cursors.js';
import { createLessonPlayer } from '../../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../../static/js/store/model.js';
import { createPlayer } from '../../../../static/js/store/player.js';
import { createStore } from '../../../../static/js/store/store.js';
import { createViews } from '../../../../static/js/views/index.js';
import { useHappyDom } from '../../happy_dom.js';
import { createNetwork } from '../../playback/network.js';
import { all, texts } from '../../room_page.js';
import { createStorage } from '../../saved/own_lessons.js';
import { test } from '../../suite.js';
import { until } from '../../until.js';

const noop = () => {};

/** Opens a built-in challenge with its pane and its title. `move` and `press` wait until the result has been judged. */
async function openChallenge(context, id, { query = '', isReplay = false, best = null } = {}) {
  useHappyDom();
  const { DOMParser, Range, Text } = window;
  Object.assign(globalThis, { localStorage: createStorage(), DOMParser, Range, Text });
  window.history.replaceState(null, '', `/challenge/${id}${query}`);
  document.body.dataset.kind = 'challenge';
  document.body.innerHTML = `<header id="header"><a class="brand"></a></header><section id="lesson"></section>
    <div class="tools"><button data-tool="undo"></button></div>`;
  if (best) storeResult(id, best);
  const network = await createNetwork();
  context.after(network.close);

  const [store, uiState] = [createStore(), createUiState()];
  const player = createPlayer(store.journal(), 1);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  const page = { store, player, lessonPlayer, uiState, now: network.now, changed: noop };
  const followed = {
    asked: { kind: 'challenge' },
    event: () => null,
    cursors: createCursors(player, lessonPlayer, store),
    autosave: { scheduleSave: noop },
    entered: () => null,
    welcome: noop,
  };
  const link = network.createLink('student', () => ({}));
  const { room, createActions } = wireRoom(page, link, { fresh: { challenge: id } }, followed, () => ({}));
  createActions({}, {}, {});
  room.start();
  await network.advance();
  const view = startChallenge({ ...page, room, isReplay, storedHints: 0, storageKey: () => 'attempt' });
  const model = () => createModel(store, player, lessonPlayer, uiState, () => null);

  async function waitUntilReady() {
    const end = network.now() + 30_000;
    do {
      assert.ok(network.now() < end, 'the pane stays busy');
      await network.advance();
      player.tick(network.now());
      view.update(model());
    } while (all('.challenge[data-busy]').length > 0);
  }

  await waitUntilReady();
  return {
    model,
    move(command) {
      view.handlers.command({ command });
      return waitUntilReady();
    },
    undo() {
      view.handlers.undo({});
      return waitUntilReady();
    },
    press(label) {
      const button = all('.challenge-actions button').find((each) => each.textContent === label);
      assert.ok(button, `${label} is not among ${texts('.challenge-actions button')}`);
      button.click();
      return waitUntilReady();
    },
  };
}

/** Returns the numbers of met goals and of moves that the pane shows. */
const progress = () => [all('[role=progressbar]')[0].getAttribute('aria-valuenow'), ...texts('.challenge-moves b')];

test.slow('a challenge is solved after a reset, a pause and a step, and leads to the next one', async (context) => {
  const { model, move, press } = await openChallenge(context, 'skip-the-log-check');
  const inFlight = () => Object.keys(model().view.messages).length;
  await move({ crash: 'leader' });
  assert.deepEqual(progress(), ['0', '1']);
  await press('Reset');
  assert.deepEqual(progress(), ['0', '0']);

  await move({ restart: 'node3' });
  await press('Pause');
  await move({ timeout: 'node3' });
  const { seq } = model();
  assert.equal(inFlight(), 2);
  await press('Step');
  assert.ok(model().seq > seq);
  assert.equal(model().view.nodes.node3.state, 'candidate');
  await press('Resume');
  assert.deepEqual(progress(), ['1', '2']);
  await move({ write: { key: 'x', value: 9, to: 'node3' } });
  assert.deepEqual(texts('.challenge-success h3'), ['Solved in 3 moves']);

  const assign = context.mock.method(location, 'assign', noop);
  await press('Next challenge');
  assert.deepEqual(assign.mock.calls[0].arguments, [`/challenge/${model().session.challenge.next.id}`]);
});

const best = { moves: 3, solution: {}, link: '1.abc' };

/** Returns whether the pane and the title's menu offer to download a stored solution. */
function offers() {
  const menu = document.getElementById('challenge-button-menu');
  menu.showPopover();
  assert.ok(menu.textContent);
  return [texts('.challenge-note').join(), menu.textContent].map((each) => each.includes('Download solution'));
}

test.slow('the pane offers a stored solution until the first move, and the menu still does', async (context) => {
  const { move } = await openChallenge(context, 'two-leaders', { best });
  assert.deepEqual(offers(), [true, true]);
  await move({ timeout: 'node2' });
  assert.deepEqual(offers(), [false, true]);
});

for (const [place, mode] of [
  ["a class's frame", { query: '?framed=1' }],
  ['a replay', { isReplay: true }],
]) {
  test.slow(`a stored solution is not offered in ${place}`, async (context) => {
    await openChallenge(context, 'two-leaders', { best, ...mode });
    assert.deepEqual(offers(), [false, false]);
  });
}

for (const isReplay of [false, true]) {
  test.slow(`a solution counts as progress only outside a replay: isReplay=${isReplay}`, async (context) => {
    const { move } = await openChallenge(context, 'elect-node3', { isReplay });
    await move({ timeout: 'node3' });
    assert.equal(all('.challenge-success').length, 1);
    assert.deepEqual(texts('.lesson-body > .eyebrow'), isReplay ? ['Replay of a solution'] : []);
    assert.deepEqual([...readResults().keys()], isReplay ? [] : ['elect-node3']);
  });
}

test.slow("the client history draws the student's reads, and drops those that are undone", async (context) => {
  const { model, move, undo } = await openChallenge(context, 'new-then-old');
  const root = Object.assign(document.createElement('div'), { id: 'history', hidden: true });
  const pane = [...document.body.children];
  document.body.replaceChildren(root);
  const [history] = createViews(noop);
  document.body.append(...pane);

  async function operations() {
    history.update(model(), null);
    assert.equal(root.hidden, false);
    await until(() => root.hasChildNodes());
    return texts('li', root);
  }
  const readAt = (to) => move({ read: { key: 'x', to } });

  await move({ timeout: 'node2' });
  await readAt('node3');
  assert.deepEqual(await operations(), ['write x=1', 'write x=2 …', 'read x: 1']);
  await undo();
  await readAt('node2');
  await readAt('node3');
  assert.deepEqual(await operations(), ['write x=1', 'write x=2 …', 'read x: 2', 'read x: 1']);
  assert.deepEqual(texts('.challenge-success h3'), ['Solved in 3 moves']);
});
