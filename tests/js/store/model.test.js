import assert from 'node:assert/strict';

import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { advanceModel, createModel, createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { recorded } from '../recorded.js';
import { test } from '../suite.js';

/** Returns a player that follows a recorded run from its start, and the arguments that a model is built from. */
function liveRun(isPlaying = true) {
  const store = createStore();
  store.opened(recorded('sandbox'));
  store.setPlaying({ ...store.playing(), on: isPlaying });
  const player = createPlayer(store.journal(), 0.2);
  player.seek(0);
  player.live(0);
  const inputs = [store, player, createLessonPlayer(player, store.lesson, () => false), createUiState()];
  return { player, inputs, build: () => createModel(...inputs, explain) };
}

const explain = () => null;

test('advancing a model gives the same result as building it again, up to the next event', () => {
  const { player, inputs, build } = liveRun();
  const counts = { advanced: 0, rebuilt: 0 };
  let model = build();
  for (let now = 16; now < 2000; now += 16) {
    player.tick(now);
    const [advanced, built] = [advanceModel(model, ...inputs), build()];
    if (advanced) assert.deepEqual({ ...advanced, may: null, arrow: null }, { ...built, may: null, arrow: null });
    counts[advanced ? 'advanced' : 'rebuilt'] += 1;
    model = advanced ?? built;
  }
  assert.ok(counts.advanced > 0 && counts.rebuilt > 0, JSON.stringify(counts));
});

test('a model is built again once the run is not live', () => {
  const paused = liveRun(false);
  assert.equal(advanceModel(paused.build(), ...paused.inputs), null);
  const { player, inputs, build } = liveRun();
  const model = build();
  player.halt();
  assert.equal(advanceModel(model, ...inputs), null);
});
