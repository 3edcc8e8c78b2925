import assert from 'node:assert/strict';
import { lessonSections } from '../../../../static/js/features/handout/sections.js';
import { shownStep } from '../../../../static/js/queries/lesson/shown_step.js';
import { createScreenCache } from '../../../../static/js/store/lesson_screen.js';
import { createSlidePicture } from '../../../../static/js/ui/slide_picture.js';
import { createDesk } from '../../../../static/js/views/desk/desk.js';
import { createLesson } from '../../../../static/js/views/lesson/lesson.js';
import { useEnglish } from '../../english.js';
import { SKELETON, openRoom } from '../../room_page.js';
import { test } from '../../suite.js';

/** Opens a lesson with a bare first step, a slide of text, a slide with a picture, and an election. */
async function openTalk() {
  useEnglish();
  const room = await openRoom({ lesson: { slides: 'WITH_RUN' } }, { views: [] });
  document.body.innerHTML = SKELETON;
  document.fonts = new EventTarget();
  Object.assign(globalThis, { DOMParser: window.DOMParser, Range: window.Range, Text: window.Text });
  const [desk, pane] = ['desk', 'lesson'].map((id) => document.getElementById(id));
  const views = [createDesk(desk), createLesson(pane, () => {})];

  /** Returns the kind of slide, the title and the number of pictures at a step. */
  function show(index, classroom = {}) {
    Object.assign(room.uiState.classroom, classroom);
    room.showStep(index);
    for (const view of views) view.update(room.model());
    return [desk.dataset.slide, pane.querySelector('h2').textContent, pane.querySelectorAll('img').length];
  }
  return { room, desk, pane, show };
}

test.slow('a slide covers the cluster, unless a poll or Inspect needs it', async () => {
  const { room, show } = await openTalk();
  assert.deepEqual(show(1), ['content', 'Majority', 0]);
  assert.deepEqual(show(2), ['content', '', 1]);
  assert.deepEqual(show(3), [undefined, 'node1 is elected', 0]);
  assert.equal(show(1, { question: { id: 1, open: true } })[0], undefined);
  room.uiState.inspect = true;
  assert.deepEqual(show(2, { question: null }), [undefined, '', 1]);
});

test.slow('a comparison or a prediction uncovers the cluster too', async () => {
  const { room, desk, show } = await openTalk();
  show(1);
  for (const view of ['compare', 'guess']) {
    createDesk(desk).update({ ...room.model(), [view]: {} });
    assert.equal(desk.dataset.slide, undefined, view);
  }
});

test('a slide opens no panel', () => {
  const panelOf = (step) => createScreenCache()({ steps: [{ panel: 'events', ...step }] }, 0, { classroom: {} }).panel;
  assert.ok(panelOf({}));
  assert.equal(panelOf({ slide: true }), null);
});

test.slow("a projector that shows only pictures keeps a slide's text", async () => {
  const { room, desk, show } = await openTalk();
  room.uiState.pictureOnly = true;
  show(1, { projecting: true });
  assert.deepEqual([desk.dataset.pictureOnly, desk.dataset.banner], [undefined, undefined]);
});

test.slow("an audience sees the lesson's title in place of a bare first step", async () => {
  const { room, pane, show } = await openTalk();
  assert.deepEqual(show(0), [undefined, 'The starting state', 0]);
  assert.equal(shownStep({ ...room.model(), isExported: true }).title, 'Quorums');
  assert.deepEqual(show(0, { taught: true }), ['title', 'Quorums', 0]);
  assert.equal(pane.querySelector('.lesson-text').textContent, 'Why a < b matters');

  const model = room.model();
  const withGiven = shownStep({ ...model, session: { cluster: { given: { node1: { term: 2 } } } } });
  assert.deepEqual([withGiven.title, withGiven.slide], ['Quorums', false]);
  const [first, , , election] = model.lesson.steps;
  const acting = { ...first, end: election.end };
  assert.equal(shownStep({ ...model, lesson: { ...model.lesson, steps: [acting] } }), acting);
});

test.slow('the title replaces neither a step with content nor a later step', async () => {
  const { room, show } = await openTalk();
  show(0, { taught: true });
  const model = room.model();
  const [bare] = model.lesson.steps;
  const isTitle = (steps, changes) =>
    Boolean(
      shownStep({ ...model, lesson: { ...model.lesson, steps }, step: steps.length - 1, ...changes }).isTitleSlide,
    );
  assert.ok(isTitle([bare]));
  for (const key of ['html', 'slide', 'ask', 'predict', 'experiment', 'differs', 'mark', 'beside'])
    assert.ok(!isTitle([{ ...bare, [key]: 'set' }]), key);
  assert.ok(!isTitle([bare, { ...bare, index: 1 }]));
  assert.ok(!isTitle([bare], { event: () => undefined }), 'a step whose events are not loaded may have commands');
});

test.slow('a title slide shows the summary as plain text', async () => {
  const { room, pane, show } = await openTalk();
  const summary = 'Write <em> as &lt;em>';
  room.store.lesson().summary = summary;
  show(0, { taught: true });
  assert.equal(pane.querySelector('.lesson-text').textContent, summary);
});

test.slow("a handout's slides have no picture of the cluster", async () => {
  async function countPictures(slides) {
    const room = await openRoom({ lesson: { slides } }, { views: [] });
    const model = room.model();
    const sections = lessonSections({ model, journal: room.store.journal() }, model.lesson, 'ring', new Map());
    return sections.map(({ pictures }) => pictures.length);
  }
  assert.deepEqual(await countPictures('WITH_RUN'), [1, 0, 0, 1]);
  assert.deepEqual(await countPictures('ONLY_SLIDES'), [0, 0]);
});

test("a page loads no slide's picture from an address, and shows no SVG", () => {
  const addresses = ['https://example.org/a.png', 'https://example.org/?data:image/png;base64,AA=='];
  for (const picture of [...addresses, 'data:image/svg+xml;base64,PHN2Zy8+'])
    assert.ok(!createSlidePicture({ title: '', picture }), picture);
});
