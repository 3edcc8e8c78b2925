/**
 * The socket connection. Requests return promises, and server pushes are passed to listeners.
 *
 * @module net/socket
 */

import { io } from 'socket.io-client';
import { describe } from '../lib/error_text.js';
import { readStoredValue, tabStorage, writeStoredValue } from '../lib/storage.js';
import { urlOf } from '../lib/urls.js';
import { language, t } from '../lib/i18n.js';
import { createUnpacker } from './packed_frames.js';
import { LONGEST_REQUEST, PATIENCE, PUSH, RequestError } from './protocol.js';

/**
 * @typedef {object} Link
 * @property {(name: string, request: Record<string, any>) => Promise<any>} request Resolves with the response, or
 *   rejects with a RequestError. The code `unsent` means that the request was never sent.
 * @property {(name: string, take: (message: any) => void) => void} on
 * @property {(take: () => void) => void} onConnect Registers a callback for every successful connection.
 * @property {(take: () => void) => void} onDisconnect
 * @property {(take: () => void) => void} onUnreached Registers a callback for when several connection attempts have
 *   failed. The attempts continue.
 * @property {(take: (message: string) => void) => void} onRefused Registers a callback for when the server rejects the
 *   connection. Only `start` retries.
 * @property {() => void} start
 * @property {() => void} stop
 */

/**
 * @param {string} packed Deflate-compressed JSON in base64, as the server sends large responses.
 * @returns {Promise<any>}
 */
export function unpack(packed) {
  const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'))).json();
}

/** The length from which a session is sent compressed, in characters. */
const LONG_SESSION = 100_000;

/**
 * @param {Record<string, any>} request
 * @returns {Promise<Record<string, any>>} The request with a large session compressed, so that it fits in one message.
 */
async function withShortSession({ session, ...request }) {
  const text = JSON.stringify(session);
  if (text.length < LONG_SESSION) return { ...request, session };
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'));
  let binary = '';
  for (const each of new Uint8Array(await new Response(stream).arrayBuffer())) binary += String.fromCharCode(each);
  return { ...request, deflated: btoa(binary) };
}

/**
 * The storage key that records a WebSocket failure. Some network filters reject WebSockets; others accept them but
 * deliver nothing. Later pages in this tab then start with polling and upgrade if possible.
 */
const BLOCKED = 'raftviz:websocket-blocked';

/**
 * The number of failed connection attempts before the page reports the problem. The first attempt uses a WebSocket, and
 * the next uses polling.
 */
const TRIES = 3;

/**
 * Connection timeouts, ms: for the first attempt, after a disconnect, and after a failed attempt. A proxy may take 6 s
 * to detect a frozen server process and try another.
 */
const TIMEOUT = Object.freeze({ first: 5000, again: 8000, later: 20000 });

/** @returns {Link} */
export function createLink() {
  const socket = io({
    path: urlOf('/socket.io'),
    transports: readStoredValue(BLOCKED, tabStorage) ? ['polling', 'websocket'] : ['websocket', 'polling'],
    timeout: TIMEOUT.first,
    autoConnect: false,
    reconnectionDelay: 300,
    reconnectionDelayMax: 4000,
  });

  /** The frame handler. @type {(frame: any) => void} */
  let takeFrame = () => {};
  /**
   * The tail of the queue that keeps messages in order while a frame is being decompressed.
   * @type {Promise<void>|null}
   */
  let unpacking = null;
  /**
   * Counts disconnects. Queued messages from an old connection are dropped, because rejoining resends their content.
   */
  let connections = 0;

  /** @param {() => void|Promise<void>} take */
  function after(take) {
    const from = connections;
    const mine = (unpacking ?? Promise.resolve())
      .then(() => (from === connections ? take() : undefined))
      .catch(() => {}); // The frame queue requests a missing frame again.
    unpacking = mine;
    void mine.then(() => {
      if (unpacking === mine) unpacking = null;
    });
  }

  const unpackFrame = createUnpacker(async (id) => {
    const answer = await fetch(urlOf(`/api/frames/${id}.txt`));
    if (!answer.ok) throw new Error(`no dictionary ${id}`);
    return new Uint8Array(await answer.arrayBuffer());
  });
  // Socket.IO supports binary data only as attachments. A standalone binary message is a compressed frame.
  const { decoder } = /** @type {any} */ (socket.io);
  const decode = decoder.add.bind(decoder);
  decoder.add = (/** @type {any} */ data) => {
    if (data instanceof ArrayBuffer) {
      const from = connections;
      after(async () => {
        const frame = await unpackFrame(data);
        if (from === connections) takeFrame(frame);
      });
    } else decode(data);
  };

  socket.on('disconnect', () => (connections += 1));

  const through = () => writeStoredValue(BLOCKED, null, tabStorage);
  let failed = 0;
  let unreached = () => {};
  function missed() {
    failed += 1;
    if (failed >= TRIES) unreached();
    writeStoredValue(BLOCKED, true, tabStorage);
    socket.io.opts.transports = ['polling', 'websocket'];
    socket.io.timeout(TIMEOUT.later);
  }
  socket.on('connect_error', () => {
    if (socket.active) missed(); // Otherwise the server was reached but rejected the connection.
  });
  // Socket.IO waits forever on a connection that opens but delivers nothing.
  socket.io.on('open', () => {
    const { engine } = socket.io;
    const silent = setTimeout(() => {
      missed();
      engine.close();
    }, Number(socket.io.timeout()));
    const over = () => clearTimeout(silent);
    socket.once('connect', over);
    engine.once('close', over);
  });
  socket.on('connect', () => {
    failed = 0;
    socket.io.timeout(TIMEOUT.again);
    const { engine } = socket.io;
    if (engine.transport.name === 'websocket') through();
    else engine.once('upgrade', through);
  });
  // Drop buffered requests, which Socket.IO would resend before the room is rejoined. `request` reports the failure.
  socket.on('disconnect', () => void (socket.sendBuffer = []));

  /** @type {Link['request']} */
  async function request(name, given) {
    const message = name === 'open' && given.session ? await withShortSession(given) : given;
    const size = new TextEncoder().encode(JSON.stringify(message)).length;
    if (size > LONGEST_REQUEST) {
      throw new RequestError({
        code: 'limit',
        message: t('error.long', { bytes: size.toLocaleString(language()) }),
        remedy: t('error.long.remedy', { bytes: LONGEST_REQUEST.toLocaleString(language()) }),
      });
    }
    if (!socket.connected) {
      throw new RequestError({ code: 'offline', message: t('error.offline'), remedy: t('error.offline.remedy') });
    }
    const kind = given.session ? 'session' : name;
    const patience = PATIENCE[/** @type {keyof typeof PATIENCE} */ (kind)] ?? PATIENCE.other;
    const asked = name === 'open' ? { ...message, packed: true, frames: true } : message;
    const held = socket.sendBuffer.length;
    const answered = socket.timeout(patience).emitWithAck(name, asked);
    const unsent = socket.sendBuffer.length > held;
    let answer;
    try {
      answer = await answered;
    } catch {
      if (unsent) {
        throw new RequestError({ code: 'unsent', message: t('error.offline'), remedy: t('error.offline.remedy') });
      }
      if (!socket.connected) {
        throw new RequestError({ code: 'offline', message: t('error.dropped'), remedy: t('error.dropped.remedy') });
      }
      throw new RequestError({
        code: 'timeout',
        message: t('error.timeout', { seconds: patience / 1000 }),
        remedy: t('error.again'),
      });
    }
    if (!answer || answer.ok !== true) {
      throw new RequestError(answer?.error ?? { code: 'internal', message: t('error.nonsense') });
    }
    return typeof answer.packed === 'string' ? unpack(answer.packed) : answer;
  }

  return {
    request,
    on(name, take) {
      if (name === PUSH.frame) takeFrame = take;
      socket.on(name, (message) => {
        if (unpacking) after(() => take(message));
        else take(message);
      });
    },
    onConnect: (take) => void socket.on('connect', take),
    onDisconnect(take) {
      socket.on('disconnect', (reason) => {
        take();
        if (reason === 'io server disconnect') socket.connect();
      });
    },
    onUnreached(take) {
      unreached = take;
    },
    onRefused(take) {
      socket.on('connect_error', (error) => {
        const { data } = /** @type {Error & {data?: import('../types.js').Said}} */ (error);
        if (!socket.active) take(data ? describe(data) : error.message);
      });
    },
    start: () => void socket.connect(),
    stop: () => void socket.disconnect(),
  };
}
