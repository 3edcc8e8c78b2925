import assert from 'node:assert/strict';
import { Socket } from 'socket.io-client';
import { createClassList } from '../../../../static/js/features/classroom/class_list.js';
import { lockClasses } from '../../../../static/js/controllers/sign_out.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { createReloadStorage } from '../../../../static/js/saved/reload_memory.js';
import { rememberClaimed, rememberTaught, taughtRooms } from '../../../../static/js/saved/taught_rooms.js';
import '../../english.js';
import { useHappyDom } from '../../happy_dom.js';
import { testWith } from '../../suite.js';

const memory = createReloadStorage('teach');
const KEPT = { room: 'kept', title: 'From the server', at: 2, code: null, ended: true, token: 'listed' };

const test = testWith(() => {
  useHappyDom();
  Object.defineProperty(globalThis, 'localStorage', { value: window.localStorage, configurable: true, writable: true });
  for (const room of ['kept', 'other']) {
    rememberTaught(room, `Own ${room}`, 1, '1234567');
    rememberClaimed(room);
    memory.saveToken(room, `token of ${room}`);
  }
});

/** Makes the server list one class. */
const serve = (context, listed) =>
  context.mock.method(globalThis, 'fetch', async () => Response.json({ classes: [listed] }));

/** Returns the text of each row of the list. */
async function drawList() {
  const [card, list, problem] = ['section', 'ul', 'p'].map((name) => document.createElement(name));
  list.toggleAttribute('data-manages');
  await createClassList(card, list, problem)();
  return [...list.children].map((row) => row.textContent);
}

test('a kept class has the title and the end that the server recorded', async (context) => {
  serve(context, KEPT);
  const [row] = await drawList();
  assert.ok(row.startsWith(KEPT.title) && row.includes(t('teach.classes.ended')));
});

test('a class of an earlier version keeps the title that this browser recorded', async (context) => {
  serve(context, { ...KEPT, inferred: true });
  assert.ok((await drawList()).some((row) => row.startsWith('Own kept')));
});

test('signing out forgets a class that was opened from the list, without joining it', async (context) => {
  serve(context, KEPT);
  rememberTaught('other');
  memory.saveToken('kept', KEPT.token);
  assert.equal(await lockClasses(), true);
  assert.deepEqual([taughtRooms().length, memory.token('kept'), memory.token('other')], [0, null, 'token of other']);
});

test('signing out forgets no class that the server could not lock', async (context) => {
  context.mock.method(globalThis, 'fetch', () => Promise.reject(new TypeError('offline')));
  context.mock.method(Socket.prototype, 'connect', () => assert.fail('offline'));
  assert.equal(await lockClasses(), false);
  assert.deepEqual([taughtRooms().length, memory.token('kept')], [2, 'token of kept']);
});

test('the classes of a short sign-in leave the storage when it ends', () => {
  const cookie = `raftviz_short_sign_in_${globalThis.location?.port ?? ''}`;
  document.cookie = `${cookie}=first`;
  rememberClaimed('kept');
  assert.equal(taughtRooms().length, 2);
  document.cookie = `${cookie}=second`;
  assert.deepEqual(
    taughtRooms().map(({ room }) => room),
    ['other'],
  );
  assert.ok(!localStorage.getItem('raftviz:classes').includes('Own kept'));
});
