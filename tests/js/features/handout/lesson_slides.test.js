/** Tests a lesson's slides on paper: in both kinds of handout, and in a printed view. */

import assert from 'node:assert/strict';
import { createPrint } from '../../../../static/js/features/export/print.js';
import { addNotes } from '../../../../static/js/features/handout/notes.js';
import { lessonSections } from '../../../../static/js/features/handout/sections.js';
import { addSlides } from '../../../../static/js/features/handout/slides.js';
import { openRoom } from '../../room_page.js';
import { test } from '../../suite.js';

/** Opens a lesson with a bare first step, a slide of text and a slide with a picture. */
async function openSlides(slides = 'ONLY_SLIDES') {
  const room = await openRoom({ lesson: { slides } }, { views: [] });
  Object.assign(globalThis, { DOMParser: window.DOMParser, Text: window.Text });
  const run = { model: room.model(), journal: room.store.journal() };
  return { room, run, sections: lessonSections(run, run.model.lesson, 'ring', new Map()) };
}

/** Builds a handout with `add`, and lists the tags of each page's paragraphs and pictures. */
function pagesOf(add, run, sections) {
  const root = document.createElement('div');
  Array.from(add(root, run, sections, { answers: false, arrangement: 'ring' }));
  return [...root.children].map((page) => [...page.querySelectorAll('p, img, svg')].map((each) => each.localName));
}

test.slow('the handouts of a lesson with only slides show neither the cluster nor the run', async () => {
  const { run, sections } = await openSlides();
  for (const add of [addNotes, addSlides]) assert.deepEqual(pagesOf(add, run, sections), [['p'], ['img']], add.name);
});

test.slow("a handout has a slide's table and question, and its answer only on request", async () => {
  const { run, sections } = await openSlides('WITH_QUESTION');
  for (const add of [addNotes, addSlides]) {
    const [blank, answered] = [false, true].map((answers) => {
      const root = document.createElement('div');
      Array.from(add(root, run, sections, { answers, arrangement: 'ring' }));
      return root;
    });
    assert.ok(blank.querySelector('td') && blank.querySelector('img'), add.name);
    assert.match(blank.textContent, /Is this log possible/);
    assert.doesNotMatch(blank.textContent, /never decrease/);
    assert.match(answered.textContent, /never decrease/);
  }
});

test.slow('a handout keeps a first step that is a slide', async () => {
  const { run } = await openSlides();
  const steps = run.model.lesson.steps.slice(1);
  assert.equal(lessonSections(run, { ...run.model.lesson, steps }, 'ring', new Map()).length, steps.length);
});

test.slow("a slide that overflows a handout's page continues on further pages", async (context) => {
  const { run, sections } = await openSlides();
  // This layout has room for two blocks.
  context.mock.getter(window.Element.prototype, 'scrollHeight', function () {
    return this.querySelectorAll('p, img').length > 2 ? 100 : 0;
  });
  const [, picture] = sections;
  const long = { ...picture, step: { ...picture.step, html: '<p>Point</p>'.repeat(3) } };
  assert.deepEqual(pagesOf(addSlides, run, [long]), [['p', 'p'], ['p'], ['img']]);
});

test.slow('a printed slide has its picture, and not the cluster', async () => {
  const { room, run } = await openSlides();
  room.showStep(2);
  window.print = () => {};
  const none = () => null;
  createPrint({
    model: room.model,
    journal: () => run.journal,
    lines: () => [],
    comparedRun: none,
    handoutSheet: none,
  }).print();
  assert.deepEqual(
    [...document.querySelectorAll('.print-sheet :is(img, svg)')].map((each) => each.localName),
    ['img'],
  );
});
