// A room's page, with the views that make claims and those that have buttons.

import { createDepartures } from '../../../static/js/controllers/departures.js';
import { createDialogs } from '../../../static/js/controllers/dialogs.js';
import { createPresence } from '../../../static/js/controllers/presence.js';
import { createRunAutosave } from '../../../static/js/controllers/run_autosave.js';
import { createSituationFetcher } from '../../../static/js/controllers/situation_fetcher.js';
import { LESSON_RATE } from '../../../static/js/controllers/speed.js';
import { wireRoom } from '../../../static/js/controllers/wiring.js';
import { createDispatch } from '../../../static/js/controllers/dispatch.js';
import { protocolNamed } from '../../../static/js/queries/cluster/protocol.js';
import { createCursors } from '../../../static/js/store/cursors.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { createPhrases } from '../../../static/js/queries/words/phrases.js';
import { createViews } from '../../../static/js/views/index.js';
import { createLayoutCache } from '../../../static/js/stage/layout.js';
import { createSides, sideLayers } from '../../../static/js/stage/sides.js';
import '../../../static/js/views/inspect/why/why.js'; // Loaded now, so that a page's lazy import ends within a frame.
import { PHRASES } from '../english.js';
import { SKELETON } from '../room_page.js';
import { createTab } from './tabs.js';

/** The views that are left out, because they take time and say nothing about the situation. */
const OMITTED = '#header, #status, #lesson, #story, #legend, #legend-button, #scrub, #state, #history, #inspect-head';

const STAGE_SIZE = { width: 1000, height: 700, scale: 1, minFontSize: 9 };

const noop = () => {};

/** Creates the views, and takes them out of the document to make room for the next page. */
function mountViews(dispatch) {
  const root = document.createElement('div');
  root.innerHTML = SKELETON;
  for (const each of root.querySelectorAll(OMITTED)) each.remove();
  for (const each of root.querySelectorAll('#desk, #tabs')) each.removeAttribute('id');
  for (const each of [root.querySelector('.tabs'), root.querySelector('#panel-why')]) each.hidden = false;
  document.body.append(root);
  // Of the stage, which comes first, only the side labels are drawn.
  const [, ...views] = createViews(dispatch);
  root.remove();
  const [layers, layouts] = [sideLayers(), createLayoutCache()];
  const drawSides = createSides(layers);
  root.querySelector('#stage').replaceChildren(layers.names);
  return { root, views: [...views, { update: (model) => drawSides(model, layouts(model, STAGE_SIZE)) }] };
}

/** Creates only the views with these ids, in place of any earlier page's. `tabs` includes its panels. */
function mountChosenViews(dispatch, ids) {
  const root = document.createElement('div');
  root.innerHTML = SKELETON;
  const panels = ids.includes('tabs') ? [...root.querySelectorAll('#story, #state, #tabs [id]')] : [];
  for (const each of root.querySelectorAll('[id]')) {
    if (!ids.includes(each.id) && !panels.includes(each)) each.removeAttribute('id');
  }
  // Without the view of the tabs, nothing else would show the drawer's panels.
  for (const each of root.querySelectorAll('.tabs, .panel')) each.hidden = false;
  document.body.replaceChildren(root);
  return { root, views: createViews(dispatch) };
}

/**
 * Opens a page.
 * @param {Awaited<ReturnType<typeof import('./network.js').createNetwork>>} network
 * @param {string} name
 * @param {{sandbox?: object, lesson?: string, draft?: string, room?: string, token?: string, position?: object,
 *   session?: object, query?: object, tab?: object}} address A new sandbox, a lesson, a lesson's source, a saved run or
 *   an open room, with the step, branch and event in its `query`. After a reload, it has the page's saved position and its tab.
 * @param {{speed?: object|null, reducesMotion?: boolean, inactivityTimeout?: number, adaptLink?: Function,
 *   views?: string[]}} [settings]
 *   Without a speed, the page chooses its own. `adaptLink` takes the network's link and `whenLeft`, and returns the room's.
 *   With `views`, the page has the views with these ids instead of the usual ones, and the dialogs.
 */
export function openPage(network, name, { tab = createTab(), ...address }, settings = {}) {
  const page = tab.run(() => loadPage(network, name, { ...address, tab }, settings));
  return { ...page, tab, draw: () => tab.run(page.draw), drop: (ms) => tab.run(() => page.drop(ms)) };
}

/** Wires a page as static/js/pages/main.js does. */
function loadPage(
  network,
  name,
  { sandbox, lesson: lessonId, draft, session, position = null, query = {}, tab, ...address },
  settings,
) {
  const {
    speed = position,
    reducesMotion = false,
    inactivityTimeout = Infinity,
    adaptLink = (link) => link,
    views: viewIds,
  } = settings;
  const store = createStore();
  const uiState = createUiState();
  const protocol = () => protocolNamed(store.session()?.cluster?.protocol);
  const player = createPlayer(store.journal(), LESSON_RATE, () => reducesMotion, protocol);
  if (speed) player.setRate(speed.rate, 0, speed.narrated);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  const explain = createPhrases(PHRASES.en);
  const requests = [];
  let model = null;
  let dirty = false;
  let branch = '';

  const buildModel = () => createModel(store, player, lessonPlayer, uiState, explain);
  const changed = () => void (dirty = true);
  const context = { store, player, lessonPlayer, uiState, now: network.now, changed };
  const followed = {
    asked: { kind: sandbox ? 'sandbox' : lessonId ? 'lesson' : draft ? 'draft' : 'room', ...query },
    event: () => (query.event ? Number(query.event) : null),
    speed,
    cursors: createCursors(player, lessonPlayer, store),
    autosave: { scheduleSave: noop, save: noop, onRoomGone: noop },
    entered: () => position,
    welcome: () => address.room || lessonId || draft || session || dispatch({ type: 'begin' }),
    reason: () => '',
  };
  const link = network.createLink(name, (type, body) => {
    requests.push({ time: network.now(), type, body, isLive: player.following() && store.playing().on });
    return requests.at(-1);
  });
  let { token } = address;
  const fresh = sandbox ? { sandbox } : draft ? { draft } : session ? { session } : lessonId && { lesson: lessonId };
  const departures = createDepartures(context);
  const roomLink = adaptLink(link, departures.whenLeft);
  const { room, createActions, advance } = wireRoom(context, roomLink, { ...address, fresh }, followed, (follow) => ({
    opened(answer, again) {
      token ??= answer.token;
      follow.opened(answer, again);
      classroom.opened(answer, again, false, null);
      presence.opened();
    },
  }));
  const services = {
    dispatch: (action) => dispatch(action),
    saveToken: noop,
    compareWith: noop,
    showDialog: noop,
    openNextLesson: noop,
  };
  const source = { model: buildModel, journal: () => player.journal(), ask: room.ask, stayBehind: player.stayBehind };
  const dialogs = viewIds && createDialogs({ ...source, uiState, changed }, services.dispatch, store);
  const { lesson, classroom } = createActions(services, dialogs?.handlers ?? {}, {});
  const handle = createDispatch(classroom.handlers, changed);
  const dispatch = (action) => tab.run(() => handle(action));
  const { root, views } = viewIds ? mountChosenViews(dispatch, viewIds) : mountViews(dispatch);
  if (dialogs) views.push(dialogs);
  const presence = createPresence({ ...context, room }, root, inactivityTimeout);
  const situationFetcher = createSituationFetcher({ ...context, room });
  const parts = [...views, lesson.part, departures, situationFetcher, classroom.part, presence];
  room.start();

  return {
    name,
    root,
    requests,
    dispatch,
    model: () => model,
    token: () => token,
    ask: room.ask,
    uiState,
    /** Sends a `save` request as Share and Export do. The response needs time to pass. */
    requestSave: (request) =>
      tab.run(() => createRunAutosave(context, null, { room: () => room }).ask('save', request)),
    drop: link.drop,
    receive: link.receive,
    /** Returns whether the page is connected, and has the outcome of all that it has sent. */
    isSettled: () => uiState.connection === 'open' && !room.isBusy() && lesson.maxDuration() === undefined,
    /** Returns the branch that is drawn. The model names a new one before its events have arrived. */
    branch: () => branch,
    /** Advances playback, and updates the views if anything changed. */
    draw() {
      const next = store.session() && advance(network.now(), () => dirty, buildModel);
      if (!next) return;
      const previous = model;
      model = next;
      dirty = false;
      if (player.journal() === store.journal()) branch = store.active();
      for (const part of parts) part.update(model, previous);
    },
    /** Closes the page, and returns the address with which it reloads. */
    close() {
      link.stop();
      lessonPlayer.rejoin();
      const atPresent = !store.lesson() && !player.inPast();
      const target = store.lesson() && player.moving() ? player.target() : null;
      const saved = {
        room: uiState.room,
        branch: store.active(),
        seq: atPresent ? store.journal().last() : (target ?? player.seq()),
        atPresent,
        step: lessonPlayer.lastStep(),
        answers: uiState.answers,
        ...player.speed(),
      };
      return { sandbox, lesson: lessonId, room: uiState.room, token, position: saved, tab };
    },
  };
}
