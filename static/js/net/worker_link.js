/** Replaces the socket on a static site and in an offline file, where the room runs in a Web Worker of the page. */

import { pageLocation } from '../lib/page_url.js';
import { loadEngine } from '../site/engine_access.js';
import { createPendingRequests } from './pending_requests.js';
import { PUSH, REQUEST, RequestError } from './protocol.js';
import { fitRequest } from './socket.js';

/** @import { Engine } from '../site/engine.js' */
/** @import { Link } from './socket.js' */

/**
 * How long the running engine may stay silent before the page offers to cancel a request, ms. Requests never time out,
 * because a worker loses no messages.
 */
const SILENCE = 1000;

/**
 * Creates the link to the worker. Python starts at the first request. Canceling a request ends the worker and its
 * room, so the link then reconnects to a new one, in which the page resumes its run.
 * @param {(progress: import('../types.js').Progress|null) => void} showProgress
 * @param {() => Promise<Engine>} [load]
 * @returns {Link}
 */
export function createWorkerLink(showProgress, load = loadEngine) {
  /** @type {Engine|null} */
  let engine = null;
  let isStarted = false;
  let connected = () => {};
  let disconnected = () => {};
  const pending = createPendingRequests(() => engine?.cancel(), showProgress);
  /** @type {Map<string, (message: any) => void>} */
  const handlers = new Map([[PUSH.progress, pending.report]]);

  function reconnect() {
    disconnected();
    // Reconnect only after the pending requests have been rejected: if `open` was canceled, room.js stops the link.
    setTimeout(() => isStarted && connected());
  }

  /**
   * Sends a request, and shows its progress if it is long.
   * @type {Link['request']}
   */
  async function send(name, message, watcher) {
    engine = await load();
    engine.listen({ push: (push, payload) => handlers.get(push)?.(payload), lost: reconnect });
    if (!engine.isReady()) await engine.send({ kind: 'ping' }, watcher?.signal);
    if (name === REQUEST.open && message.sandbox && message.sandbox.query === undefined) {
      // No server has parsed the sandbox's URL on a static site, so ask the engine to do it.
      const parsed = await engine.send({ kind: 'sandbox', query: pageLocation().search.slice(1) });
      if (!parsed.ok) return parsed;
      document.title = `${parsed.title} · raftviz`;
      message = { ...message, sandbox: parsed.sandbox };
    }
    const tracked = pending.add(name, SILENCE, watcher);
    tracked.timedOut.catch(() => pending.report({ job: 0, request: name, fraction: null }));
    return engine.send({ kind: 'request', name, json: JSON.stringify(message) }).finally(tracked.end);
  }

  return {
    isLocal: true,
    async request(name, message, watcher) {
      const response = await send(name, await fitRequest(name, message), watcher).catch((error) => ({
        error: { code: watcher?.signal.aborted ? 'canceled' : error.code, message: error.message },
      }));
      if (response.ok !== true) throw new RequestError(response.error);
      return response;
    },
    on: (name, callback) => void handlers.set(name, callback),
    onConnect(callback) {
      connected = callback;
    },
    onDisconnect(callback) {
      disconnected = callback;
    },
    onUnreachable() {},
    onRejected() {},
    start() {
      isStarted = true;
      connected();
    },
    stop() {
      isStarted = false;
    },
  };
}
