import assert from 'node:assert/strict';
import { composedQuestion, createQuestionForm } from '../../../../static/js/features/classroom/compose.js';
import { choiceTexts, questionText } from '../../../../static/js/features/classroom/poll.js';
import { mainDetail, remoteControls, remoteMode } from '../../../../static/js/features/classroom/remote_controls.js';
import { roundSummaries } from '../../../../static/js/features/classroom/report_sections.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { emptyClassroom } from '../../../../static/js/store/classroom.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

const lesson = { steps: [0, 1, 2].map((index) => ({ index, end: 10 * index })) };
const QUESTION = { id: 1, open: true, text: '?', choices: ['a', 'b'], answers: 3 };
const EXTRAS = ['composeQuestion', 'chooseChallenge'];
const CHALLENGE = { id: 1, challenge: 'two-leaders', solved: 0 };

/** @param {object} classroom @param {object} [more] @returns {any} */
const state = (classroom, more) => ({
  classroom: { ...emptyClassroom(), ...classroom },
  session: { lesson },
  lesson,
  step: 1,
  ...more,
});

/** Lists the actions of each enabled button. @param {any} model */
const offered = (model) =>
  remoteControls(model)
    .filter(({ disabled }) => !disabled)
    .map(({ actions }) => actions.map(({ type }) => type).join(' '));

test('a question and its results cover a challenge', () => {
  assert.equal(remoteMode(state({ question: QUESTION, challenge: CHALLENGE })), 'question');
  assert.equal(remoteMode(state({ question: { ...QUESTION, open: false }, challenge: CHALLENGE })), 'question');
  assert.equal(remoteMode(state({ challenge: CHALLENGE })), 'challenge');
  assert.equal(remoteMode(state({ question: { ...QUESTION, open: false }, dismissed: 1 })), 'step');
});

test('a lesson question can be revealed or skipped, and asked again once it has answers', () => {
  const question = { ...QUESTION, step: 1 };
  assert.deepEqual(offered(state({ question })), ['forward', 'back', 'newRound', 'skipQuestion']);
  assert.deepEqual(offered(state({ question: { ...question, answers: 0 } })), ['forward', 'back', 'skipQuestion']);
  assert.deepEqual(offered(state({ question: { ...question, open: false } })), ['forward', 'back', ...EXTRAS]);
});

test("the teacher's own question never moves the lesson", () => {
  const expected = ['forward', 'newRound', 'skipQuestion'];
  assert.deepEqual(offered(state({ question: QUESTION })), expected);
  assert.deepEqual(offered(state({ question: { ...QUESTION, open: false } })), ['forward', ...EXTRAS]);
});

test('the main button leads from the join screen to the report', () => {
  const main = (/** @type {any} */ model) => offered(model)[0];
  assert.equal(main(state({ joining: true })), 'forward');
  assert.equal(main(state({})), 'forward');
  assert.equal(main(state({}, { lesson: null })), 'forward', 'back to the lesson from a branch');
  assert.equal(main(state({}, { lesson: null, session: {} })), 'toggle');
  assert.equal(main(state({ ended: true })), 'showReport');
  const atEnd = (/** @type {object} */ classroom) => remoteControls(state(classroom, { ended: true }))[0];
  assert.deepEqual(atEnd({}), { label: 'report.open', actions: [{ type: 'forward' }] });
  assert.deepEqual(atEnd({ upcoming: {} }), { label: 'remote.lesson.next', actions: [{ type: 'forward' }] });
});

test('a sandbox, a detour and a branch can all be played and stepped', () => {
  const sandbox = { lesson: null, session: {} };
  for (const model of [state({}, sandbox), state({ detour: {} }, sandbox), state({}, { lesson: null })])
    assert.ok(offered(model).includes('toggle') && offered(model).includes('wholeStep'));
});

test('the main button ends a challenge only after a replay', () => {
  const main = (/** @type {object} */ more) => remoteControls(state({ challenge: { ...CHALLENGE, ...more } }))[0];
  assert.equal(main({}).disabled, true);
  assert.equal(main({ solved: 1 }).label, 'remote.replay.shortest');
  assert.equal(main({ solved: 1, replay: { number: 1 } }).label, 'remote.challenge.end');
});

test('the correct answer of a composed question ignores blank choices', () => {
  const values = { text: ' Who? ', choices: ['a', ' ', 'c '], why: 'Because.' };
  const question = { text: 'Who?', choices: ['a', 'c'] };
  assert.deepEqual(composedQuestion({ ...values, right: 2 }), { ...question, right: 1, why: 'Because.' });
  assert.deepEqual(composedQuestion({ ...values, right: 1 }), question);
});

test('the report gives the share of correct answers in each round', () => {
  const [first, second] = [
    [3, 1],
    [0, 1],
  ];
  assert.deepEqual(roundSummaries({ rounds: [first, second], right: 1 }), [
    'Round 1: 4 answers, 25% correct',
    'Round 2: 1 answer, 100% correct',
  ]);
  assert.deepEqual(roundSummaries({ rounds: [first] }), ['4 answers']);
});

test("a report's question from an earlier lesson keeps its own text", () => {
  const session = { lesson: { id: 'b', steps: [{ ask: { question: 'From b', choices: ['x', 'y'] } }] } };
  const textIn = (/** @type {string} */ id) =>
    questionText({ session }, { ...QUESTION, kind: 'ask', step: 0, text: 'As asked', lesson: { id } });
  assert.deepEqual(['a', 'b'].map(textIn), ['As asked', 'From b']);
});

test('a preset opens a poll with one tap', () => {
  useHappyDom();
  const asked = [];
  const position = { lesson: { steps: [{ title: 'A vote' }] }, step: 0 };
  const model = () => ({ ...state({}), ...position, nodes: ['n1', 'n2', 'n3'] });
  createQuestionForm({ model, dispatch: ({ question }) => asked.push(question) });
  document.querySelector('.compose input').value = ' Typed? ';
  for (const button of document.querySelectorAll('.compose-presets button')) button.click();
  assert.deepEqual(
    asked.map(({ choices }) => choices.length),
    [2, 3, 4, 3],
  );
  assert.deepEqual(
    asked.map(({ kind }) => kind),
    [undefined, undefined, undefined, 'nodes'],
  );
  assert.deepEqual(
    asked.map(({ text }) => text),
    ['Typed?', ...Array(3).fill(t('compose.spoken.at', { step: 'A vote' }))],
  );

  // Whatever the teacher's language, a reader sees their own, except for what the teacher typed and the nodes' names.
  const foreign = asked.map((each) => ({ ...each, text: '?', choices: each.choices.map(() => '?') }));
  assert.deepEqual(
    foreign.map((each) => choiceTexts(model(), each)),
    [...asked.slice(0, 3).map(({ choices }) => choices), ['?', '?', '?']],
  );
  assert.deepEqual(
    foreign.map((each) => questionText(model(), each)),
    ['?', ...Array(3).fill(t('compose.spoken'))],
  );
  assert.deepEqual(choiceTexts(model(), { preset: 'yesNo', choices: ['a', 'b', 'c'] }), ['a', 'b', 'c']);
});

test("a spoken side question does not take the title of the lesson's question", () => {
  useHappyDom();
  const asked = [];
  const lesson = { steps: [{ index: 0, title: 'How many votes?', ask: {} }] };
  const model = () => ({ ...state({}), lesson, step: 0 });
  createQuestionForm({ model, dispatch: ({ question }) => asked.push(question.text) });
  document.querySelector('.compose-presets button').click();
  assert.deepEqual(asked, [t('compose.spoken.at', { step: t('compose.spoken.side', { step: 1 }) })]);
});

test('a question that is pasted with tabs or control characters is sent as plain lines', () => {
  const pasted = { text: '1.\tCan node3 win?', choices: ['a)\tYes', '\u000b', 'No\u0007'], right: 2, why: 'Its\tlog.' };
  const question = { text: '1. Can node3 win?', choices: ['a) Yes', 'No'], right: 1, why: 'Its log.' };
  assert.deepEqual(composedQuestion(pasted), question);
});

test('after a lesson with only slides, the main button announces the next lesson if the summary is empty', () => {
  const classroom = { taught: true, upcoming: { title: 'Gaps' } };
  const steps = [{ index: 0, slide: true, start: 1, end: 0 }];
  function detail(recap) {
    const model = { classroom, lesson: { steps, recap }, step: 0, seq: 0 };
    return mainDetail(model, remoteControls(model)[0]);
  }
  assert.match(detail(''), /Gaps/);
  assert.equal(detail('Quorums overlap.'), '');
});
