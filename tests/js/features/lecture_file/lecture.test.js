// A file without the engine that has two lessons of three steps. The tests play the part of the frames' pages.

import assert from 'node:assert/strict';
import { deflateSync } from 'node:zlib';

import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

const PACKED = deflateSync('<p>').toString('base64');
const lessonItem = (id) =>
  `<li data-steps="3" data-lesson="${id}"><a><strong>${id}</strong></a><script type="text/plain">${PACKED}</script></li>`;

const allFrames = () => [...document.querySelectorAll('iframe')];
const settingsOf = (frame) => JSON.parse(/id="lecture-frame">(.*?)</.exec(frame.srcdoc)[1]);
const tell = (frame, data) =>
  window.dispatchEvent(new window.MessageEvent('message', { source: frame.contentWindow, data, ports: [] }));
const press = (key) =>
  document.activeElement.dispatchEvent(new window.KeyboardEvent('keydown', { key, bubbles: true }));

/** Resolves with the frame that the file adds next. */
async function nextFrame() {
  const known = allFrames();
  const find = () => allFrames().find((each) => !known.includes(each));
  while (!find()) await new Promise(setImmediate);
  return find();
}

/** Reports that a frame has drawn what it was asked for. */
function draw(frame) {
  const { step, isPresenting } = settingsOf(frame);
  tell(frame, { type: 'drawn', step: Number(step) || 1, isPresenting, theme: 'light' });
  return frame;
}

/** Goes to an address, and resolves with its frame, which is on screen. */
async function show(address) {
  history.replaceState(null, '', address);
  window.dispatchEvent(new window.Event('popstate'));
  return draw(await nextFrame());
}

// The file's modules read the page once, when they are imported, so all cases share it.
test.slow('a lecture file', async (context) => {
  useHappyDom();
  context.after(() => delete globalThis.history);
  Object.assign(globalThis, { history: window.history, addEventListener: window.addEventListener.bind(window) });
  document.body.innerHTML = `
  <p id="loading" tabindex="-1"></p>
  <main id="lecture"><ol class="offline-lessons">${lessonItem('first')}${lessonItem('second')}</ol></main>
  <script type="text/plain" id="app">${PACKED}</script>`;
  history.replaceState(null, '', '#2');
  (await import('../../../../static/js/features/lecture_file/lecture.js')).startLecture(true);

  const linked = draw(await nextFrame());

  await context.test(
    'the lesson of a direct link says why the file is a recording, and the next one does not repeat it',
    async () => {
      assert.deepEqual([settingsOf(linked).problem, settingsOf(linked).reportsProblem], ['missing', true]);
      assert.equal(settingsOf(await show('#1')).reportsProblem, false);
    },
  );

  await context.test('presses count while the next lesson loads', async () => {
    const first = await show('#1.3p');
    tell(first, { type: 'next' });
    await nextFrame();
    assert.notEqual(document.activeElement, first);
    press('PageDown');
    press('ArrowRight');
    const second = await nextFrame();
    assert.deepEqual([second.title, settingsOf(second).step], ['second', '3']);
    assert.equal(allFrames().length, 2);
    draw(second);
    assert.deepEqual([allFrames().length, location.hash], [1, '#2.3p']);
  });

  await context.test('a press back returns to the lesson that the presenter has just left', async () => {
    tell(await show('#1.3p'), { type: 'next' });
    press('PageUp');
    assert.equal(location.hash, '#1.3p');
    draw(await nextFrame());
  });

  await context.test('a press that reaches the previous frame counts too', async () => {
    const first = await show('#1.3p');
    tell(first, { type: 'next' });
    tell(first, { type: 'next' });
    assert.equal(location.hash, '#2.2p');
    draw(await nextFrame());
  });

  await context.test('the file leaves the keys to a lesson that is on screen', async () => {
    await show('#1.2p');
    press('PageDown');
    assert.equal(location.hash, '#1.2p');
  });
});
