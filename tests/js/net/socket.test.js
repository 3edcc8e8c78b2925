import assert from 'node:assert/strict';
import { deflateSync } from 'node:zlib';
import { Socket } from 'socket.io-client';
import { createLink, unpack } from '../../../static/js/net/socket.js';
import { test } from '../suite.js';

test('decompresses a large response', async () => {
  const answer = { ok: true, events: Array.from({ length: 2000 }, (_, i) => ({ seq: i + 1, text: '领导者 “é”' })) };
  assert.deepEqual(await unpack(deflateSync(JSON.stringify(answer)).toString('base64')), answer);
});

test('rejects a truncated compressed response', async () => {
  const packed = deflateSync('{"ok": true}').toString('base64');
  await assert.rejects(unpack(packed.slice(0, 8)));
});

test('a response does not overtake a push that waits behind a compressed frame', async (t) => {
  let failDictionary;
  t.mock.method(globalThis, 'fetch', () => new Promise((_, reject) => (failDictionary = reject)));
  t.mock.method(Socket.prototype, 'emitWithAck', async () => ({ ok: true }));
  const connect = t.mock.method(Socket.prototype, 'connect', () => {});
  const link = createLink(() => {});
  link.start();
  const socket = Object.assign(connect.mock.calls[0].this, { connected: true });

  const order = [];
  link.on('playing', () => order.push('push'));
  socket.io.decoder.add(new ArrayBuffer(16));
  socket.emitEvent(['playing', { on: false }]);
  const answered = link.request('pause', {}).then(() => order.push('response'));
  await new Promise((resolve) => setImmediate(resolve));
  failDictionary(new Error('offline'));
  await answered;
  assert.deepEqual(order, ['push', 'response']);
});
