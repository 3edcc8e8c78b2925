/** Tests which pictures a slide takes, and how far they are compressed. The browser's codecs are simulated. */

import assert from 'node:assert/strict';
import { parse } from 'yaml';
import { encodeToFit } from '../../../../../static/js/features/editor/steps/picture_encoding.js';
import { createStepsView } from '../../../../../static/js/features/editor/steps/view.js';
import { t } from '../../../../../static/js/lib/i18n.js';
import { MAX_DRAFT_BYTES } from '../../../../../static/js/saved/draft.js';
import { GRAMMAR, useEnglish } from '../../../english.js';
import { flush } from '../../../fake_dom.js';
import { useHappyDom } from '../../../happy_dom.js';
import { test } from '../../../suite.js';

const PHOTO = { image: { naturalWidth: 3200, naturalHeight: 1800 }, isVector: false };
const FILE = new File([''], 'figure.png', { type: 'image/png' });
const LESSON = 'title: Mine\nsteps:\n- slide: true\n- title: End\n';

/** Installs a page whose images decode as `PHOTO`, and returns the size of each canvas that it has encoded. */
function useCodecs(
  context,
  { bytesPerPixel = 0.01, writesWebp = true, pixels = () => [0, 255], decode = async () => {} } = {},
) {
  useHappyDom();
  useEnglish();
  globalThis.Image = function () {
    return { ...PHOTO.image, decode };
  };
  const sizes = [];
  const canvas = Object.getPrototypeOf(document.createElement('canvas'));
  context.mock.method(canvas, 'getContext', () => ({
    fillRect() {},
    drawImage() {},
    getImageData: () => ({ data: pixels() }),
  }));
  context.mock.method(canvas, 'toDataURL', function (type, quality) {
    sizes.push([this.width, this.height]);
    const written = type === 'image/webp' && !writesWebp ? 'image/png' : type;
    return `data:${written};base64,${'A'.repeat(this.width * this.height * quality * bytesPerPixel)}`;
  });
  return sizes;
}

/** Opens the Steps view at a lesson's first step. */
function openView(lesson = LESSON) {
  const [bar, list] = ['div', 'div'].map((tag) => document.body.appendChild(document.createElement(tag)));
  list.dataset.grammar = JSON.stringify(GRAMMAR);
  let source = lesson;
  const code = { text: () => source, change: (text) => (source = text) };
  const view = createStepsView(bar, list, { code, reopen() {}, preview() {} });
  view.open(3);
  const refusal = () => [...list.querySelectorAll('[role=alert]')].map((each) => each.textContent).join('');
  return { view, list, code, refusal, steps: () => parse(source).steps };
}

/** Pastes or drops a file, and returns whether the view took it. */
function send(type, file = FILE, types = ['Files']) {
  const transfer = { files: [file], types };
  const event = new window.Event(type, { bubbles: true, cancelable: true });
  document.body.dispatchEvent(Object.assign(event, { clipboardData: transfer, dataTransfer: transfer }));
  return event.defaultPrevented;
}

test('a picture shrinks to fit a 16:9 frame, and never grows or vanishes', (context) => {
  const sizes = useCodecs(context);
  const originals = [
    [3200, 900],
    [1000, 1440],
    [40, 30],
    [9000, 1],
  ];
  for (const [naturalWidth, naturalHeight] of originals) encodeToFit({ image: { naturalWidth, naturalHeight } }, '');
  assert.deepEqual(sizes, [
    [1280, 360],
    [500, 720],
    [40, 30],
    [1280, 1],
  ]);
});

test('a vector picture grows to fill the frame', (context) => {
  const sizes = useCodecs(context);
  for (const size of [
    [240, 135],
    [0, 0],
  ])
    encodeToFit({ image: { naturalWidth: size[0], naturalHeight: size[1] }, isVector: true }, '');
  assert.deepEqual(sizes, [
    [1280, 720],
    [1280, 720],
  ]);
});

test('the form says how far it has reduced a picture', async (context) => {
  useCodecs(context);
  const { list } = openView();
  send('paste');
  await flush();
  assert.ok(list.textContent.includes(t('edit.slide.reduced', { from: '3200×1800', to: '1280×720' })));
});

test('a slide takes a question, and is whole again without it', (context) => {
  useCodecs(context);
  const { list, code, steps } = openView();
  const press = (key) => [...list.querySelectorAll('button')].find((each) => each.textContent === t(key)).click();
  press('edit.slide.ask');
  assert.deepEqual(steps(), [{ title: 'End' }], 'An unfinished question must not break the lesson.');
  for (const key of ['edit.slide.text', 'edit.steps.question'])
    assert.ok(list.querySelector(`[aria-label="${t(key)}"]`));
  press('edit.slide.ask.remove');
  assert.equal(code.text(), LESSON);
});

test('a browser that cannot write WebP writes JPEG', (context) => {
  useCodecs(context, { writesWebp: false });
  assert.match(encodeToFit(PHOTO, '').url, /^data:image\/jpeg;/);
});

test('the best encodings are skipped to leave room for a second picture', (context) => {
  useCodecs(context, { bytesPerPixel: 0.05 });
  assert.ok(encodeToFit(PHOTO, '').url.length < MAX_DRAFT_BYTES / 2);
});

test('a picture fits in the bytes that its lesson has left, with some to spare for typing', (context) => {
  useCodecs(context);
  const best = encodeToFit(PHOTO, '').url;
  const source = '图'.repeat((MAX_DRAFT_BYTES - best.length) / 3);
  assert.ok(encodeToFit(PHOTO, source).url.length < best.length);
});

for (const [problem, codecs, message] of [
  ['is too large', { bytesPerPixel: 1 }, () => t('edit.slide.large', { most: MAX_DRAFT_BYTES / 1000 })],
  [
    'fits only if it is unreadable',
    { bytesPerPixel: 0.25 },
    () => t('edit.slide.large', { most: MAX_DRAFT_BYTES / 1000 }),
  ],
  ['comes out blank', { pixels: () => [255, 238] }, () => t('edit.slide.blank')],
  ['cannot be read back', { pixels: () => assert.fail('Tainted canvas') }, () => t('edit.slide.unreadable')],
  ['cannot be decoded', { decode: () => Promise.reject(new Error('Bad data')) }, () => t('edit.slide.unreadable')],
]) {
  test(`a picture that ${problem} is refused, and changes nothing`, async (context) => {
    useCodecs(context, codecs);
    const { code, refusal } = openView();
    send('paste');
    await flush();
    assert.deepEqual([refusal(), code.text()], [message(), LESSON]);
  });
}

test('a picture may use the room of the one that it replaces', async (context) => {
  useCodecs(context);
  const { steps } = openView(LESSON.replace('true', `data:image/png;base64,${'A'.repeat(MAX_DRAFT_BYTES - 1000)}`));
  send('paste');
  await flush();
  assert.match(steps()[0].slide, /^data:image\/webp;/);
});

test('a picture dropped on another step becomes a new slide, and the page does not open it as a lesson', async (context) => {
  useCodecs(context);
  const { steps } = openView(LESSON.replace('true', 'false'));
  const openAsLesson = context.mock.fn();
  window.addEventListener('drop', openAsLesson);
  assert.ok(send('drop'));
  await flush();
  assert.equal(steps()[0].slide, false);
  assert.match(steps()[1].slide, /^data:image\/webp;/);
  assert.equal(openAsLesson.mock.callCount(), 0);
});

test('a picture is discarded if its slide is closed before it is decoded', async (context) => {
  const decoding = Promise.withResolvers();
  useCodecs(context, { decode: () => decoding.promise });
  const { view, code } = openView();
  send('paste');
  view.open(4);
  decoding.resolve();
  await flush();
  assert.equal(code.text(), LESSON);
});

test('the view leaves other files, and text that comes with a picture of itself, to the page', (context) => {
  useCodecs(context);
  openView();
  assert.ok(!send('drop', new File([''], 'talk.yaml', { type: 'application/yaml' })));
  assert.ok(!send('paste', FILE, ['text/plain', 'text/html', 'Files']));
});

test('a picture copied from a web page is taken', async (context) => {
  useCodecs(context);
  const { steps } = openView();
  send('paste', FILE, ['text/html', 'Files']);
  await flush();
  assert.match(steps()[0].slide, /^data:image\/webp;/);
});

test('the view takes no picture while it is hidden, inert or behind a dialog', (context) => {
  useCodecs(context);
  const { list } = openView();
  const dialog = document.body.appendChild(document.createElement('dialog'));
  for (const [element, state] of [
    [list, 'hidden'],
    [list, 'inert'],
    [dialog, 'open'],
  ]) {
    element[state] = true;
    assert.ok(!send('paste'), state);
    element[state] = false;
  }
});
