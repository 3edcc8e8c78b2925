import assert from 'node:assert/strict';
import { createTeachPanel } from '../../../../static/js/features/classroom/panel.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { emptyClassroom } from '../../../../static/js/store/classroom.js';
import { flush } from '../../fake_dom.js';
import { useHappyDom } from '../../happy_dom.js';
import { all, texts } from '../../room_page.js';
import { test } from '../../suite.js';

const OPEN = { state: 'ready', url: 'http://192.168.1.20:5000', address: '192.168.1.20', addresses: ['192.168.1.20'] };

/** Opens the dialog against a mock server, whose network status is `server.status`. */
async function setUp(context, status, classroom = {}) {
  useHappyDom();
  const server = { status, changes: [] };
  const timer = context.mock.method(window, 'setInterval', () => 0);
  context.mock.method(globalThis, 'fetch', async (url, post) => {
    if (post) server.changes.push(JSON.parse(post.body));
    return { json: async () => server.status };
  });
  const model = {
    room: 'abc',
    connection: 'open',
    session: { title: 'Leader election' },
    classroom: { ...emptyClassroom(), taught: true, code: '5814032', ...classroom },
  };
  const actions = [];
  const panel = createTeachPanel({
    model: () => model,
    ask: async () => ({ key: 'secret' }),
    dispatch: (action) => actions.push(action),
    changed: () => queueMicrotask(() => panel.update(model)),
  });
  document.body.append(panel.root);
  panel.show();
  await flush();
  const button = (key) => all('button').find((each) => each.textContent === t(key));
  return {
    server,
    actions,
    button,
    stage: () => all('.teach-stage').findIndex((each) => each.hasAttribute('aria-current')) + 1,
    press: (key) => (button(key).click(), flush()),
    wait: () => (timer.mock.calls[0].arguments[0](), flush()),
  };
}

test('the server opens to the network only when the teacher presses the button', async (context) => {
  const { server, stage, press } = await setUp(context, { ...OPEN, url: '', address: '' });
  assert.deepEqual([stage(), server.changes, texts('.teach-where')], [1, [], []]);
  server.status = OPEN;
  await press('lan.allow');
  assert.deepEqual(server.changes, [{ open: true, address: OPEN.address }]);
  assert.deepEqual([stage(), texts('.teach-where strong')], [2, ['192.168.1.20:5000/join']]);
});

test('an address that the computer has lost is withdrawn', async (context) => {
  const { server, stage, wait } = await setUp(context, OPEN);
  assert.equal(stage(), 2);
  server.status = { ...OPEN, addresses: ['10.0.0.7'] };
  await wait();
  assert.deepEqual([stage(), texts('.teach-where')], [1, []]);
});

test('the page itself becomes the projector if the browser blocks the window', async (context) => {
  const { actions, press } = await setUp(context, OPEN);
  context.mock.method(window, 'open', () => null);
  await press('teach.project');
  assert.deepEqual(actions, [{ type: 'project', on: true, greet: true }]);
});

test('a co-presenter link is removed before the projector opens', async (context) => {
  const { press, stage } = await setUp(context, OPEN);
  context.mock.method(window, 'open', () => ({}));
  await press('teach.invite');
  assert.equal(all('input[readonly]').length, 1);
  await press('teach.project');
  assert.deepEqual([all('input[readonly]').length, stage()], [0, 3]);
});

test('a co-presenter cannot pair a remote or invite others', async (context) => {
  const { button } = await setUp(context, OPEN, { helper: true });
  for (const key of ['teach.remote.pair', 'teach.remote.window', 'teach.invite']) assert.equal(button(key), undefined);
});

for (const [classroom, title] of [
  [{}, 'teach.title'],
  [{ projecting: true }, 'class.projector.menu'],
  [{ people: 1 }, 'class.projector.menu'],
]) {
  test(`the title is ${title} for the class ${JSON.stringify(classroom)}`, async (context) => {
    await setUp(context, OPEN, classroom);
    assert.deepEqual(texts('#teach-title'), [t(title)]);
  });
}

test('a class without teacher access links to the sign-in, which returns to the class', async (context) => {
  await setUp(context, OPEN, { byTeacher: false });
  assert.equal(all('header a')[0]?.getAttribute('href'), '/teacher?next=%2Froom%2Fabc');
  await setUp(context, OPEN, { byTeacher: true });
  assert.deepEqual(texts('header a'), []);
});
