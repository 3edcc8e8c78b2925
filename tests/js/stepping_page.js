// A paused sandbox's controllers and transport bar, with a real room behind them.

import { createHandlers } from '../../static/js/controllers/actions.js';
import { withClassActions } from '../../static/js/controllers/class/actions.js';
import { withLessonActions } from '../../static/js/controllers/lesson_actions.js';
import { createDispatch } from '../../static/js/controllers/dispatch.js';
import { createLessonPlayer } from '../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../static/js/store/model.js';
import { createPlayer } from '../../static/js/store/player.js';
import { createStore } from '../../static/js/store/store.js';
import { actionFor } from '../../static/js/ui/keys.js';
import { createPhrases } from '../../static/js/queries/words/phrases.js';
import { createLastLine } from '../../static/js/views/story/last_line.js';
import { stepText } from '../../static/js/views/story/last_step.js';
import { createTransport } from '../../static/js/views/playback/transport.js';
import { PHRASES } from './english.js';
import { flush } from './fake_dom.js';
import { useHappyDom } from './happy_dom.js';
import { request } from './room_page.js';

/** Opens a sandbox. Its clock runs fast, so that no request waits for the rate limit. */
export async function openSandbox(sandbox, language = 'en') {
  const store = createStore();
  store.opened(await request({ sandbox }));
  const player = createPlayer(store.journal(), 1 / 50);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  const uiState = { ...createUiState(), connection: 'open' };
  const explain = createPhrases(PHRASES[language]);
  const sent = [];
  let [time, pending] = [0, null];

  async function send(body) {
    const { frames, branches, result, error } = await request(body);
    if (error) throw new Error(error);
    if (branches.some(({ active }) => active !== 'main')) throw new Error('the command started a branch');
    for (const frame of frames) {
      const last = player.journal().last();
      store.frame(frame);
      player.onGrowth(last, time);
    }
    return result;
  }
  const room = { ask: (_, body) => (sent.push(body.command), (pending = send(body))) };
  const dispatch = (action) => createDispatch(handlers)(action);
  const context = { store, player, lessonPlayer, uiState, room, now: () => (time += 1000), changed() {}, dispatch };
  const { handlers } = withClassActions(context, withLessonActions(context, createHandlers(context, {})).handlers);
  const model = () => createModel(store, player, lessonPlayer, uiState, explain);

  useHappyDom();
  document.body.innerHTML = '<div id="stage"></div><div id="view-tools"></div><div id="transport"></div>';
  createTransport(document.getElementById('transport'), dispatch);
  const button = document.querySelector('.transport-buttons').lastElementChild;

  /** Waits for all responses, finishes the animation, and returns the cursor with its words. */
  async function rest() {
    for (let awaited; awaited !== pending; await flush()) await (awaited = pending)?.catch(() => {});
    player.finish();
    return { seq: player.seq(), text: stepText(model())?.text };
  }

  /** Presses Step forward, and returns the result of each press. */
  async function step(count = 1) {
    const results = [];
    while (results.length < count) {
      button.click();
      results.push(await rest());
    }
    return results;
  }

  return {
    ...{ store, uiState, sent, dispatch, model, button, rest, step },
    /** Returns the words of "Last", which include a step's moment. */
    last: () => createLastLine()(model()),
    key: (key, more) => dispatch(actionFor({ key, shiftKey: false, ctrlKey: false, metaKey: false, ...more })),
    async run(...commands) {
      for (const command of commands) await send({ command });
      return rest();
    },
  };
}
