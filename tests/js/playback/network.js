// A fake wall clock, and a network with a fixed delay between the pages and server.py.

import { RequestError } from '../../../static/js/net/protocol.js';
import { flush } from '../fake_dom.js';
import { request } from '../room_page.js';

/** The time between two frames, ms. It is also a request's round trip, and the room's own tick. */
export const FRAME = 40;

/** Starts a server without rooms, and replaces the wall clock and the timers until `close` is called. */
export async function createNetwork() {
  await request('server');
  const realTimers = { setTimeout, clearTimeout };
  const timers = new Map();
  const links = new Map();
  const outbox = [];
  let now = 0;
  let ids = 0;
  let isBusy = false;

  performance.now = () => now;
  Object.assign(globalThis, {
    setTimeout(callback, delay = 0) {
      timers.set((ids += 1), { callback, due: now + delay });
      return ids;
    },
    clearTimeout: (id) => timers.delete(id),
  });

  /** Creates a page's link. `onRequest` sees each request as it is sent, and returns a record for its error. */
  function createLink(page, onRequest) {
    const [handlers, pending] = [new Map(), new Map()];
    let connected;
    let isStopped = false;
    return {
      request(name, body) {
        return new Promise((resolve, reject) => {
          if (isStopped) return;
          const record = onRequest(name, body);
          outbox.push({ page, name, body: structuredClone(body), id: (ids += 1) });
          pending.set(ids, (response) => {
            record.error = response.error;
            if (response.ok) resolve(response);
            else reject(new RequestError(response.error));
          });
        });
      },
      on: (name, handler) => handlers.set(name, handler),
      onConnect: (callback) => (connected = callback),
      onDisconnect() {},
      onUnreachable() {},
      onRejected() {},
      start() {
        links.set(page, ({ id, name, body }) => (id ? pending.get(id) : handlers.get(name))?.(body));
        outbox.push({ page, name: 'connect' });
        connected();
      },
      stop() {
        isStopped = true;
        links.delete(page);
        outbox.push({ page, name: 'disconnect' });
      },
    };
  }

  /** Lets one frame's time pass. The server works halfway through it. */
  async function advance() {
    let sent = [];
    if (isBusy || outbox.length > 0)
      ({ sent, isBusy } = await request({ now: now + FRAME / 2, messages: outbox.splice(0) }));
    now += FRAME;
    for (const message of sent) {
      links.get(message.page)?.(message);
      if (message.id) await flush();
    }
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
    },
  };
}
