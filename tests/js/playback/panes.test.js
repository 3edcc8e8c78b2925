// What opens and closes the page's panes, with the real server and a fake clock.

import assert from 'node:assert/strict';

import { createProjectorControls } from '../../../static/js/features/classroom/projector_controls.js';
import { createSlideshow } from '../../../static/js/controllers/slideshow.js';
import { t } from '../../../static/js/lib/i18n.js';
import { listenToKeys } from '../../../static/js/ui/keys.js';
import { test } from '../suite.js';
import { startPages } from './pages.js';

const SANDBOX = { sandbox: { nodes: 3, seed: 1 } };

/** Presents a page. `press` sends a key through the projector's listener and the page's. */
async function present(context, address, inClass) {
  const room = await startPages(context);
  const page = await room.open(address);
  if (inClass) await page.act('teach', { on: true });
  await page.act('project', { on: true });
  if (inClass) await page.act('showJoin', { on: false });
  const controls = createProjectorControls(page.dispatch);
  listenToKeys(page.dispatch);

  async function press(key) {
    controls.update(page.model());
    document.body.dispatchEvent(new window.KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    await room.wait();
    return page.model();
  }
  return { room, page, press };
}

for (const inClass of [false, true]) {
  const setting = inClass ? 'in a class' : 'without a class';

  test.slow(`the algorithm stays from step to step until Escape, ${setting}`, async (context) => {
    const { room, page, press } = await present(context, { lesson: 'partition' }, inClass);
    await page.act('lessonStep', { index: 1 });
    await press('y');
    for (const [key, step] of Object.entries({ PageDown: 2, PageUp: 1 })) {
      await press(key);
      await room.until(() => page.model().step === step && !page.model().playing);
      const { showsAlgorithm, inspect, tab } = page.model();
      assert.deepEqual([showsAlgorithm, inspect, tab], [true, true, 'panel-why']);
    }
    const { inspect, classroom } = await press('Escape');
    assert.deepEqual([inspect, classroom.projecting], [false, true]);
  });

  test.slow(`Escape closes one layer at a time, and then stops presenting, ${setting}`, async (context) => {
    const { page, press } = await present(context, SANDBOX, inClass);
    await page.act('pause');
    await page.act('inspect', { open: true });
    await page.act('observe', { id: 'node2' });
    await press('p');
    for (const layer of ['guess', 'observer', 'inspect']) {
      assert.ok(page.model()[layer], layer);
      const model = await press('Escape');
      assert.ok(!model[layer] && model.classroom.projecting, layer);
    }
    assert.equal((await press('Escape')).classroom.projecting, false);
  });
}

test.slow("stepping or closing Inspect dismisses an answer, but the answer's links do not", async (context) => {
  const room = await startPages(context);
  const page = await room.open(SANDBOX);
  await room.until(() => page.model().seq > 20);
  await page.act('pause');
  for (const type of ['step', 'wholeStep', 'moment', 'forward', 'inspect']) {
    await page.act('why', { question: { kind: 'event', seq: 10 } });
    await page.act('seekSeq', { seq: 5 });
    assert.ok(page.model().question, type);
    await page.act(type, { direction: 1, byMoment: true });
    assert.equal(page.model().question, null, type);
  }
  await page.act('why', { question: { kind: 'all', at: page.model().seq } });
  await page.act('step');
  assert.equal(page.model().question.kind, 'all');
});

test.slow("acting at one of an answer's causes returns to the story", async (context) => {
  const room = await startPages(context);
  const page = await room.open(SANDBOX);
  await room.until(() => page.model().seq > 20);
  await page.act('why', { question: { kind: 'event', seq: 20 } });
  await page.act('seekSeq', { seq: 5 });
  await page.act('command', { command: { crash: 'node1' } });
  assert.deepEqual([page.model().question, page.model().inspect], [null, false]);
});

test.slow('without a projector, Y opens the algorithm, and Y or Escape closes it', async (context) => {
  const room = await startPages(context);
  const page = await room.open(SANDBOX);
  listenToKeys(page.dispatch);
  async function tabAfter(...keys) {
    for (const key of keys) document.body.dispatchEvent(new window.KeyboardEvent('keydown', { key, bubbles: true }));
    await room.wait();
    return page.model().inspect ? page.model().tab : null;
  }
  for (const key of ['y', 'Escape']) assert.deepEqual([await tabAfter('y'), await tabAfter(key)], ['panel-why', null]);
  await page.act('tab', { id: 'panel-logs' });
  assert.equal(await tabAfter('y', 'y'), 'panel-logs');
  await page.act('tab', { id: 'panel-why' });
  assert.equal(await tabAfter('y', 'y'), null);
});

test.slow('Y opens nothing in a protocol without pseudocode', async (context) => {
  const { press } = await present(context, { sandbox: { ...SANDBOX.sandbox, protocol: 'zab' } }, false);
  assert.equal((await press('y')).inspect, false);
});

test.slow('L shows a notice instead of an arrangement that does not fit the projector', async (context) => {
  const { page, press } = await present(context, SANDBOX, false);
  await page.act('arrange', { arrangement: 'rows' });
  document.body.insertAdjacentHTML('afterbegin', '<div id="stage"><div class="stage-picture" data-fixed></div></div>');
  const { notice, screen } = await press('l');
  assert.deepEqual([notice, screen.arrangement], [t('arrange.ring.unfit'), 'rows']);
  document.querySelector('[data-fixed]').removeAttribute('data-fixed');
  assert.equal((await press('l')).screen.arrangement, 'ring');
});

test.slow('with a pane open, F ends a presentation only if F began it', async (context) => {
  const room = await startPages(context);
  const page = await room.open(SANDBOX);
  const root = document.documentElement;
  root.requestFullscreen = async () => (document.fullscreenElement = root);
  document.exitFullscreen = async () => (document.fullscreenElement = null);
  const slideshow = createSlideshow({ dispatch: page.dispatch, now: () => 0 });

  async function pressF() {
    root.dataset.screen = page.model().classroom.projecting ? 'projector' : '';
    slideshow.update(page.model());
    slideshow.slides();
    document.dispatchEvent(new window.Event('fullscreenchange'));
    await room.wait();
    return [page.model().classroom.projecting, Boolean(document.fullscreenElement)];
  }
  for (const wasPresenting of [false, true]) {
    await page.act('project', { on: wasPresenting });
    assert.deepEqual(await pressF(), [true, true]);
    await page.act('inspect', { open: true });
    assert.deepEqual(await pressF(), [wasPresenting, false]);
  }
});
