/**
 * The page's connection to its room. It joins the room, receives updates, and rejoins after a disconnect. It only
 * writes to the store and notifies listeners.
 *
 * @module net/room
 */

import { describe } from '../lib/error_text.js';
import { t } from '../lib/i18n.js';
import { createFrameQueue } from './frame_queue.js';
import { PROTOCOL, PUSH, REQUEST, RequestError } from './protocol.js';

/** @typedef {import('../types.js').Opened} Opened */
/** @typedef {import('../types.js').Connection} Connection */
/** @typedef {import('../types.js').Frame} Frame */
/** @typedef {import('../types.js').Branch} Branch */
/** @typedef {import('../types.js').Playing} Playing */
/** @typedef {import('../store/store.js').Store} Store */
/** @typedef {import('./socket.js').Link} Link */

/**
 * The room to join, and what to create if it does not exist.
 * @typedef {object} Wanted
 * @property {string|null} room
 * @property {string|null} token
 * @property {(
 *   | {lesson: string}
 *   | {sandbox: Record<string, any>}
 *   | {session: Record<string, any>}
 *   | {draft: string}
 *   | null
 * )} fresh What to create if the room does not exist; null to create nothing.
 * @property {boolean} [kept] Whether the browser has a saved run for this room. If so, no new room is created until the
 *   user asks for one.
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
 * @property {(message: string, lasts?: boolean) => void} notice `lasts` is true when all rooms have stalled, and false
 *   when they resume.
 */

/**
 * Callbacks for classroom updates.
 * @typedef {object} ClassListeners
 * @property {(told: import('../store/classroom.js').Told) => void} classTold
 * @property {(place: import('../store/classroom.js').Place) => void} placed Called when the teacher's position changes.
 * @property {() => void} dismissed Called when this page's co-presenter access is revoked.
 * @property {() => void} ended Called when the teacher ends the class.
 * @property {() => void} slow Called when the server skipped updates because the connection is too slow.
 */

/**
 * @typedef {object} Room
 * @property {(name: keyof typeof REQUEST, request?: Record<string, any>) => Promise<any>} ask
 * @property {(id: string) => Promise<void>} switchTo Makes a branch active for the whole room.
 * @property {(id: string) => Promise<void>} visit Shows a branch on this page only.
 * @property {() => void} start
 * @property {() => void} again Retries a busy server immediately.
 * @property {(next: Wanted) => void} carryOn Joins a replacement for a room that no longer exists.
 */

/** How long a request waits for the room to be joined before it fails as offline, ms. */
const ENTRANCE_WAIT = 10_000;

/** The retry delay for a busy server, ms. The text `veil.busy.words` mentions this value. */
const BUSY_WAIT = 10_000;

/**
 * @param {Link} link
 * @param {Store} store
 * @param {Wanted} wanted
 * @param {Listeners & Partial<ClassListeners>} listeners
 * @param {(callback: () => void, ms: number) => void} [later]
 * @returns {Room}
 */
export function createRoom(link, store, wanted, listeners, later = (callback, ms) => void setTimeout(callback, ms)) {
  let { room, token } = wanted;
  /** Whether this page has ever joined the room. If so, it does not fall back to a new room. */
  let entered = false;
  let over = false;
  /** Whether the room has been joined on the current connection. Requests wait until then. */
  let inside = false;
  /** The requests that are waiting for the room to be joined. @type {Set<(error?: RequestError) => void>} */
  const waiting = new Set();
  /** Whether the page is joining a replacement for a room that no longer exists. */
  let carrying = false;
  /** The room's active branch, shared by all clients. */
  let common = '';
  /** Messages that arrived while the join response was being decompressed. @type {Array<() => void>} */
  let early = [];

  /** @param {() => void} change */
  function growing(change) {
    const branch = store.active();
    const before = store.last(branch);
    change();
    if (store.active() === branch) listeners.grew(before);
  }

  const queue = createFrameQueue({
    last: store.last,
    deliver: (/** @type {Frame} */ frame) => growing(() => store.frame(frame)),
    gap: (branch, have) => void fill(branch, have),
  });

  const ended = () => new RequestError({ code: 'gone', message: t('error.over'), remedy: t('error.over.remedy') });
  const away = () =>
    new RequestError({ code: 'offline', message: t('error.offline'), remedy: t('error.offline.remedy') });

  /**
   * @param {RequestError} [error] The reason that joining failed. If omitted, the waiting requests proceed.
   */
  function admit(error) {
    inside = !error;
    for (const go of [...waiting]) go(error);
  }

  /** @returns {Promise<void>} Resolves when the room is joined; rejects on timeout. */
  function entrance() {
    return new Promise((resolve, reject) => {
      const go = (/** @type {RequestError|undefined} */ error) => {
        waiting.delete(go);
        if (error) reject(error);
        else resolve();
      };
      waiting.add(go);
      later(() => waiting.has(go) && go(away()), ENTRANCE_WAIT);
    });
  }

  /**
   * Sends a request once the room is joined. After a laptop wakes from sleep, a click may precede the reconnect.
   * @type {Link['request']}
   */
  async function request(name, message) {
    for (;;) {
      if (over) throw ended();
      // Fail fast, because the page can save the run without the server.
      if (!inside && name === REQUEST.save) throw away();
      if (!inside) await entrance();
      try {
        return await link.request(name, message);
      } catch (error) {
        if (!(error instanceof RequestError) || error.code !== 'unsent') throw error;
        inside = false;
      }
    }
  }

  /**
   * @param {string} branch
   * @param {number} have
   */
  async function fill(branch, have) {
    try {
      const answer = await link.request(REQUEST.resync, { branch, have });
      growing(() => store.loaded(branch, answer, answer.now));
      if (answer.slow) listeners.slow?.();
      queue.filled(branch);
    } catch {
      queue.clear();
    }
  }

  /** @returns {Record<string, any>} */
  function opening() {
    const request = { protocol: PROTOCOL };
    if (!room) return { ...request, ...wanted.fresh };
    const have = entered ? { branch: store.active(), seq: store.last(store.active()) } : null;
    return { ...request, room, ...(token ? { token } : {}), ...(have ? { have } : {}) };
  }

  async function open() {
    try {
      enter(await link.request(REQUEST.open, opening()));
    } catch (error) {
      refused(/** @type {RequestError} */ (error));
    }
  }

  /** @param {Opened} answer */
  function enter(answer) {
    const again = entered && answer.room === room;
    room = answer.room;
    token = answer.token ?? token;
    entered = true;
    carrying = false;
    queue.clear();
    const branch = store.active();
    const before = store.last(branch);
    const visits = again && branch !== common && answer.branches.some(({ id }) => id === branch);
    store.opened(answer);
    common = answer.branch;
    if (visits) store.activate(branch);
    listeners.connection('open', null);
    listeners.opened(answer, again);
    if (again && store.active() === branch) listeners.grew(before);
    else if (again) listeners.switched();
    for (const take of early.splice(0)) take();
    admit();
  }

  /** @param {RequestError} error */
  function refused(error) {
    if (error.code === 'gone' && !entered && wanted.fresh && !wanted.kept) {
      room = null;
      token = null;
      void open();
    } else if (error.code === 'gone') {
      finish(error.message);
    } else if (['offline', 'unsent', 'timeout'].includes(error.code)) {
      listeners.connection('reconnecting', null);
      if (error.code === 'timeout') void open();
    } else if (error.code === 'busy' || (error.code === 'limit' && error.where === null)) {
      wait(error.message, open);
    } else if (carrying) {
      finish(error.message);
    } else {
      over = true;
      admit(ended());
      listeners.connection('error', error.message);
      link.stop();
    }
  }

  /** The pending retry, if the server is busy. @type {(() => void)|null} */
  let retry = null;

  /**
   * Reports that the server is busy and schedules a retry.
   * @param {string} message
   * @param {() => void} ask
   */
  function wait(message, ask) {
    const mine = () => {
      if (retry !== mine || over) return;
      retry = null;
      ask();
    };
    retry = mine;
    listeners.connection('busy', message);
    later(mine, BUSY_WAIT);
  }

  /** @param {string} message */
  function finish(message) {
    over = true;
    admit(ended());
    listeners.connection('gone', message);
    link.stop();
  }

  link.onRefused((message) => wait(message, link.start));
  link.onConnect(() => {
    inside = false;
    retry = null;
    early = [];
    void open();
  });
  link.onUnreached(() => {
    if (!entered) listeners.connection('connecting', t('banner.unreached'));
  });
  link.onDisconnect(() => {
    inside = false;
    if (!over) listeners.connection('reconnecting', null);
  });
  /**
   * @template Message
   * @param {(message: Message) => void} take
   * @returns {(message: Message) => void} A handler that buffers messages until the room is first joined.
   */
  const once = (take) => (message) => {
    if (entered) take(message);
    else early.push(() => take(message));
  };
  link.on(
    PUSH.frame,
    once((/** @type {Frame} */ frame) => queue.accept(frame)),
  );
  link.on(
    PUSH.branch,
    once((/** @type {{branch: Branch, active: string, gone?: string}} */ { branch, active, gone }) => {
      store.branched(branch, active, gone);
      common = active;
      const held = store.last(active);
      const reached = store.branches().find(({ id }) => id === active)?.last ?? held;
      if (held < reached) void fill(active, held).then(listeners.switched);
      else listeners.switched();
    }),
  );
  link.on(
    PUSH.playing,
    once((/** @type {Playing} */ playing) => {
      store.setPlaying(playing);
      listeners.playing(playing);
    }),
  );
  link.on(
    PUSH.class,
    once((told) => listeners.classTold?.(told)),
  );
  link.on(
    PUSH.place,
    once((place) => listeners.placed?.(place)),
  );
  link.on(
    PUSH.role,
    once(() => listeners.dismissed?.()),
  );
  link.on(PUSH.notice, (told) => listeners.notice(describe(told), told.lasts));
  link.on(PUSH.gone, (told) => {
    if (told.kind === 'gone.class') listeners.ended?.();
    finish(describe(told));
  });

  /** @type {Room['switchTo']} */
  async function switchTo(id) {
    const answer = await request(REQUEST.branch, { id, have: store.last(id) });
    if (answer.events || answer.snapshot) store.loaded(id, { ...answer, events: answer.events ?? [] }, answer.now);
    store.activate(id);
    common = id;
    if (answer.playing) store.setPlaying(answer.playing);
    queue.filled(id);
    listeners.switched();
  }

  /** @type {Room['visit']} */
  async function visit(id) {
    const answer = await request(REQUEST.resync, { branch: id, have: store.last(id) });
    store.loaded(id, answer, answer.now);
    store.activate(id);
    queue.filled(id);
    listeners.switched();
  }

  return {
    ask: (name, message = {}) => request(name, message),
    switchTo,
    visit,
    start() {
      listeners.connection('connecting', null);
      link.start();
    },
    again: () => retry?.(),
    carryOn(next) {
      wanted = next;
      ({ room, token } = next);
      entered = over = false;
      carrying = true;
      listeners.connection('connecting', null);
      link.start();
    },
  };
}
