import assert from 'node:assert/strict';
import { parse } from 'yaml';
import { createStepsView } from '../../../../../static/js/features/editor/steps/view.js';
import { useEnglish } from '../../../english.js';
import { useHappyDom } from '../../../happy_dom.js';
import { test } from '../../../suite.js';

const LESSON = `title: Mine
steps:
- title: Start
- title: Election
  notes: Slowly.
  do: [{timeout: node1}, {settle: true}]
- title: End
`;
const SECOND_STEP_LINE = 4;
const STOP = { ok: true, index: 1, before: [{ timeout: 'node1' }], after: [{ settle: true }], violations: [] };

/** Opens the view at the second step, with a current preview. */
function openView(context) {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  useHappyDom();
  useEnglish();
  const [bar, list] = ['div', 'ol'].map((tag) => document.body.appendChild(document.createElement(tag)));
  const history = [LESSON];
  const code = {
    text: () => history.at(-1),
    change: (text) => text !== history.at(-1) && history.push(text),
    undo: () => history.pop(),
  };
  const previews = [];
  const view = createStepsView(bar, list, { code, preview: (position) => previews.push(position) });
  view.open(SECOND_STEP_LINE);
  view.showCheck([], LESSON);
  view.follow({ step: 1, event: 9, points: [3, 6, 9] });

  const field = (label) => document.querySelector(`[aria-label="${label}"]`);
  const slider = () => list.querySelector('[type=range]');
  const press = (label) =>
    [...document.querySelectorAll('button')].find((each) => each.textContent.startsWith(label)).click();

  function type(input, value, isComposing = false) {
    input.focus();
    input.value = value;
    input.dispatchEvent(new window.InputEvent('input', { bubbles: true, isComposing }));
  }

  /** Asks for a stop, and returns a function that delivers the server's response. */
  function requestStop() {
    let respond;
    context.mock.method(globalThis, 'fetch', () => new Promise((resolve) => (respond = resolve)));
    type(slider(), 0);
    press('Add a stop here');
    return async (response) => {
      respond({ json: async () => response });
      await new Promise(setImmediate);
    };
  }

  const steps = () => parse(code.text()).steps;
  return { view, code, list, previews, field, slider, press, type, requestStop, steps };
}

test('writes typed text after a pause, and leaves the field alone when the check arrives', (context) => {
  const { view, code, field, type, steps } = openView(context);
  const caption = field('Caption');
  type(caption, 'One: yes');
  context.mock.timers.tick(300);
  assert.equal(steps()[1].say, 'One: yes');
  type(caption, 'One: yes, two');
  view.showCheck([], code.text());
  view.follow({ step: 0, event: 1, points: [1] });
  assert.ok(document.activeElement === caption && caption.isConnected);
  assert.equal(caption.value, 'One: yes, two');
});

test('writes composed text only once the input method has finished it', (context) => {
  const { field, type, steps } = openView(context);
  type(field('Caption'), 'ling', true);
  context.mock.timers.tick(5000);
  assert.equal(steps()[1].say, undefined);
  type(field('Caption'), '领导者', true);
  field('Caption').dispatchEvent(new window.Event('compositionend'));
  context.mock.timers.tick(300);
  assert.equal(steps()[1].say, '领导者');
});

test('text typed just before a merge or Undo is written first', (context) => {
  const { field, type, press, steps } = openView(context);
  type(field('Caption'), 'Kept');
  press('Merge with next');
  assert.deepEqual([steps().length, steps()[1].say], [2, 'Kept']);
  type(field('Step title'), 'Undone');
  press('Undo');
  assert.deepEqual([steps().length, field('Step title').value], [2, 'End']);
});

test('explains braces beside a field whose braces are not a valid placeholder', (context) => {
  const { view, field, type } = openView(context);
  const hasHint = (value) => {
    type(field('Caption'), value);
    return field('Caption').hasAttribute('aria-describedby');
  };
  assert.deepEqual(['{node1 term}', '{node1.term', '{leader}', '{node9.term}'].map(hasHint), [
    true,
    true,
    false,
    false,
  ]);
  view.showCheck([{ line: SECOND_STEP_LINE, severity: 'error', message: 'unknown node node9' }], LESSON);
  assert.match(field('Caption').parentElement.querySelector('p:not([hidden])').textContent, /\{node1\.term\}/);
});

test("shows a problem and the other keys in their step's row", (context) => {
  const { view, list } = openView(context);
  view.showCheck([{ line: 7, severity: 'error', message: 'Bad end' }], LESSON);
  assert.match(list.children[1].textContent, /Also in YAML: notes$/);
  assert.match(list.children[2].textContent, /Bad end/);
});

test('the selection and the preview follow each other', (context) => {
  const { view, previews, field, press } = openView(context);
  view.follow({ step: 2, event: 9, points: [9] });
  assert.equal(field('Step title').value, 'End');
  press('Start');
  assert.deepEqual(previews.at(-1), { step: 0 });
});

test('the slider is disabled while the preview is stale', (context) => {
  const { view, field, slider, type } = openView(context);
  assert.equal(slider().disabled, false);
  type(field('Caption'), 'New');
  view.flush();
  view.follow({ step: 1, event: 9, points: [3, 6, 9] });
  assert.equal(slider().disabled, true);
});

test('a new stop appears with its empty title focused', async (context) => {
  const { previews, field, requestStop, steps } = openView(context);
  const respond = requestStop();
  assert.deepEqual(previews.at(-1), { step: 1, event: 3 });
  assert.match(fetch.mock.calls[0].arguments[0], /\/api\/draft\/stop\?event=3&lang=en$/);
  await respond(STOP);
  assert.deepEqual(steps()[1], { do: STOP.before });
  assert.ok(document.activeElement === field('Step title'));
  assert.equal(field('Step title').value, '');
});

test('a refused stop changes nothing, and says why', async (context) => {
  const { code, list, requestStop } = openView(context);
  await requestStop()({ ok: false, error: { message: 'Not here' } });
  assert.equal(code.text(), LESSON);
  assert.match(list.querySelector('[role=alert]').textContent, /Not here/);
});

test('a stop is discarded if text was typed while the server worked', async (context) => {
  const { list, field, type, requestStop, steps } = openView(context);
  const respond = requestStop();
  type(field('Caption'), 'Meanwhile');
  await respond(STOP);
  assert.deepEqual([steps().length, steps()[1].say], [3, 'Meanwhile']);
  assert.match(list.querySelector('[role=alert]').textContent, /changed meanwhile/);
});

test('a question joins the lesson once it has two choices and an answer', (context) => {
  const { view, list, field, type, press, steps } = openView(context);
  press('Add a question');
  type(field('Question'), 'Safe?');
  type(field('Choice 1'), 'yes');
  assert.equal(field('Choice 3').closest('.steps-line').hidden, true);
  type(field('Choice 2'), 'no');
  assert.equal(field('Choice 3').closest('.steps-line').hidden, false);
  view.flush();
  assert.deepEqual([steps().length, view.previewIndex()], [3, 1]);
  assert.match(list.querySelector('[role=status]').textContent, /mark the right answer/);
  field('Right answer: choice 2').click();
  assert.deepEqual(steps()[2], { ask: { question: 'Safe?', choices: ['yes', 'no'], answer: 'no' } });
  assert.equal(view.previewIndex(), 2);
});
