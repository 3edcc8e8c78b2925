/** Tests starting a class from the Teach page when the last one is still open. */

import assert from 'node:assert/strict';

import { startClass } from '../../../static/js/controllers/start_class.js';
import { t } from '../../../static/js/lib/i18n.js';
import { taughtRooms } from '../../../static/js/saved/taught_rooms.js';
import { useHappyDom } from '../happy_dom.js';
import { mockSocket } from '../mock_socket.js';
import { recorded } from '../recorded.js';
import { all } from '../room_page.js';
import { createStorage } from '../saved/own_lessons.js';
import { test } from '../suite.js';

/** Answers as a server does whose rooms are numbered from 1. */
function mockServer(context) {
  const welcome = recorded('election');
  let rooms = 0;
  mockSocket(context, (name) =>
    name === 'open' ? { ...welcome, ok: true, room: `room${(rooms += 1)}` } : { ok: true, code: `000000${rooms}` },
  );
  context.mock.method(globalThis, 'fetch', async () => Response.json({ state: 'off' }));
}

test('the same choice continues its class, or gives a second section a class of its own', async (context) => {
  useHappyDom();
  Object.assign(globalThis, { localStorage: createStorage() });
  context.mock.method(window, 'setInterval', () => 0);
  const openWindow = context.mock.method(window, 'open', () => ({}));
  mockServer(context);
  const choice = { fresh: { lesson: 'election' } };
  const press = (key) =>
    all('dialog[open] button')
      .find((each) => each.textContent === t(key))
      .click();

  function projectAndClose() {
    press('teach.project');
    all('dialog[open]')[0].close();
    return openWindow.mock.calls.at(-1).arguments[0];
  }

  function startAgain(answer) {
    const started = startClass(choice);
    assert.equal(all('[role=alertdialog]').length, 1);
    answer();
    return started;
  }

  await startClass(choice);
  assert.equal(projectAndClose(), '/room/room1?screen=projector');
  await startAgain(() => all('[role=alertdialog]')[0].close());
  assert.equal(all('dialog[open]').length, 0);
  await startAgain(() => press('teach.open.continue'));
  assert.equal(projectAndClose(), '/room/room1?screen=projector');
  await startAgain(() => press('teach.open.new'));
  assert.equal(projectAndClose(), '/room/room2?screen=projector');
  assert.deepEqual(
    taughtRooms().map(({ room, code }) => `${room} ${code}`),
    ['room2 0000002', 'room1 0000001'],
  );
});
