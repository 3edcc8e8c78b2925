// The room page's views in a simulated DOM, with a real room behind them. Much cheaper than a browser test.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

import { createCursors } from '../../static/js/store/cursors.js';
import { createLessonPlayer } from '../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../static/js/store/model.js';
import { createPlayer } from '../../static/js/store/player.js';
import { situationAt } from '../../static/js/store/situations.js';
import { createStore } from '../../static/js/store/store.js';
import { createViews } from '../../static/js/views/index.js';
import { createSettingsPanel } from '../../static/js/views/header/settings/settings_panel.js';
import '../../static/js/views/story/suggestion.js'; // Loaded now, so that the lazy import ends within a flush.
import { flush } from './fake_dom.js';
import { useHappyDom } from './happy_dom.js';

/** The room page's empty containers. */
export const SKELETON = readFileSync(new URL('../../templates/room_skeleton.html', import.meta.url), 'utf8').replace(
  /\{%.*?%\}|\{\{.*?\}\}|\{#.*?#\}/gs,
  '',
);

/** The elements of templates/room.html whose views are created. */
const VIEWS = [
  'header',
  'stage',
  'stage-tools',
  'stage-notes',
  'history',
  'state',
  'transport',
  'view-tools',
  'past',
  'suggestion',
];

/** The limit for a lazily loaded view to appear, ms. Only a failing test reaches it. */
const TIMEOUT = 30_000;

let server = null;

/** Sends a request to rooms.py, which starts on first use, and returns the response. */
export async function request(message) {
  if (!server) {
    const options = { cwd: new URL('../..', import.meta.url), stdio: ['pipe', 'pipe', 'inherit'] };
    const child = spawn('python', ['-X', 'utf8', '-m', 'tests.js.rooms'], options);
    server = { child, lines: createInterface(child.stdout)[Symbol.asyncIterator]() };
    child.unref();
  }
  // Only a pending request keeps Node running. Python ends with its input.
  const { stdin, stdout } = server.child;
  stdout.ref();
  stdin.write(`${JSON.stringify(message)}\n`);
  const { value } = await server.lines.next();
  stdout.unref();
  return JSON.parse(value);
}

/** Lists the matching elements that are not hidden. */
export const all = (selector, root = document) =>
  [...root.querySelectorAll(selector)].filter((each) => !each.closest('[hidden]'));

/** Lists the text of each matching element that is not hidden. */
export const texts = (selector, root) => all(selector, root).map((each) => each.textContent);

/** Lists the accessible names of the nodes on the stage that have all of `traits`, such as "node1" or "term 2". */
export const nodes = (...traits) =>
  texts('#stage .node > title').filter((name) =>
    traits.every((trait) => new RegExp(`\\b${trait}\\b`).test(name.split(';')[0])),
  );

/** Returns the first button whose text starts with `name`, once its view has loaded. */
export async function button(name, root = document) {
  for (const end = Date.now() + TIMEOUT; Date.now() < end; await flush()) {
    const found = all('button', root).find((each) => each.textContent.startsWith(name));
    if (found) return found;
  }
  assert.fail(`no button "${name}" among ${texts('button', root)}`);
}

/** Presses the suggestion's own button, or the one in the bottom bar that it points to. */
export function followSuggestion() {
  const [, name] = texts('#suggestion b')[0].match(/Press (.+) below/) ?? [];
  const tool = all('.tools button').find((each) => each.firstChild.textContent === name);
  (tool ?? all('#suggestion button')[0]).click();
}

/** Returns the control of the open form whose label starts with `name`. */
export const control = (name) =>
  all('label')
    .find((each) => each.textContent.startsWith(name))
    .querySelector('input, select');

/** Types into a field of the open form, or selects an option by its text. */
export function fill(name, value) {
  const field = control(name);
  field.value = field.options ? [...field.options].find((each) => each.textContent === value).value : value;
  for (const type of ['input', 'change']) field.dispatchEvent(new window.Event(type, { bubbles: true }));
}

/**
 * Opens a paused room. The page shows the result of a command at once, without playback.
 * @param {{sandbox: object}|{lesson: string}} what
 * @param {{views?: string[]}} [options] The ids of the views to create. Drawing takes most of a room's time.
 */
export async function openRoom(what, { views: ids = VIEWS } = {}) {
  const store = createStore();
  store.opened(await request(what));
  const player = createPlayer(store.journal(), 1);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  const cursors = createCursors(player, lessonPlayer, store);
  const uiState = { ...createUiState(), connection: 'open' };
  const explain = () => null;
  const model = () => createModel(store, player, lessonPlayer, uiState, explain);
  const commands = [];
  let shown = null;

  useHappyDom();
  document.body.innerHTML = ids.map((id) => `<div id="${id}"></div>`).join('');
  function dispatch(action) {
    if (action.type === 'select') uiState.selection = action.selection;
    else commands.push(...(action.commands ?? [action.command]));
  }
  const views = createViews(dispatch);

  function draw() {
    const next = model();
    for (const view of views) view.update(next, shown);
    shown = next;
  }

  /** Runs the commands that the views have sent and then `more`, and jumps to the end. */
  async function run(...more) {
    for (const command of [...commands.splice(0), ...more]) {
      const { branches, frames, error } = await request({ command });
      assert.equal(error, null);
      for (const { branch, active, gone } of branches) store.branched(branch, active, gone);
      if (branches.length > 0) cursors.take(store.journal());
      frames.forEach(store.frame);
    }
    player.seekSeq(store.journal().last());
    draw();
  }

  /** Clicks a button, and runs the commands that it sends. */
  async function press(name, root) {
    (await button(name, root)).click();
    await run();
  }

  /** Chooses an item from the toolbar's More menu. */
  async function tool(name) {
    await press('More', document.querySelector('.tools'));
    await press(name);
  }

  await run();
  await flush();
  return {
    store,
    uiState,
    model,
    run,
    press,
    tool,
    seek(p) {
      player.seek(p);
      draw();
    },
    showStep(index) {
      lessonPlayer.go(index);
      draw();
    },
    /** Moves the cursor to an event, and draws it with its situation, which the room may have to describe first. */
    async seekSeq(seq) {
      player.seekSeq(seq);
      if (situationAt(store, player) === undefined) {
        const { situations } = await request({ branch: store.active(), seq, brief: true });
        store.journal().situations.addRange(situations, store.journal().last());
      }
      draw();
    },
    draw,
    /** Shows the Settings panel, without its popover. */
    openSettings() {
      const panel = createSettingsPanel(model(), dispatch, () => {});
      document.body.append(panel.root);
      views.push(panel);
    },
    /** Submits the open form, and returns its error message, if any. */
    async submit() {
      all('form [type=submit]')[0].click();
      await run();
      return texts('form [role=alert]').join('');
    },
    /** Chooses an item from a node's menu, looking under "All actions" if necessary. */
    async doToNode(id, verb) {
      all(`#stage .node[data-node="${id}"]`)[0].dispatchEvent(new window.Event('click', { bubbles: true }));
      draw();
      const more = await button('All actions', document.getElementById('stage'));
      if (!texts('.menu-quick span').includes(verb)) more.click();
      await press(verb, document.getElementById('stage'));
    },
  };
}

/** Opens a room without views, for a test that reads only the model or creates its own view. */
export const openBareRoom = (what) => openRoom(what, { views: [] });
