import assert from 'node:assert/strict';
import { findLongSlides } from '../../../../static/js/features/editor/slide_fit.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

const paragraphs = (count) => '<p>Point</p>'.repeat(count);

test('a slide gets a warning if its title, text and picture together overflow', (context) => {
  useHappyDom();
  Object.assign(globalThis, { DOMParser: window.DOMParser, Text: window.Text });
  // This layout has room for three blocks.
  context.mock.getter(window.HTMLElement.prototype, 'clientHeight', () => 3);
  context.mock.getter(window.Element.prototype, 'scrollHeight', function () {
    return this.querySelectorAll('h2, p, .slide-figure').length;
  });
  const steps = [
    { html: paragraphs(4) },
    { slide: true, html: paragraphs(3) },
    { slide: true, html: paragraphs(4) },
    { slide: true, html: paragraphs(3), title: 'Quorums' },
    { slide: true, html: paragraphs(3), picture: 'data:image/png;base64,AA==' },
  ].map((step, index) => ({ ...step, index }));
  const warnings = findLongSlides({ session: { lesson: { steps } }, lines: [10, 20, 30, 40, 50] });
  assert.deepEqual(
    warnings.map(({ severity, line }) => `${severity} ${line}`),
    ['warning 30', 'warning 40', 'warning 50'],
  );
  assert.equal(document.body.children.length, 0);
});

test('a draft that does not run has no long slides', () => {
  assert.deepEqual(findLongSlides(null), []);
});
