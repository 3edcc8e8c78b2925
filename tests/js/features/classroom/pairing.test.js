import assert from 'node:assert/strict';
import { createPairingPanel } from '../../../../static/js/features/classroom/pairing_panel.js';
import { html } from '../../../../static/js/lib/dom.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { findButton, flush, useFakeDom, visible, visibleTexts } from '../../fake_dom.js';
import { test } from '../../suite.js';

const LINK = { url: 'http://raft.example/remote#abc.secret', svg: '<svg/>' };

/** Creates the panel with a mock server and mock timers. */
function setUp(context, { url, respond = async () => LINK } = {}) {
  useFakeDom(url);
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const fetch = context.mock.method(globalThis, 'fetch', async () => ({ json: respond }));
  globalThis.window = { setTimeout };
  const panel = createPairingPanel({
    model: () => ({ room: 'abc' }),
    ask: async () => ({ key: 'secret', seconds: 60 }),
    changed() {},
  });
  const root = html('div', {}, [panel.root, ...panel.buttons, panel.secondWindow]);
  const show = (classroom) => panel.update({ classroom: { helper: false, ...classroom } });
  show();
  return {
    root,
    fetch,
    show,
    button: (name) => findButton(root, name),
    shows: (key) => visibleTexts(root).includes(t(key)),
    codes: () => visible(root).filter(({ tag }) => tag === 'img').length,
    press(name) {
      findButton(root, name).click();
      return flush();
    },
  };
}

const project = () => document.documentElement.toggleAttribute('data-projector', true);

for (const [url, path] of [
  ['http://raft.example/', '/room/abc/pairing?origin=http%3A%2F%2Fraft.example'],
  ['https://raft.example:8443/', '/room/abc/pairing?origin=https%3A%2F%2Fraft.example%3A8443'],
]) {
  test(`from ${url}, the pairing code is sent in the body of ${path}`, async (context) => {
    const { fetch, press } = setUp(context, { url });
    await press('Show pairing code');
    const [target, { body }] = fetch.mock.calls[0].arguments;
    assert.deepEqual([target, String(body)], [path, 'code=secret']);
  });
}

test('a failed pairing request shows its reason and no code', async (context) => {
  const responses = [async () => ({ error: { message: 'No such room.' } }), () => Promise.reject(new SyntaxError())];
  const { root, codes, press, shows } = setUp(context, { respond: () => responses.shift()() });
  await press('Show pairing code');
  assert.ok(visibleTexts(root).includes('No such room.'));
  await press('Show pairing code');
  assert.ok(shows('error.unreached'));
  assert.equal(codes(), 0);
});

test('a new pairing code replaces the old one, and expires on its own schedule', async (context) => {
  const { codes, press, shows } = setUp(context);
  await press('Show pairing code');
  context.mock.timers.tick(30_000);
  await Promise.all([press('Show pairing code'), press('Show pairing code')]);
  context.mock.timers.tick(59_999);
  assert.equal(codes(), 1);
  context.mock.timers.tick(1);
  assert.equal(codes(), 0);
  assert.ok(shows('teach.remote.expired'));
  await press('Show pairing code');
  assert.ok(!shows('teach.remote.expired'));
});

test('a pairing code that arrives after the screen is projected is dropped', async (context) => {
  const { codes, press } = setUp(context);
  const pressed = press('Show pairing code');
  project();
  await pressed;
  assert.equal(codes(), 0);
});

test('projecting the screen removes the pairing code and its button', async (context) => {
  const { button, codes, press, show, shows } = setUp(context);
  await press('Show pairing code');
  project();
  show();
  assert.deepEqual([codes(), button('Show pairing code')], [0, undefined]);
  assert.ok(shows('teach.remote.projected'));
});

test('a pairing code is removed when it is used, and by Unpair', async (context) => {
  const { button, codes, press, show } = setUp(context);
  assert.equal(button('Unpair'), undefined);
  await press('Show pairing code');
  show({ remotes: 1 });
  assert.equal(codes(), 0);
  await press('Show pairing code');
  show({ remotes: 1 });
  assert.equal(codes(), 1);
  await press('Unpair');
  assert.equal(codes(), 0);
});

test('a server that phones cannot reach gets an explanation instead of a QR code', async (context) => {
  const { codes, press, shows } = setUp(context, { url: 'http://localhost/' });
  await press('Show pairing code');
  assert.equal(codes(), 0);
  assert.ok(shows('teach.remote.local'));
});

test('the pairing link is shown as text if it cannot be copied', async (context) => {
  const { root, press } = setUp(context);
  await press('Show pairing code');
  const area = { select() {}, remove() {} };
  Object.assign(document, { createElement: () => area, querySelector: () => ({ append() {} }) });
  document.execCommand = () => false;
  await press('Copy pairing link');
  assert.ok(visibleTexts(root).includes(LINK.url));
});

test('a blocked window is reported', async (context) => {
  const { press, shows } = setUp(context);
  window.open = () => null;
  await press('Open in a second window');
  assert.ok(shows('teach.remote.blocked'));
});
