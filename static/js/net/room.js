/**
 * The page's connection to its room: it enters the room, receives what happens there, and enters it again after a lost
 * connection. It writes to the store and reports what happened, but makes no other decisions.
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
 * The room to enter, and what to create if there is none.
 * @typedef {object} Wanted
 * @property {string|null} room
 * @property {string|null} token
 * @property {(
 *   | {lesson: string}
 *   | {sandbox: Record<string, any>}
 *   | {session: Record<string, any>}
 *   | {draft: string}
 *   | null
 * )} fresh Null: only this room will do.
 * @property {boolean} [kept] The browser has the run of this room. So no other room is created before the person asks
 *   for one.
 */

/**
 * Called when something has arrived.
 * @typedef {object} Listeners
 * @property {(answer: Opened, again: boolean) => void} opened `again` means that it is the same room after a lost
 *   connection.
 * @property {(connection: Connection, message: string|null) => void} connection
 * @property {(oldLast: number) => void} grew The active branch has new events, or time has passed on it.
 * @property {() => void} switched Another branch is active.
 * @property {(playing: Playing) => void} playing
 * @property {(message: string, lasts?: boolean) => void} notice `lasts` says that rooms stand still from now on, or no
 *   longer.
 */

/**
 * Called when there is news about the class in the room.
 * @typedef {object} ClassListeners
 * @property {(told: import('../store/classroom.js').Told) => void} classTold
 * @property {(place: import('../store/classroom.js').Place) => void} placed The teacher has moved.
 * @property {() => void} dismissed This page may no longer steer.
 * @property {() => void} ended The teacher has ended the class.
 * @property {() => void} slow The connection is too slow for everything, so the server has left something out.
 */

/**
 * @typedef {object} Room
 * @property {(name: keyof typeof REQUEST, request?: Record<string, any>) => Promise<any>} ask
 * @property {(id: string) => Promise<void>} switchTo Makes a branch active for everybody in the room.
 * @property {(id: string) => Promise<void>} visit Shows a branch on this page only.
 * @property {() => void} start
 * @property {() => void} again Tries a busy server again at once.
 * @property {(next: Wanted) => void} carryOn Enters another room in place of one that no longer exists.
 */

/** How long a request waits until the room has been entered, ms. After that it fails for lack of a connection. */
const ENTRANCE_WAIT = 10_000;

/** How long to wait before trying a busy server again, ms. The text `veil.busy.words` mentions this time. */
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
  /** Whether this page has been in the room. If so, it does not accept another one. */
  let entered = false;
  let over = false;
  /** Whether the room has been entered since the connection was made. Before that, it accepts no requests. */
  let inside = false;
  /** Requests that wait until the room has been entered. @type {Set<(error?: RequestError) => void>} */
  const waiting = new Set();
  /** Whether another room is being entered in place of one that no longer exists. */
  let carrying = false;
  /** The branch that the room shows to everybody. */
  let common = '';
  /** Messages that arrived while the answer of the room was still being unpacked. @type {Array<() => void>} */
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
   * @param {RequestError} [error] Why the room could not be entered; without an error the waiting requests continue.
   */
  function admit(error) {
    inside = !error;
    for (const go of [...waiting]) go(error);
  }

  /** @returns {Promise<void>} Resolves when the room has been entered; rejects if that takes too long. */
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
   * Sends a request once the room has been entered. A laptop that wakes up has lost its connection, and a click may
   * come before the new one.
   * @type {Link['request']}
   */
  async function request(name, message) {
    for (;;) {
      if (over) throw ended();
      // The page can save the run by itself, so that request need not wait.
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

  /** A request that is repeated until it succeeds. @type {(() => void)|null} */
  let retry = null;

  /**
   * The server has no capacity at the moment.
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
   * @returns {(message: Message) => void} The same request, after the room has been entered.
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
