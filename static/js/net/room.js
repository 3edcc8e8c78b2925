/**
 * The page's connection to its room. It joins the room, receives updates, and rejoins after a disconnect. It only
 * writes to the store and notifies listeners.
 */

import { describeError } from '../lib/error_text.js';
import { t } from '../lib/i18n.js';
import { createFrameQueue } from './frame_queue.js';
import { PROTOCOL, PUSH, REQUEST, RequestError } from './protocol.js';

/** @import { Branch, Connection, Frame, Opened, Playing, RequestWatcher } from '../types.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Link } from './socket.js' */

/**
 * The room to join, and what to create if it does not exist.
 * @typedef {object} JoinOptions
 * @property {string|null} room
 * @property {string|null} token
 * @property {(
 *   | {lesson: string}
 *   | {sandbox: Record<string, any>}
 *   | {session: Record<string, any>, draft?: string}
 *   | {draft: string, solution?: string}
 *   | {challenge: string, solution?: string}
 *   | null
 * )} fresh What to create if the room does not exist; null to create nothing.
 * @property {boolean} [hasSavedRun] Whether the browser has a saved run for this room. If so, no new room is created
 *   until the user asks for one.
 */

/**
 * Callbacks for updates from the room.
 * @typedef {object} Listeners
 * @property {(answer: Opened, again: boolean) => void} opened `again` is true when rejoining the same room after a
 *   disconnect.
 * @property {(connection: Connection, message: string|null) => void} connection
 * @property {(oldLast: number) => void} grew Called when the active branch has new events or its time has advanced.
 * @property {() => void} switched Called when the active branch changes.
 * @property {(playing: Playing) => void} playing
 * @property {(message: string, lasts?: boolean, kind?: string) => void} notice `lasts` is true when a lasting problem
 *   begins, and false when it ends.
 * @property {() => void} [lost] Called when a room that ran in this page is gone. Unless it calls `resumeRun`, the
 *   room is reported as closed.
 */

/**
 * Callbacks for classroom updates.
 * @typedef {object} ClassListeners
 * @property {(state: import('../store/classroom.js').ClassState) => void} classChanged
 * @property {(position: import('../store/classroom.js').TeacherPosition) => void} teacherMoved Called when the
 *   teacher's position changes.
 * @property {(room: string, state: import('../store/classroom.js').ClassState) => boolean} leaves Returns whether
 *   the page is being replaced because of a class state. If so, it gets no more updates.
 * @property {() => void} dismissed Called when this page's co-presenter access is revoked.
 * @property {() => void} ended Called when the teacher ends the class.
 * @property {() => void} slow Called when the server skipped updates because the connection is too slow.
 */

/**
 * @typedef {object} Room
 * @property {(name: keyof typeof REQUEST, request?: Record<string, any>, watcher?: RequestWatcher) => Promise<any>} ask
 * @property {(id: string) => Promise<void>} switchTo Makes a branch active for the whole room.
 * @property {(id: string) => Promise<void>} visit Shows a branch on this page only.
 * @property {() => Promise<void>} whenJoined Resolves once the room is joined. Rejects if it cannot be.
 * @property {() => boolean} isBusy Returns whether a request, or the events that its response announced, are still
 *   outstanding. A failure counts as an answer. What a disconnect cuts off is outstanding until the room is rejoined, or
 *   for `JOIN_TIMEOUT`.
 * @property {() => void} start
 * @property {() => void} again Retries immediately, if the server was busy or opening was stopped.
 * @property {(next: JoinOptions) => void} resumeRun Joins a replacement for a room that no longer exists.
 * @property {(fresh: JoinOptions['fresh'], leave: (answer: Opened) => void) => Promise<void>} moveTo Creates another
 *   room and joins it. `leave` is called while the store still has the old one. If the server refuses, the promise
 *   rejects and the page stays in its room.
 */

/**
 * The kinds of notice that begin or end a lasting problem but have no `lasts` field.
 * @type {Record<string, boolean|undefined>}
 */
const LASTS = {
  'room.unsaved': true,
  'room.saved': false,
  'lab.page.reload_failed': true,
  'lab.page.reloaded.skipped': true,
  'lab.page.reloaded': false,
  'lab.page.reloaded.branches': false,
  'lab.page.reloaded.fault': false,
};

/**
 * Returns whether a request runs in the background: it reports its own progress, or recurs throughout playback.
 * @param {Parameters<Link['request']>} request
 */
const isBackground = (...[name, message, watcher]) =>
  Boolean(watcher || message.brief) || name === REQUEST.show || name === REQUEST.variant;

/** How long a request waits for the room to be joined before it fails as offline, ms. */
const JOIN_TIMEOUT = 10_000;

/** The retry delay for a busy server, ms. The text `veil.busy.words` mentions this value. */
const BUSY_RETRY_DELAY = 10_000;

/**
 * Creates the page's connection to its room, which writes updates to the store and rejoins after a disconnect.
 * @param {Link} link
 * @param {Store} store
 * @param {JoinOptions} options
 * @param {Listeners & Partial<ClassListeners>} listeners
 * @param {(callback: () => void, ms: number) => void} [schedule]
 * @returns {Room}
 */
export function createRoom(
  link,
  store,
  options,
  listeners,
  schedule = (callback, ms) => void setTimeout(callback, ms),
) {
  let { room, token } = options;
  /** Whether this page has ever joined the room. If so, it does not fall back to a new room. */
  let hasJoined = false;
  let closed = false;
  /** Whether the room has been joined on the current connection. Requests wait until then. */
  let joined = false;
  /** The requests that are waiting for the room to be joined. @type {Set<(error?: RequestError) => void>} */
  const waiting = new Set();
  /** Whether the page is joining a replacement for a room that no longer exists. */
  let replacing = false;
  /** The room's active branch, shared by all clients. */
  let sharedBranch = '';
  /** Messages that arrived while the join response was being decompressed. @type {Array<() => void>} */
  let buffered = [];
  /** The number of requests in flight, except `open` and those in the background. */
  let unanswered = 0;
  /** The last event that a response has announced, by branch. @type {Map<string, number>} */
  const announced = new Map();

  /** @type {Room['isBusy']} */
  const isBusy = () =>
    !closed && (unanswered > 0 || waiting.size > 0 || [...announced].some(([id, last]) => store.last(id) < last));

  /** Sends a request, and tracks it for `isBusy`. @type {Link['request']} */
  async function send(name, message, watcher) {
    if (isBackground(name, message, watcher)) return link.request(name, message, watcher);
    unanswered += 1;
    try {
      const response = await link.request(name, message, watcher);
      if (response.branch && response.last) announced.set(response.branch, response.last);
      return response;
    } finally {
      unanswered -= 1;
    }
  }

  /** @param {() => void} change */
  function notifyGrowth(change) {
    const branch = store.active();
    const before = store.last(branch);
    change();
    if (store.active() === branch) listeners.grew(before);
  }

  /** The latest frame since the page joined. It cancels the ticks that earlier ones announced. @type {Frame|null} */
  let latestFrame = null;

  /** Stores a frame, and later the empty ones that it announces, each at its time. @param {Frame} frame */
  function deliver(frame) {
    notifyGrowth(() => store.frame(frame));
    const { branch, last, ahead } = frame;
    ahead?.times.forEach((now, index) => {
      const tick = () => {
        const playing = store.playing();
        if (frame !== latestFrame || !joined || !playing.on) return;
        deliver({ branch, first: last + 1, last, events: [], now, playing });
      };
      schedule(tick, (index + 1) * ahead.interval * 1000);
    });
  }

  const queue = createFrameQueue({
    last: store.last,
    deliver,
    gap: (branch, have) => void resync(branch, have),
  });

  const goneError = () => new RequestError({ code: 'gone', message: t('error.over'), remedy: t('error.over.remedy') });
  const offlineError = () =>
    new RequestError({ code: 'offline', message: t('error.offline'), remedy: t('error.offline.remedy') });

  /**
   * @param {RequestError} [error] The reason that joining failed. If omitted, the waiting requests proceed.
   */
  function releaseWaiting(error) {
    joined = !error;
    for (const go of [...waiting]) go(error);
  }

  /** @returns {Promise<void>} Resolves when the room is joined; rejects on timeout. */
  function waitForJoin() {
    return new Promise((resolve, reject) => {
      const go = (/** @type {RequestError|undefined} */ error) => {
        waiting.delete(go);
        if (error) reject(error);
        else resolve();
      };
      waiting.add(go);
      if (!link.isLocal) schedule(() => waiting.has(go) && go(offlineError()), JOIN_TIMEOUT);
    });
  }

  /**
   * Sends a request once the room is joined. After a laptop wakes from sleep, a click may precede the reconnect.
   * @type {Link['request']}
   */
  async function request(name, message, watcher) {
    for (;;) {
      if (closed) throw goneError();
      // Fail fast, because the page can save the run without the server.
      if (!joined && name === REQUEST.save) throw offlineError();
      if (!joined) await waitForJoin();
      try {
        return await send(name, message, watcher);
      } catch (error) {
        if (!(error instanceof RequestError) || error.code !== 'unsent') throw error;
        joined = false;
      }
    }
  }

  /**
   * @param {string} branch
   * @param {number} have
   */
  async function resync(branch, have) {
    try {
      const response = await send(REQUEST.resync, { branch, have });
      notifyGrowth(() => store.loaded(branch, response, response.now));
      if (response.slow) listeners.slow?.();
      queue.filled(branch);
    } catch {
      queue.clear();
    }
  }

  /** @returns {Record<string, any>} */
  function openRequest() {
    const request = { protocol: PROTOCOL };
    if (!room) return { ...request, ...options.fresh };
    const have = hasJoined ? { branch: store.active(), seq: store.last(store.active()) } : null;
    return { ...request, room, ...(token ? { token } : {}), ...(have ? { have } : {}) };
  }

  async function open() {
    try {
      onJoined(await link.request(REQUEST.open, openRequest()));
    } catch (error) {
      onJoinRejected(/** @type {RequestError} */ (error));
    }
  }

  /** @param {string} id @param {import('../store/classroom.js').ClassState} state @returns {boolean} */
  function stopIfLeaving(id, state) {
    if (!listeners.leaves?.(id, state)) return false;
    closed = true;
    link.stop();
    return true;
  }

  /** @param {Opened} response */
  function onJoined(response) {
    if (response.class && stopIfLeaving(response.room, response.class)) return;
    const again = hasJoined && response.room === room;
    room = response.room;
    token = response.token ?? token;
    hasJoined = true;
    replacing = false;
    latestFrame = null;
    queue.clear();
    announced.clear();
    const branch = store.active();
    const before = store.last(branch);
    const isVisiting = again && branch !== sharedBranch && response.branches.some(({ id }) => id === branch);
    store.opened(response);
    sharedBranch = response.branch;
    if (isVisiting) store.activate(branch);
    listeners.connection('open', null);
    listeners.opened(response, again);
    if (again && store.active() === branch) listeners.grew(before);
    else if (again) listeners.switched();
    for (const handler of buffered.splice(0)) handler();
    releaseWaiting();
  }

  /** @param {RequestError} error */
  function onJoinRejected(error) {
    if (error.code === 'gone' && !hasJoined && options.fresh && !options.hasSavedRun) {
      room = null;
      token = null;
      void open();
    } else if (error.code === 'gone' && link.isLocal && !replacing) {
      listeners.lost?.();
      if (!replacing) finish(error.message);
    } else if (error.code === 'gone') {
      if (error.kind === 'gone.class') listeners.ended?.();
      finish(error.message);
    } else if (error.code === 'canceled' || error.code === 'interrupted') {
      waitForRetry(error.code === 'canceled' ? null : error.message);
    } else if (['offline', 'unsent', 'timeout'].includes(error.code)) {
      listeners.connection('reconnecting', null);
      if (error.code === 'timeout') void open();
    } else if (error.code === 'busy' || (error.code === 'limit' && error.where === null)) {
      retryWhenBusy(error.message, open);
    } else if (replacing) {
      finish(error.message);
    } else {
      closed = true;
      releaseWaiting(goneError());
      listeners.connection('error', error.message);
      link.stop();
    }
  }

  /** The pending retry, if the server is busy or opening was stopped. @type {(() => void)|null} */
  let retry = null;

  /**
   * Reports that the server is busy and schedules a retry.
   * @param {string} message
   * @param {() => void} ask
   */
  function retryWhenBusy(message, ask) {
    const attempt = () => {
      if (retry !== attempt || closed) return;
      retry = null;
      ask();
    };
    retry = attempt;
    listeners.connection('busy', message);
    schedule(attempt, BUSY_RETRY_DELAY);
  }

  /**
   * Disconnects until the user asks to try again, so that a long session is never sent twice unasked.
   * @param {string|null} message
   */
  function waitForRetry(message) {
    link.stop();
    retry = () => {
      retry = null;
      listeners.connection('connecting', null);
      link.start();
    };
    listeners.connection('stopped', message);
  }

  /** @param {string} message */
  function finish(message) {
    closed = true;
    releaseWaiting(goneError());
    listeners.connection('gone', message);
    link.stop();
  }

  link.onRejected((message) => retryWhenBusy(message, link.start));
  link.onConnect(() => {
    joined = false;
    retry = null;
    buffered = [];
    void open();
  });
  link.onUnreachable(() => {
    if (!hasJoined) listeners.connection('connecting', t('banner.unreached'));
  });
  link.onDisconnect(() => {
    joined = false;
    // Rejoining brings the events of a request that was cut off, and resends a press or a vote.
    if (isBusy()) waitForJoin().catch(() => {});
    announced.clear();
    if (!closed) listeners.connection('reconnecting', null);
  });
  /**
   * @template Message
   * @param {(message: Message) => void} handler
   * @returns {(message: Message) => void} A handler that buffers messages during a join, whose response is older.
   */
  const afterJoin = (handler) => (message) => {
    if (joined) handler(message);
    else buffered.push(() => handler(message));
  };
  link.on(
    PUSH.frame,
    afterJoin((/** @type {Frame} */ frame) => {
      latestFrame = frame;
      queue.accept(frame);
    }),
  );
  link.on(
    PUSH.branch,
    afterJoin((/** @type {{branch: Branch, active: string, gone?: string}} */ { branch, active, gone }) => {
      store.branched(branch, active, gone);
      if (gone) announced.delete(gone);
      sharedBranch = active;
      const lastStored = store.last(active);
      const reached = store.branches().find(({ id }) => id === active)?.last ?? lastStored;
      if (lastStored < reached) void resync(active, lastStored).then(listeners.switched);
      else listeners.switched();
    }),
  );
  link.on(
    PUSH.playing,
    afterJoin((/** @type {Playing} */ playing) => {
      store.setPlaying(playing);
      listeners.playing(playing);
    }),
  );
  link.on(
    PUSH.class,
    afterJoin((payload) => stopIfLeaving(String(room), payload) || listeners.classChanged?.(payload)),
  );
  link.on(
    PUSH.place,
    afterJoin((position) => listeners.teacherMoved?.(position)),
  );
  link.on(
    PUSH.role,
    afterJoin(() => listeners.dismissed?.()),
  );
  link.on(PUSH.notice, (payload) =>
    listeners.notice(describeError(payload), payload.lasts ?? LASTS[payload.kind], payload.kind),
  );
  link.on(PUSH.gone, (payload) => {
    if (payload.kind === 'gone.class') listeners.ended?.();
    finish(describeError(payload));
  });

  /** @type {Room['switchTo']} */
  async function switchTo(id) {
    const response = await request(REQUEST.branch, { id, have: store.last(id) });
    if (response.events || response.snapshot)
      store.loaded(id, { ...response, events: response.events ?? [] }, response.now);
    store.activate(id);
    sharedBranch = id;
    if (response.playing) store.setPlaying(response.playing);
    queue.filled(id);
    listeners.switched();
  }

  /** @type {Room['visit']} */
  async function visit(id) {
    const response = await request(REQUEST.resync, { branch: id, have: store.last(id) });
    store.loaded(id, response, response.now);
    store.activate(id);
    queue.filled(id);
    listeners.switched();
  }

  return {
    ask: (name, message = {}, watcher) => request(name, message, watcher),
    switchTo,
    visit,
    isBusy,
    async whenJoined() {
      if (closed) throw goneError();
      if (!joined) await waitForJoin();
    },
    start() {
      listeners.connection('connecting', null);
      link.start();
    },
    again: () => retry?.(),
    async moveTo(fresh, leave) {
      const response = await request(REQUEST.open, { protocol: PROTOCOL, ...fresh });
      leave(response);
      onJoined(response);
    },
    resumeRun(next) {
      options = next;
      ({ room, token } = next);
      hasJoined = closed = false;
      replacing = true;
      listeners.connection('connecting', null);
      link.start();
    },
  };
}
