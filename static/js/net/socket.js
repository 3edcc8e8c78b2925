/** The socket connection. Requests return promises, and server pushes are passed to listeners. */

import { io } from 'socket.io-client';
import { decodeBase64 } from '../lib/base64.js';
import { describeError } from '../lib/error_text.js';
import { readStoredValue, tabStorage, writeStoredValue } from '../lib/storage.js';
import { urlOf } from '../lib/urls.js';
import { language, t } from '../lib/i18n.js';
import { createUnpacker } from './packed_frames.js';
import { createPendingRequests } from './pending_requests.js';
import { MAX_REQUEST_BYTES, REQUEST, REQUEST_TIMEOUT, PUSH, RequestError } from './protocol.js';

/** @import { RequestWatcher } from '../types.js' */

/**
 * @typedef {object} Link
 * @property {(name: string, request: Record<string, any>, watcher?: RequestWatcher) => Promise<any>} request Resolves
 *   with the response, or rejects with a RequestError. The code `unsent` means that the request was never sent, and
 *   `interrupted` that the server began to load a saved session but never responded.
 * @property {(name: string, take: (message: any) => void) => void} on
 * @property {(take: () => void) => void} onConnect Registers a callback for every successful connection.
 * @property {(take: () => void) => void} onDisconnect
 * @property {(take: () => void) => void} onUnreachable Registers a callback for when several connection attempts have
 *   failed. The attempts continue.
 * @property {(take: (message: string) => void) => void} onRejected Registers a callback for when the server rejects the
 *   connection. Only `start` retries.
 * @property {() => void} start
 * @property {() => void} stop
 * @property {boolean} [isLocal] Whether the room runs in this page. It may then take any time to open, and a reload
 *   ends it.
 */

/**
 * Decodes base64-encoded, deflate-compressed JSON.
 * @param {string} packed Deflate-compressed JSON in base64, as the server sends large messages.
 * @returns {Promise<any>}
 */
export function unpack(packed) {
  const bytes = decodeBase64(packed);
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'))).json();
}

/** The length from which a session is sent compressed, in characters. */
const COMPRESS_THRESHOLD = 100_000;

/**
 * @param {Record<string, any>} request
 * @returns {Promise<Record<string, any>>} The request with a large session compressed, so that it fits in one message.
 */
async function compressSession({ session, ...request }) {
  const text = JSON.stringify(session);
  if (text.length < COMPRESS_THRESHOLD) return { ...request, session };
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'));
  let binary = '';
  for (const each of new Uint8Array(await new Response(stream).arrayBuffer())) binary += String.fromCharCode(each);
  return { ...request, deflated: btoa(binary) };
}

/**
 * @param {string} name
 * @param {Record<string, any>} given
 * @returns {Promise<Record<string, any>>} The request as one message. Rejects with a RequestError if it is too large.
 */
export async function fitRequest(name, given) {
  const message = (name === 'open' || name === 'detour') && given.session ? await compressSession(given) : given;
  const size = new TextEncoder().encode(JSON.stringify(message)).length;
  if (size > MAX_REQUEST_BYTES) {
    throw new RequestError({
      code: 'limit',
      message: t('error.long', { bytes: size.toLocaleString(language()) }),
      remedy: given.session
        ? t('error.long.run')
        : t('error.long.remedy', { bytes: MAX_REQUEST_BYTES.toLocaleString(language()) }),
    });
  }
  return message;
}

/**
 * The storage key that records a WebSocket failure. Some network filters reject WebSockets; others accept them but
 * deliver nothing. Later pages in this tab then start with polling and upgrade if possible.
 */
const WEBSOCKET_BLOCKED_KEY = 'raftviz:websocket-blocked';

/**
 * The number of failed connection attempts before the page reports the problem. The first attempt uses a WebSocket, and
 * the next uses polling.
 */
const ATTEMPTS_BEFORE_WARNING = 3;

/**
 * Connection timeouts, ms: for the first attempt, after a disconnect, and after a failed attempt. A proxy may take 6 s
 * to detect a frozen server process and try another.
 */
const CONNECT_TIMEOUT = Object.freeze({ first: 5000, again: 8000, later: 20000 });

/**
 * Opens the Socket.IO connection to the server, with promise-based requests.
 * @param {(progress: import('../types.js').Progress|null) => void} showProgress
 * @returns {Link}
 */
export function createLink(showProgress) {
  const socket = io({
    path: urlOf('/socket.io'),
    transports: readStoredValue(WEBSOCKET_BLOCKED_KEY, tabStorage)
      ? ['polling', 'websocket']
      : ['websocket', 'polling'],
    timeout: CONNECT_TIMEOUT.first,
    autoConnect: false,
    auth: { page: crypto.getRandomValues(new Uint32Array(4)).join('-') },
    reconnectionDelay: 300,
    reconnectionDelayMax: 4000,
  });

  /** The frame handler. @type {(frame: any) => void} */
  let onFrame = () => {};
  /**
   * The tail of the queue that keeps messages in order while a frame or a message is being decompressed.
   * @type {Promise<void>|null}
   */
  let unpacking = null;
  /**
   * Counts disconnects. Queued messages from an old connection are dropped, because rejoining resends their content.
   */
  let connections = 0;

  /** @param {() => void|Promise<void>} callback */
  function enqueue(callback) {
    const from = connections;
    const task = (unpacking ?? Promise.resolve())
      .then(() => (from === connections ? callback() : undefined))
      .catch(() => {}); // The frame queue requests a missing frame again.
    unpacking = task;
    void task.then(() => {
      if (unpacking === task) unpacking = null;
    });
  }

  const unpackFrame = createUnpacker(async (id) => {
    const response = await fetch(urlOf(`/api/frames/${id}.txt`));
    if (!response.ok) throw new Error(`no dictionary ${id}`);
    return new Uint8Array(await response.arrayBuffer());
  });
  // Socket.IO supports binary data only as attachments. A standalone binary message is a compressed frame.
  const { decoder } = /** @type {any} */ (socket.io);
  const decode = decoder.add.bind(decoder);
  decoder.add = (/** @type {any} */ data) => {
    if (data instanceof ArrayBuffer) {
      const from = connections;
      enqueue(async () => {
        const frame = await unpackFrame(data);
        if (from === connections) onFrame(frame);
      });
    } else decode(data);
  };

  socket.on('disconnect', () => (connections += 1));

  const clearBlockedFlag = () => writeStoredValue(WEBSOCKET_BLOCKED_KEY, null, tabStorage);
  let failedAttempts = 0;
  let unreached = () => {};
  function onAttemptFailed() {
    failedAttempts += 1;
    if (failedAttempts >= ATTEMPTS_BEFORE_WARNING) unreached();
    writeStoredValue(WEBSOCKET_BLOCKED_KEY, true, tabStorage);
    socket.io.opts.transports = ['polling', 'websocket'];
    socket.io.timeout(CONNECT_TIMEOUT.later);
  }
  socket.on('connect_error', () => {
    if (socket.active) onAttemptFailed(); // Otherwise the server was reached but rejected the connection.
  });
  // Socket.IO waits forever on a connection that opens but delivers nothing.
  socket.io.on('open', () => {
    const { engine } = socket.io;
    const silenceTimer = setTimeout(() => {
      onAttemptFailed();
      engine.close();
    }, Number(socket.io.timeout()));
    const cancelTimer = () => clearTimeout(silenceTimer);
    socket.once('connect', cancelTimer);
    engine.once('close', cancelTimer);
  });
  socket.on('connect', () => {
    failedAttempts = 0;
    socket.io.timeout(CONNECT_TIMEOUT.again);
    const { engine } = socket.io;
    if (engine.transport.name === 'websocket') clearBlockedFlag();
    else engine.once('upgrade', clearBlockedFlag);
  });
  // Drop buffered requests, which Socket.IO would resend before the room is rejoined. `request` reports the failure.
  socket.on('disconnect', () => void (socket.sendBuffer = []));

  const pending = createPendingRequests((job) => void socket.emit(REQUEST.cancel, { job }), showProgress);
  socket.on(PUSH.progress, pending.report);

  /** @type {Link['request']} */
  async function request(name, given, watcher) {
    const message = await fitRequest(name, given);
    if (!socket.connected) {
      throw new RequestError({ code: 'offline', message: t('error.offline'), remedy: t('error.offline.remedy') });
    }
    const kind = given.session ? 'session' : name;
    const timeout = REQUEST_TIMEOUT[/** @type {keyof typeof REQUEST_TIMEOUT} */ (kind)] ?? REQUEST_TIMEOUT.other;
    const payload = name === 'open' ? { ...message, packed: true } : message;
    const bufferedBefore = socket.sendBuffer.length;
    const acknowledged = socket.emitWithAck(name, payload);
    const unsent = socket.sendBuffer.length > bufferedBefore;
    const tracked = pending.add(name, timeout, watcher);
    let response;
    try {
      response = await Promise.race([acknowledged, tracked.timedOut]);
    } catch {
      if (unsent) {
        throw new RequestError({ code: 'unsent', message: t('error.offline'), remedy: t('error.offline.remedy') });
      }
      if (name === REQUEST.open && given.session && tracked.wasLong()) {
        throw new RequestError({ code: 'interrupted', message: t('error.interrupted') });
      }
      if (!socket.connected) {
        throw new RequestError({ code: 'offline', message: t('error.dropped'), remedy: t('error.dropped.remedy') });
      }
      throw new RequestError({
        code: 'timeout',
        message: t('error.timeout', { seconds: timeout / 1000 }),
        remedy: t('error.again'),
      });
    } finally {
      tracked.end();
    }
    await unpacking; // The response must not overtake the messages that were sent before it.
    if (!response || response.ok !== true) {
      throw new RequestError(response?.error ?? { code: 'internal', message: t('error.nonsense') });
    }
    return typeof response.packed === 'string' ? unpack(response.packed) : response;
  }

  return {
    request,
    on(name, callback) {
      if (name === PUSH.frame) onFrame = callback;
      socket.on(name, (message) => {
        if (message?.packed) enqueue(() => unpack(message.packed).then(callback));
        else if (unpacking) enqueue(() => callback(message));
        else callback(message);
      });
    },
    onConnect: (callback) => void socket.on('connect', callback),
    onDisconnect(callback) {
      socket.on('disconnect', (reason) => {
        callback();
        if (reason === 'io server disconnect') socket.connect();
      });
    },
    onUnreachable(callback) {
      unreached = callback;
    },
    onRejected(callback) {
      socket.on('connect_error', (error) => {
        const { data } = /** @type {Error & {data?: import('../types.js').ErrorInfo}} */ (error);
        if (!socket.active) callback(data ? describeError(data) : error.message);
      });
    },
    start: () => void socket.connect(),
    stop: () => void socket.disconnect(),
  };
}
