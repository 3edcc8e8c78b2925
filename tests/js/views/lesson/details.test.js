import assert from 'node:assert/strict';

import { richText } from '../../../../static/js/ui/rich_text.js';
import { createDetails } from '../../../../static/js/views/lesson/details.js';
import { openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';

const CAPTION = '<p><span data-detail>S2 backs up. </span>S2 commits A.</p>';

await openBareRoom({ sandbox: { nodes: 3 } });
Object.assign(globalThis, { DOMParser: window.DOMParser, Text: window.Text });

/** Draws a caption as the lesson pane does. */
function open(markup, classroom = {}) {
  const root = document.body.appendChild(document.createElement('div'));
  const details = createDetails(root, () => {});
  richText(root, markup, { links: true });
  details.fold();
  details.update({ classroom, playing: false, ended: false });
  return { root, isFolded: () => root.querySelector('[data-detail]').hidden };
}

/** Presses a clicker's forward key, and returns whether the page may still go to the next step. */
function click() {
  const event = new window.Event('keydown', { bubbles: true, cancelable: true });
  document.dispatchEvent(Object.assign(event, { key: 'PageDown' }));
  return !event.defaultPrevented;
}

test('a button shows and hides the details, and a text without any has no button', () => {
  const { root, isFolded } = open(CAPTION);
  assert.ok(isFolded() && click() && isFolded());
  root.querySelector('button').click();
  assert.ok(!isFolded());
  root.querySelector('button').click();
  assert.ok(isFolded());
  assert.equal(open('<p>S2 commits A.</p>').root.querySelector('button'), null);
});

test('in a presentation, a clicker reveals the details before it continues', () => {
  const { isFolded } = open(CAPTION, { projecting: true });
  assert.deepEqual([click(), isFolded(), click()], [false, false, true]);
});

test('outside the lesson pane, the details are plain text', () => {
  const root = document.createElement('div');
  richText(root, CAPTION);
  assert.equal(root.innerHTML, '<p>S2 backs up. S2 commits A.</p>');
});

test('only a projector folds a whole caption behind its headline', () => {
  const markup = '<p data-headline="S2 commits &lt;b&gt;.">With a majority, S2 commits it.</p>';
  const shown = (root) => [...root.querySelectorAll('p:not([hidden])')].map((each) => each.textContent);
  const laptop = open(markup).root;
  assert.deepEqual([shown(laptop), laptop.querySelector('button')], [['With a majority, S2 commits it.'], null]);
  const { root } = open(markup, { projecting: true });
  assert.deepEqual(shown(root), ['S2 commits <b>.']);
  root.querySelector('button').click();
  assert.deepEqual(shown(root), shown(laptop));
});
