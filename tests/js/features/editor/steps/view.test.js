import assert from 'node:assert/strict';
import { parse } from 'yaml';
import { outcomeOf } from '../../../../../static/js/features/editor/draft_check.js';
import { problemItem } from '../../../../../static/js/features/editor/problem_list.js';
import { createStepsView } from '../../../../../static/js/features/editor/steps/view.js';
import { t } from '../../../../../static/js/lib/i18n.js';
import { GRAMMAR, useEnglish } from '../../../english.js';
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
const RUN = ['Start', 'Election', 'End'].map((title) => ({ title, html: '' }));
const SECOND_STEP_LINE = 4;
const STOP = { ok: true, index: 1, before: [{ timeout: 'node1' }], after: [{ settle: true }], violations: [] };

/** Opens the view at line 4, with a current preview. */
function openView(context, lesson = LESSON) {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  useHappyDom();
  useEnglish();
  const [bar, list] = ['div', 'div'].map((tag) => document.body.appendChild(document.createElement(tag)));
  list.dataset.grammar = JSON.stringify(GRAMMAR);
  const history = [lesson];
  const code = {
    text: () => history.at(-1),
    change: (text) => text !== history.at(-1) && history.push(text),
    undo: () => history.pop(),
  };
  const previews = [];
  const reopen = context.mock.fn();
  const view = createStepsView(bar, list, { code, reopen, preview: (position) => previews.push(position) });
  view.open(SECOND_STEP_LINE);
  view.showCheck([], lesson, RUN);
  view.follow({ step: view.previewIndex(), event: 9, points: [3, 6, 9] });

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
  const rows = () => [...list.querySelector('ol').children];
  const buttonIn = (group, label) => [...field(group).children].find((each) => each.textContent === label);
  const choose = (group, ...labels) => labels.forEach((label) => buttonIn(group, label).click());
  return { rows, buttonIn, choose, view, code, list, previews, field, slider, press, type, requestStop, steps, reopen };
}

test('writes typed text after a pause, and leaves the field alone when the check arrives', (context) => {
  const { view, code, field, type, steps } = openView(context);
  const caption = field('Caption');
  type(caption, 'One: yes');
  context.mock.timers.tick(300);
  assert.equal(steps()[1].say, 'One: yes');
  type(caption, 'One: yes, two');
  view.showCheck([], code.text(), RUN);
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
  const { view, field, type, press, steps } = openView(context);
  type(field('Caption'), 'Kept');
  press('Merge with next');
  assert.deepEqual([steps().length, steps()[1].say], [2, 'Kept']);
  type(field('Step title'), 'Undone');
  view.undo();
  assert.deepEqual([steps().length, field('Step title').value], [2, 'Election; End']);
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
  view.showCheck([{ line: SECOND_STEP_LINE, severity: 'error', message: 'unknown node node9' }], LESSON, RUN);
  assert.match(field('Caption').parentElement.querySelector('p:not([hidden])').textContent, /\{node1\.term\}/);
});

test("shows a problem and the other keys in their step's row", (context) => {
  const { view, rows } = openView(context);
  view.showCheck([{ line: 7, severity: 'error', message: 'Bad end' }], LESSON, RUN);
  assert.match(rows()[1].textContent, /Also in YAML: notes/);
  assert.match(rows()[2].textContent, /Bad end/);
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
  assert.deepEqual(steps()[2], { ask: { question: 'Safe?', choices: ['yes', 'no'], answer: 'no', shuffle: false } });
  assert.equal(view.previewIndex(), 2);
});

const STORY = `title: Mine
cluster: {nodes: [S1, S2, S3]}
steps:
- {elect: S1, by: S2}
- {write: C1}
- {crash: S1}
`;

test('the first click on a node replaces all, and the last one removed leaves none', (context) => {
  const { rows, choose, steps, buttonIn } = openView(context, STORY);
  rows()[1].querySelector('button').click();
  const reachedAfter = (...labels) => {
    choose('Nodes that it reaches', ...labels);
    return steps()[1].reaches;
  };
  assert.deepEqual([reachedAfter('S3'), reachedAfter('S2')], [['S3'], ['S3', 'S2']]);
  assert.equal(buttonIn('Nodes that it reaches', 'S2').getAttribute('aria-pressed'), 'true');
  assert.deepEqual([reachedAfter('S2', 'S3'), reachedAfter('all')], ['none', undefined]);
});

test("a click adds or removes a fault's node, whether the row is new or reopened", (context) => {
  const { rows, choose, press, steps } = openView(context, STORY);
  press('Crash');
  choose('Node', 'S2');
  assert.deepEqual(steps()[1], { crash: ['S1', 'S2'] });
  choose('Node', 'S2');
  for (const index of [0, 1]) rows()[index].querySelector('button').click();
  choose('Node', 'S2');
  assert.deepEqual(steps()[1], { crash: ['S1', 'S2'] });
  choose('Node', 'S1', 'S2', 'S3');
  assert.deepEqual(steps()[1], { crash: 'S3' });
});

test('a click moves a node across a partition, and an empty side asks for a node', (context) => {
  const { view, code, rows, choose, press, steps } = openView(context, STORY);
  press('Partition');
  choose('Node', 'S2');
  assert.deepEqual(steps()[1], { partition: [['S1', 'S2'], ['S3']] });
  choose('Node', 'S1', 'S2');
  view.showCheck([{ line: view.line(), severity: 'error', message: '[] is not valid' }], code.text(), []);
  assert.match(rows()[1].querySelector('.edit-problems').textContent, /^Choose at least one node/);
  choose('Node', 'S3');
  assert.deepEqual(steps()[1], { partition: [['S3'], ['S1', 'S2']] });
});

test('a fault without nodes asks for one, and can still be reopened', (context) => {
  const { view, code, rows, field, choose, press } = openView(context, STORY);
  press('Crash');
  choose('Node', 'S1');
  assert.equal(rows()[1].querySelector('b').textContent, t('edit.steps.add.crash'));
  view.showCheck([{ line: view.line(), severity: 'error', message: '[] is not valid' }], code.text(), []);
  assert.equal(rows()[1].querySelector('.edit-problems').textContent, t('edit.steps.missing.node'));
  for (const index of [0, 1]) rows()[index].querySelector('button').click();
  assert.ok(field('Node').contains(document.activeElement));
});

test('exactly the buttons that add to a choice look like checkboxes', (context) => {
  const { field, press } = openView(context, STORY);
  const checkboxes = (group) => [...field(group).querySelectorAll('.steps-checkbox')].map((each) => each.textContent);
  assert.deepEqual([checkboxes('Node'), checkboxes('Voters')], [[], ['S2', 'S3']]);
  press('Crash');
  assert.deepEqual(checkboxes('Node'), ['S1', 'S2', 'S3']);
});

test("a ballot's first Accept row says whether a proposer that is an acceptor accepts", (context) => {
  const lesson = `title: Mine
cluster: {protocol: paxos, nodes: [p, q, r], options: {acceptors: [q, r]}}
steps:
- {accept: q, reaches: none, delayed: r}
- {accept: q}
- {accept: p}
`;
  const { rows, field, choose, steps } = openView(context, lesson);
  const group = 'The proposer accepts its own proposal';
  assert.equal(field(group).firstChild.getAttribute('aria-pressed'), 'true');
  choose(group, 'q itself');
  assert.equal(steps()[0].accepts_own, false);
  choose(group, 'q itself');
  assert.deepEqual(steps(), parse(lesson).steps);
  for (const row of rows().slice(1)) {
    row.querySelector('button').click();
    assert.equal(field(group).hidden, true);
  }
});

test("the proposer's button returns for another ballot, and wherever the key is written", (context) => {
  const lesson = `title: Mine
cluster: {protocol: paxos, nodes: [p, q, r]}
steps:
- {accept: q, ballot: 2}
- {accept: q, ballot: 5}
- {accept: q, accepts_own: false}
`;
  const { rows, field } = openView(context, lesson);
  for (const row of rows().slice(1)) {
    row.querySelector('button').click();
    assert.equal(field(t('edit.steps.own-acceptance')).hidden, false);
  }
});

test('a recorded step without a title shows the one that the lesson prints', (context) => {
  const lesson = LESSON.replace('title: Election', 'say: Hello.');
  const { view, rows, field } = openView(context, lesson);
  view.showCheck([], lesson, RUN.with(1, { title: 'Continue', html: '' }));
  assert.equal(rows()[1].querySelector('b').textContent, 'Continue');
  assert.match(field('Step title').placeholder, /Continue/);
});

test('a refused election stays selected, and can become a campaign', (context) => {
  const { view, rows, press, steps } = openView(context, `${STORY}- {elect: S3, by: S2, say: Mine.}\n`);
  const refusal = { line: 7, severity: 'error', message: 'S2 refuses', kind: 'shorthand.refused' };
  const offer = () => rows()[3].querySelector('.primary');
  view.open(7);
  view.showCheck([{ ...refusal, kind: 'shorthand.down' }], `${STORY}- {elect: S3, by: S2, say: Mine.}\n`, RUN);
  assert.equal(offer().hidden, true);
  view.showCheck([refusal], `${STORY}- {elect: S3, by: S2, say: Mine.}\n`, RUN);
  view.follow({ step: 2, event: 9, points: [9] });
  assert.match(rows()[3].textContent, /S2 refusesChange to campaign/);
  assert.equal(offer().hidden, false);
  press('Change to campaign');
  assert.deepEqual(steps()[3], { campaign: 'S3', reaches: 'S2', say: 'Mine.' });
});

test('the automatic texts are placeholders, and are forgotten from an inserted step onward', (context) => {
  const { view, rows, field, press } = openView(context, STORY);
  const run = ['One', 'Two', 'Three'].map((title) => ({ title, html: `<p>${title} &amp; more</p>` }));
  view.showCheck([], STORY, []);
  assert.equal(rows()[1].querySelector('b').textContent, 'the leader gets C1, which reaches all');
  view.showCheck([], STORY, run);
  assert.deepEqual([field('Step title').placeholder, field('Caption').placeholder], ['One', 'One & more']);
  press('Heal');
  const headings = rows().map((row) => row.querySelector('b').textContent);
  assert.deepEqual(headings.slice(0, 2), ['One', 'The network heals for all']);
});

test('a moved step keeps the focus on its button', (context) => {
  const { press, steps } = openView(context, STORY);
  press('Move down');
  assert.deepEqual([steps()[1].elect, document.activeElement.textContent], ['S1', 'Move down']);
  press('Move down');
  assert.deepEqual([steps()[2].elect, document.activeElement.textContent], ['S1', 'Move up']);
});

test('pauses while typing the names do not change what is renamed, and Undo restores the field', (context) => {
  const { view, field, type, steps, buttonIn } = openView(context, STORY);
  for (const names of ['', 'A', 'A B', 'A B C']) {
    type(field('Node names'), names);
    view.flush();
  }
  assert.deepEqual(steps()[0], { elect: 'A', by: 'B' });
  assert.ok(buttonIn('Voters', 'C'));
  view.undo();
  assert.equal(field('Node names').value, 'A, B');
});

test('explains Markdown beside a caption with a formula', (context) => {
  const { field, type } = openView(context);
  type(field('Caption'), '2*f+1 = 2*1+1');
  assert.match(field('Caption').parentElement.querySelector('p:not([hidden])').textContent, /Markdown/);
});

test('a switch shuffles the choices of a question', (context) => {
  const { list, steps } = openView(context, 'steps:\n- ask: {question: Q, choices: [a, b], answer: a}\n');
  const shuffle = list.querySelector('ol [type=checkbox]');
  assert.equal(shuffle.checked, true);
  shuffle.click();
  assert.equal(steps()[0].ask.shuffle, false);
});

test('an election that lacks voters can become a campaign', (context) => {
  const { view, rows } = openView(context, STORY);
  for (const kind of ['cut', 'down', 'both']) {
    view.showCheck([{ line: 4, severity: 'error', message: 'No', kind: `shorthand.votes.${kind}` }], STORY, []);
    assert.equal(rows()[0].querySelector('.primary').hidden, false);
  }
});

test("the problem list names a problem's step, and shortens what its row shows", (context) => {
  const { view } = openView(context);
  const listed = (line) =>
    problemItem(view.locate({ line, severity: 'error', message: 'Wrong\nblock' }), () => {}).textContent;
  assert.deepEqual([5, 2, 1].map(listed), ['step 2Wrong', 'line 2Wrongblock', 'LessonWrong']);
});

test("a suggested value is not a node's name", (context) => {
  const { press, steps } = openView(context, 'cluster: {protocol: paxos, nodes: [A, B, X]}\nsteps:\n- title: Start\n');
  press('Prepare');
  assert.deepEqual(steps()[1], { prepare: 'A', value: 'Y' });
});

test('a generated caption can be edited, and stays automatic until it is', (context) => {
  const { view, field, type, steps } = openView(context, STORY);
  view.showCheck([], STORY, [{ title: 'One', html: '<p>S1 wins.</p>\n' }]);
  const caption = field('Caption');
  caption.focus();
  assert.equal(caption.value, 'S1 wins.');
  caption.blur();
  assert.deepEqual([caption.value, steps()[0].say], ['', undefined]);
  const savedAfter = (text) => {
    type(caption, text);
    view.flush();
    return steps()[0].say;
  };
  assert.deepEqual(['S1 wins!', 'S1 wins.'].map(savedAfter), ['S1 wins!', undefined]);
});

test('an edited caption says that it no longer follows its step, until it is cleared', (context) => {
  const { view, field, type } = openView(context, STORY);
  view.showCheck([], STORY, [{ title: 'One', html: '<p>S1 wins.</p>' }]);
  const warnsAfter = (text) => {
    type(field('Caption'), text);
    return /no longer follows the step/.test(field('Caption').parentElement.textContent);
  };
  assert.deepEqual(['S1 wins.', 'S1 wins. Watch S3.', ''].map(warnsAfter), [false, true, false]);
});

const PAXOS = `cluster: {protocol: paxos, nodes: [P1, P2, A1, A2]}
given: {A1: {promised: 1}}
steps:
- {prepare: P1, value: alice, reaches: A1}
`;

test('a suggested value follows the proposer, and a typed one stays', (context) => {
  const { choose, field, press, steps, type } = openView(context, PAXOS);
  press('Prepare');
  choose('Node', 'P1');
  assert.deepEqual([steps()[1], field('Value').value], [{ prepare: 'P1' }, '']);
  choose('Node', 'P2');
  assert.deepEqual([steps()[1].value, field('Value').value], ['A', 'A']);
  type(field('Value'), 'bob');
  choose('Node', 'P1');
  assert.deepEqual(steps()[1], { prepare: 'P1', value: 'bob' });
});

test('the buttons for roles and for delayed nodes look like checkboxes', (context) => {
  const { buttonIn } = openView(context, PAXOS);
  for (const group of [t('edit.cluster.acceptors'), 'Delayed for'])
    assert.ok(buttonIn(group, 'A2').classList.contains('steps-checkbox'), group);
});

test('no node is both reached and delayed', (context) => {
  const { choose, steps } = openView(context, PAXOS.replace('prepare: P1, value: alice', 'accept: P1'));
  choose('Delayed for', 'A1');
  assert.deepEqual(steps()[0], { accept: 'P1', reaches: 'none', delayed: ['A1'] });
  choose('Nodes that it reaches', 'A1');
  assert.deepEqual(steps()[0], { accept: 'P1', reaches: ['A1'] });
});

test('one press delays a message in each step that lost it', (context) => {
  const lesson = `${PAXOS}- {prepare: P1, reaches: none, delayed: P2}\n- {prepare: P1, reaches: A2}\n`;
  const { view, press, steps } = openView(context, lesson);
  const facts = { steps: [1, 2], nodes: ['A2'] };
  view.open(6);
  view.showCheck([{ line: 6, severity: 'error', kind: 'shorthand.prepare.lost', message: 'Lost', facts }], lesson, []);
  press('Delay it in step 1');
  assert.deepEqual(
    steps().map(({ delayed }) => delayed),
    [['A2'], ['P2', 'A2'], undefined],
  );
});

test('the button that delays a message counts the rows of unfinished questions', (context) => {
  const unfinished = 'steps:\n#unfinished| - ask: {question: Why?}\n';
  const lesson = `${PAXOS.replace('steps:\n', unfinished)}- {prepare: P1, reaches: A2}\n`;
  const { view, press, steps } = openView(context, lesson);
  const facts = { steps: [1], nodes: ['A2'] };
  view.open(6);
  view.showCheck([{ line: 6, severity: 'error', kind: 'shorthand.prepare.lost', message: 'Lost', facts }], lesson, []);
  press('Delay it in step 2');
  assert.deepEqual(
    steps().map(({ delayed }) => delayed),
    [['A2'], undefined],
  );
});

test('one press fills in the blank terms', (context) => {
  const lesson = `given:\n  S1: {log: [2]}\n${STORY}`;
  const { view, code, field, list, press } = openView(context, lesson);
  const facts = { field: 'term', blank: ['S2', 'S3'], fitting: '2' };
  const warning = {
    line: 2,
    severity: 'warning',
    kind: 'given.unreachable',
    message: 'Key',
    formMessage: 'Term',
    facts,
  };
  view.showCheck([warning], lesson, RUN);
  assert.equal(list.querySelector('.edit-problems').textContent, 'Term');
  assert.equal(view.locate(warning).place, 'Cluster');
  view.goTo(warning.line);
  assert.equal(document.activeElement.textContent, 'Fill in the terms');
  press('Fill in the terms');
  assert.deepEqual(parse(code.text()).given, { S1: { log: [2] }, S2: { term: 2 }, S3: { term: 2 } });
  assert.equal(field('S3: Term').value, '2');
});

test('in Paxos, the press fills in promises', (context) => {
  const { view, code, press } = openView(context, PAXOS);
  const facts = { field: 'promised', blank: ['A2'], fitting: '1' };
  view.showCheck([{ line: 2, severity: 'warning', kind: 'given.unreachable', message: 'Key', facts }], PAXOS, []);
  press(t('edit.cluster.given.fill_promised'));
  assert.deepEqual(parse(code.text()).given.A2, { promised: 1 });
});

test('an invalid value is refused by the name of its control, outside shorthand steps too', (context) => {
  const { view } = openView(context, 'title: ""\nsteps:\n  - title: A\n');
  const shown = (line, kind) => view.locate({ line, kind, message: 'Key', formMessage: 'Control' }).message;
  assert.deepEqual([shown(1, 'file.empty'), shown(3, 'file.long')], ['Control', 'Control']);
  assert.equal(shown(3, 'propose.value'), 'Key');
});

test("ZAB's tie-break is among the options", (context) => {
  const { code, field } = openView(context, STORY.replace('{nodes', '{protocol: zab, nodes'));
  field('Tie-break').value = 'highest_id';
  field('Tie-break').dispatchEvent(new window.Event('change'));
  assert.deepEqual(parse(code.text()).cluster.options, { tie_break: 'highest_id' });
});

test('only a protocol without requests in the form links to its sandbox', (context) => {
  const { field, list } = openView(context, STORY);
  const link = () => list.querySelector('p:not([hidden]) > a')?.getAttribute('href');
  assert.equal(link(), undefined);
  field('Protocol').value = '2pc';
  field('Protocol').dispatchEvent(new window.Event('change'));
  assert.equal(link(), '/sandbox?protocol=2pc');
});

test('a name that may also be a key is not renamed, and the field says so', (context) => {
  const lesson = 'cluster: {nodes: [log, b]}\nsteps:\n- expect: {b: {log: []}}\n';
  const { view, code, field, type } = openView(context, lesson);
  type(field('Node names'), 'a, b');
  view.flush();
  assert.equal(code.text(), lesson);
  assert.match(field('Node names').parentElement.textContent, /not renamed/);
});

test('the normalized text replaces the draft only with the first edit', async (context) => {
  const { view, code, choose, buttonIn, steps } = openView(context, STORY);
  const written = STORY.replace('by:', 'By:');
  code.change(written);
  context.mock.method(globalThis, 'fetch', async () => ({ json: async () => ({ ok: true, text: STORY }) }));
  await view.prepare();
  view.open(4);
  assert.deepEqual([code.text(), buttonIn('Voters', 'S2').getAttribute('aria-pressed')], [written, 'true']);
  choose('Voters', 'S3');
  assert.deepEqual(steps()[0], { elect: 'S1', by: ['S2', 'S3'] });
  view.undo();
  assert.deepEqual([code.text(), buttonIn('Voters', 'S3').getAttribute('aria-pressed')], [written, 'false']);
});

test('without the server, a standard text opens, and another is refused with its line', async (context) => {
  const { view, code } = openView(context, STORY);
  context.mock.method(globalThis, 'fetch', () => Promise.reject(new TypeError('Failed to fetch')));
  await view.prepare();
  code.change(STORY.replace('by:', 'By:'));
  await assert.rejects(view.prepare(), /line 4/);
});

/** Makes the server answer each request for a normalized text with `normalize(source)`. */
const serveNormalized = (context, normalize) =>
  context.mock.method(globalThis, 'fetch', async (_, { body }) => ({
    json: async () => ({ ok: true, text: normalize(body) }),
  }));

test('an edit that changes nothing leaves the spelling of the draft alone', async (context) => {
  const { view, code, field, type } = openView(context, STORY);
  const written = STORY.replace('by:', 'By:');
  code.change(written);
  serveNormalized(context, () => STORY);
  await view.prepare();
  view.open(4);
  type(field('Node names'), '');
  view.flush();
  assert.equal(code.text(), written);
});

test('a text that is still unreadable after normalization is refused with its line', async (context) => {
  const { view, code } = openView(context, STORY);
  code.change(`${STORY}- text\n`);
  serveNormalized(context, (source) => source);
  await assert.rejects(view.prepare(), /line 7/);
});

test('an unknown key needs the server only once', async (context) => {
  const { view, code, choose } = openView(context, STORY);
  code.change(`${STORY}colour: red\n`);
  serveNormalized(context, (source) => source);
  await view.prepare();
  view.open(4);
  choose('Voters', 'S3');
  await view.prepare();
  assert.equal(fetch.mock.callCount(), 1);
});

test('the form is inert while it waits for the server, whose failure concerns only that draft', async (context) => {
  const { view, code, list, field } = openView(context, STORY);
  context.mock.method(globalThis, 'fetch', () => Promise.reject(new TypeError('Failed to fetch')));
  const inertParts = () => [list, field('Lesson title').closest('body > div')].filter(({ inert }) => inert).length;
  code.change(STORY.replace('by:', 'By:'));
  const prepared = view.prepare();
  assert.equal(inertParts(), 2);
  code.change(STORY);
  await prepared;
  assert.equal(inertParts(), 0);
});

test('Undo reopens the view if it restores a text that the form would misread', (context) => {
  const { view, code, reopen } = openView(context, STORY);
  code.change(STORY.replace('by:', 'By:'));
  code.change(STORY);
  view.undo();
  assert.equal(reopen.mock.callCount(), 1);
});

test("the browser's own history never changes a field or the lesson", (context) => {
  const { view, code, field } = openView(context);
  const title = field('Lesson title');
  for (const inputType of ['historyUndo', 'historyRedo']) {
    title.value = 'Another lesson';
    title.dispatchEvent(new window.InputEvent('input', { inputType }));
    view.flush();
    assert.deepEqual([title.value, code.text()], ['Mine', LESSON]);
  }
});

test("the author's caption stays in its field when that gains and loses the focus", (context) => {
  const lesson = STORY.replace('by: S2', 'by: S2, say: Mine.');
  const { view, field } = openView(context, lesson);
  view.showCheck([], lesson, [{ title: 'One', html: '<p>S1 wins.</p>' }]);
  field('Caption').focus();
  field('Caption').blur();
  assert.equal(field('Caption').value, 'Mine.');
});

test('the value of an existing Prepare stays when its proposer changes', (context) => {
  const { choose, steps } = openView(context, PAXOS);
  choose('Node', 'P2');
  assert.deepEqual(steps()[0], { prepare: 'P2', value: 'alice', reaches: 'A1' });
});

test('an edit withdraws a fix, which may no longer fit the lesson', (context) => {
  const { view, rows, choose } = openView(context, STORY);
  view.showCheck([{ line: 4, severity: 'error', message: 'No', kind: 'shorthand.refused' }], STORY, []);
  choose('Voters', 'S3');
  assert.equal(rows()[0].querySelector('.primary').hidden, true);
});

test('no fix is offered for a step that is gone, or without a term to fill in', (context) => {
  const { view, list } = openView(context, PAXOS);
  const problems = [
    { line: 2, severity: 'warning', message: 'No', kind: 'given.unreachable', facts: { blank: [] } },
    { line: 4, severity: 'error', message: 'No', kind: 'shorthand.prepare.lost', facts: { steps: [2], nodes: ['A2'] } },
  ];
  view.showCheck(problems, PAXOS, []);
  assert.equal(list.querySelectorAll(':is(.steps-cluster, .steps-problems) > .primary:not([hidden])').length, 0);
});

test('a node named none is not read as an empty list', (context) => {
  const { choose, steps } = openView(context, STORY.replaceAll('S2', 'none'));
  choose('Voters', 'S3');
  assert.deepEqual(steps()[0].by, ['none', 'S3']);
});

/** Chooses an item of a menu. */
function select(menu, value) {
  menu.value = value;
  menu.dispatchEvent(new window.Event('change'));
}

test('Break a rule replaces one broken rule with the next, and Undo restores the menu', (context) => {
  const { view, code, field, type } = openView(context, STORY);
  function optionsAfter(choice, label, text) {
    select(field('Break a rule'), choice);
    if (label) type(field(label), text);
    view.flush();
    return parse(code.text()).cluster.options;
  }
  assert.deepEqual(optionsAfter('forget-vote'), { bugs: ['forget-vote'] });
  assert.deepEqual(optionsAfter('quorums', 'Commit quorum', '1'), { commit_quorum: 1 });
  assert.deepEqual(optionsAfter('rule', 'Your version', 'True'), { rules: { may_vote: 'True' } });
  assert.equal(optionsAfter(''), undefined);
  view.undo();
  assert.deepEqual([field('Break a rule').value, field('Your version').value], ['rule', 'True']);
});

test("choosing another rule starts from Raft's version of it", (context) => {
  const { code, field } = openView(context, STORY.replace('S3]}', 'S3], options: {rules: {wins: votes > 0}}}'));
  select(field('Rule'), 'restart_term');
  assert.deepEqual([field('Your version').value, parse(code.text()).cluster.options], ['savedTerm', undefined]);
});

test('the menu does not show one bug for a lesson that has two', (context) => {
  const { field } = openView(context, STORY.replace('S3]}', 'S3], options: {bugs: [forget-vote, vote-twice]}}'));
  assert.equal(field('Break a rule').value, 'yaml');
});

test('Wipe disk swaps the key of a crash, whose nodes can still be chosen', (context) => {
  const { rows, choose, steps } = openView(context, STORY);
  rows()[2].querySelector('button').click();
  const toggle = rows()[2].querySelector('.steps-more [type=checkbox]');
  toggle.click();
  choose('Node', 'S2');
  assert.deepEqual(steps()[2], { wipe: ['S1', 'S2'] });
  toggle.click();
  assert.deepEqual(steps()[2], { crash: ['S1', 'S2'] });
});

test('Read suggests the key of the last write, and takes a node and a client', (context) => {
  const { view, rows, press, choose, field, type, steps } = openView(context, STORY.replace('C1', 'price=5'));
  rows()[1].querySelector('button').click();
  press('Read');
  choose('Node', 'S2');
  type(field('Client'), 'Ann');
  view.flush();
  assert.deepEqual(steps()[2], { read: 'price', to: 'S2', client: 'Ann' });
});

test("a recorded step's unmet checks are one problem, whose fix keeps the expected violations", (context) => {
  const checks = 'expect: {leader: node1, node2: {term: 1}, violations: [Log Matching]}';
  const lesson = LESSON.replace('notes: Slowly.', checks);
  const { view, rows, press, steps } = openView(context, lesson);
  const failures = ['leader', 'term'].map((field) => ({ line: 5, field, expected: '1', got: '2' }));
  view.showCheck(outcomeOf({ ok: true, failures, warnings: [] }).problems, lesson, RUN);
  const listed = [...rows()[1].querySelectorAll('.edit-problems li')].map((each) => each.textContent);
  assert.equal(listed.length, 1);
  assert.match(listed[0], /caption may be wrong/);
  press('Remove this step’s checks');
  assert.deepEqual(steps()[1].expect, { violations: ['Log Matching'] });
});

test('a recorded step that cannot run blames the order of the steps', (context) => {
  const { view } = openView(context);
  const messageOf = (kind) => view.locate({ line: 6, severity: 'error', message: 'No.', kind }).message;
  assert.match(messageOf('draft.events'), /moved, added or removed a step/);
  assert.equal(messageOf('file.value'), 'No.');
});

test('a problem of the title leads to its field', (context) => {
  const { view, field } = openView(context);
  assert.equal(view.goTo(1), true);
  assert.equal(document.activeElement, field('Lesson title'));
});

test('an old name that may be an ordinary word stays in the texts, and the field says so', (context) => {
  const lesson = 'cluster: {nodes: [A, B]}\nsteps:\n- {elect: A, say: A majority elects A.}\n';
  const { view, field, type, steps } = openView(context, lesson);
  type(field('Node names'), 'X, Y');
  view.flush();
  assert.deepEqual(steps()[0], { elect: 'X', say: 'A majority elects A.' });
  assert.match(field('Node names').parentElement.textContent, /still contain A\./);
});

test('a slide is added, typed and undone like any step, and takes no commands from its neighbor', (context) => {
  const { view, rows, field, type, press, steps } = openView(context);
  const hasButton = (label) => [...document.querySelectorAll('button')].some((each) => each.textContent === label);
  press('Slide');
  type(field('Text, in Markdown'), 'A *quorum*');
  view.flush();
  assert.deepEqual(steps()[2], { say: 'A *quorum*', slide: true });
  assert.ok(!hasButton('Merge with next'));

  rows()[1].querySelector('button').click();
  assert.ok(!hasButton('Merge with next'));
  press('Remove');
  assert.deepEqual(steps().map(Object.keys), [['title'], ['say', 'slide'], ['title', 'do']]);
  for (let count = 0; count < 3; count += 1) view.undo();
  assert.deepEqual(steps(), parse(LESSON).steps);
});

test("removing a slide's picture keeps the slide", (context) => {
  const { press, steps } = openView(
    context,
    'title: Mine\nsteps:\n- title: Start\n- slide: data:image/png;base64,AA==\n',
  );
  press('Remove the picture');
  assert.deepEqual(steps()[1], { slide: true });
});

test("a slide's warning leads to the slide", (context) => {
  const { view } = openView(context, 'title: Mine\nsteps:\n- slide: true\n- title: End\n');
  assert.ok(view.goTo(3));
  assert.equal(view.line(), 3);
});
