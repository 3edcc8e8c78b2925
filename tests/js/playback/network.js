// A fake wall clock, and a network with a fixed delay between the pages and server.py.

import { AsyncResource } from 'node:async_hooks';

import { RequestError } from '../../../static/js/net/protocol.js';
import { flush } from '../fake_dom.js';
import { request } from '../room_page.js';

/** The time between two frames, ms. It is also the default round trip, and the room's own tick. */
export const FRAME = 40;

/** How long a dropped connection stays down, ms. */
const RECONNECT_DELAY = 300;

/** Returns a function that takes one frame's messages, and returns those that it took `frames` calls ago. */
function createDelay(frames) {
  const batches = Array.from({ length: frames }, () => []);
  return (messages) => {
    batches.push(messages);
    return batches.shift();
  };
}

/**
 * Starts a server without rooms, and replaces the wall clock and the timers until `close` is called.
 * @param {{roundTrip?: number, limits?: object}} [options] The round trip is in ms, rounded up to whole frames. With 0,
 *   even a chain of requests is answered before the next frame. `limits` replaces fields of the server's `Limits`.
 */
export async function createNetwork({ roundTrip = FRAME, limits = {} } = {}) {
  await request({ server: limits });
  const realTimers = { setTimeout, clearTimeout };
  const timers = new Map();
  const links = new Map();
  const outbox = [];
  const extraFrames = Math.max(0, Math.ceil(roundTrip / FRAME) - 1);
  const toServer = createDelay(Math.floor(extraFrames / 2));
  const toPages = createDelay(Math.ceil(extraFrames / 2));
  let now = 0;
  let ids = 0;
  let isBusy = false;

  performance.now = () => now;
  Object.assign(globalThis, {
    setTimeout(callback, delay = 0) {
      timers.set((ids += 1), { callback: AsyncResource.bind(callback), due: now + delay });
      return ids;
    },
    clearTimeout: (id) => timers.delete(id),
  });

  /** Creates a page's link. `onRequest` sees each request as it is sent, and returns a record for its response. */
  function createLink(pageName, onRequest) {
    /** The id of the connection, which is new after each reconnect. */
    let page;
    const [handlers, pending] = [new Map(), new Map()];
    let connected, disconnected;
    let isStopped = false;

    function receive({ id, name, body }) {
      (id ? pending.get(id) : handlers.get(name))?.(body);
      pending.delete(id);
    }

    const link = {
      request(name, body) {
        return new Promise((resolve, reject) => {
          if (isStopped) return;
          const record = onRequest(name, body);
          outbox.push({ page, name, body: structuredClone(body), id: (ids += 1) });
          pending.set(ids, (response) => {
            Object.assign(record, { response, error: response.error });
            if (response.ok) resolve(response);
            else reject(new RequestError(response.error));
          });
        });
      },
      on: (name, handler) => handlers.set(name, handler),
      onConnect: (callback) => (connected = callback),
      onDisconnect: (callback) => (disconnected = callback),
      /** Delivers a message as if the server had sent it. */
      receive,
      onUnreachable() {},
      onRejected() {},
      start() {
        isStopped = false;
        page = `${pageName}-${(ids += 1)}`;
        links.set(page, AsyncResource.bind(receive)); // Binding keeps a callback in its page's tab.
        outbox.push({ page, name: 'connect' });
        connected();
      },
      stop() {
        isStopped = true;
        links.delete(page);
        outbox.push({ page, name: 'disconnect' });
      },
      /** Loses the connection and the responses on their way, and reconnects later. */
      drop(duration = RECONNECT_DELAY) {
        link.stop();
        disconnected();
        for (const id of pending.keys()) receive({ id, body: { error: { code: 'offline', message: 'offline' } } });
        setTimeout(link.start, duration);
      },
    };
    return link;
  }

  /** Lets the server work at `time`, and delivers the messages that are due. */
  async function exchange(time) {
    const messages = toServer(outbox.splice(0));
    let sent = [];
    if (isBusy || messages.length > 0) ({ sent, isBusy } = await request({ now: time, messages }));
    for (const message of toPages(sent)) {
      links.get(message.page)?.(message);
      if (message.id) await flush();
    }
  }

  /** Lets one frame's time pass. The server works halfway through it. */
  async function advance() {
    await flush(); // A press may send its request from a microtask.
    now += FRAME;
    await exchange(now - FRAME / 2);
    while (roundTrip === 0 && outbox.length > 0) await exchange(now - FRAME / 2);
    for (const [id, { callback, due }] of [...timers]) {
      if (due <= now && timers.delete(id)) callback();
    }
    await flush();
  }

  return {
    now: () => now,
    createLink,
    advance,
    close() {
      Object.assign(globalThis, realTimers);
      delete performance.now;
      // Node keeps a finished test's hooks, so this function must not keep the pages alive.
      links.clear();
      timers.clear();
    },
  };
}
