import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { parse } from 'yaml';
import { setGiven, setNames, setOption } from '../../../../../static/js/features/editor/steps/cluster_edits.js';
import {
  removeStep,
  setLessonTitle,
  setQuestion,
  setStepText,
  setSummary,
  swapSteps,
} from '../../../../../static/js/features/editor/steps/edits.js';
import { setGrammars } from '../../../../../static/js/features/editor/steps/grammar.js';
import {
  findNonstandardLine,
  findUnreadableLine,
  readOutline,
} from '../../../../../static/js/features/editor/steps/lesson_source.js';
import { addShorthand, setStepKeys } from '../../../../../static/js/features/editor/steps/shorthand_edits.js';
import { GRAMMAR } from '../../../english.js';
import { sampleOf, test } from '../../../suite.js';
import { evaluate } from './python.js';

setGrammars(GRAMMAR);

const LESSON = `# note 1
id: mine
title: Mine # note 2
summary: A story.
picture: 2
cluster: # note 3
  protocol: raft
  nodes: [S1, S2, S3]
  seed: 3
  timing: {election_timeout: [1000, 2000]}
  options: {pre_vote: true}
given:
  # note 4
  S1: {log: [1], term: 1, commitIndex: 0, state: leader}
  S2: {log: [1], term: 1} # note 5
steps:
  - write: C1
    reaches: [S2, S3] # note 6
  # note 7
  - write: C2
    say: |
      One.
      Two.
    reaches: S2
  - crash: S3 # note 8
  - title: Commands
    do:
      - restart: S3 # note 9
      - heal: true
  - ask:
      question: Safe?
      choices: [true, false]
      answer: true
# note 10
`;

const capitalizeKeys = (text) => text.replace(/\b[a-z](?=\w*:)/g, (letter) => letter.toUpperCase());
const indentWith = (unit) => LESSON.replace(/^( {2})+/gm, (indent) => unit.repeat(indent.length / 2));
const KEYS = [...new Set(LESSON.match(/\b[a-z]\w*:/g))];

/** The same lesson, in the spellings that the manual allows. */
const SPELLINGS = [
  ...KEYS.map((key) => LESSON.replaceAll(new RegExp(`\\b${key}`, 'g'), key.toUpperCase())),
  indentWith('\t'),
  // The lines of a block of text need ordinary spaces.
  ...['\u3000', '\u00a0\u00a0', '\u2007\u202f', '  \u200b'].map((unit) =>
    indentWith(unit).replace(/^.+(?=One|Two)/gm, '      '),
  ),
  ...['\t', '\u3000', '\u00a0'].map((space) => LESSON.replaceAll(': ', `:${space}`)),
  ...['```yaml', '~~~'].map((fence) => `${fence}\n${capitalizeKeys(indentWith('\t'))}${fence.slice(0, 3)}\n`),
  `\ufeff${LESSON}`,
  `%YAML 1.2\n---\n${LESSON}...\n`,
  LESSON.replace('    reaches: S2', '\u3000\u3000reaches: S2'),
  LESSON.replace('pre_vote', 'preVote').replace('commitIndex', 'commit-index'),
  LESSON.replace('commitIndex', 'commitindex'),
  LESSON.replace('reaches: S2', '"Reaches": S2'),
  LESSON.replace('raft', 'Raft'),
  LESSON.replace('leader', 'Leader'),
  LESSON.replace('answer: true', 'answer: True'),
  LESSON.replace('picture: 2', 'picture: "2"').replace('seed: 3', 'seed: "3"').replace('[1000, 2000]', '1s-2s'),
  LESSON.replace('seed: 3', 'seed: !!int "3"').replace('C1', '!!str C1').replace('vote: true', 'vote: !!bool true'),
  LESSON.replace('log: [1]', 'log: &log [1]').replace('log: [1]', 'log: *log'),
  LESSON.replace('- restart: S3', '- restart: [S3]').replace('- heal: true', '- Heal'),
];

const CHOICES = ['true', 'false'].map((text, index) => ({ text, isRight: index === 0, wrong: '' }));

/** Each edit of the form, and the change that it must make to the lesson's data. */
const EDITS = [
  [(source) => setLessonTitle(source, 'New'), (data) => Object.assign(data, { id: 'new', title: 'New' })],
  [(source) => setSummary(source, 'New'), (data) => (data.summary = 'New')],
  [(source) => setOption(source, 'pre_vote', null), (data) => delete data.cluster.options],
  [(source) => setGiven(source, 'S1', 'commitIndex', '1'), (data) => (data.given.S1.commitIndex = 1)],
  [(source) => setStepKeys(source, 0, { reaches: null }), (data) => delete data.steps[0].reaches],
  [(source) => setStepKeys(source, 1, { reaches: ['S3'] }), (data) => (data.steps[1].reaches = ['S3'])],
  [(source) => setStepText(source, 1, 'say', 'New'), (data) => (data.steps[1].say = 'New')],
  [(source) => addShorthand(source, 1, 'crash'), (data) => data.steps.splice(2, 0, { crash: 'S1' })],
  [(source) => removeStep(source, 1), (data) => data.steps.splice(1, 1)],
  [(source) => swapSteps(source, 1), (data) => (data.steps.splice(1, 0, ...data.steps.splice(2, 1)), data.picture++)],
  [
    (source) => setQuestion(source, 4, { question: 'New?', choices: CHOICES, why: '' }),
    (data) => (data.steps[4].ask.question = 'New?'),
  ],
];

const needsServer = (source) => Boolean(findUnreadableLine(source) || findNonstandardLine(source));
const commentsOf = (source) => source.match(/note \d+/g).sort();

/** Returns the texts that the form works on. */
function formTexts(sources) {
  const normalized = evaluate('normalize_text(text, "a")', sources);
  assert.deepEqual(
    normalized.filter((text) => text.error),
    [],
  );
  return sources.map((source, index) => (needsServer(source) ? normalized[index] : source));
}

/** Returns what the form shows of a lesson. */
function shown(source) {
  const { title, summary, cluster, steps } = readOutline(source);
  return { title, summary, cluster, steps: steps.map(({ verb, say, ask, data }) => [verb, say, ask, data.reaches]) };
}

test.slow('the form shows the same lesson in every spelling', () => {
  for (const text of formTexts(SPELLINGS)) assert.deepEqual(shown(text), shown(LESSON), text);
});

test.slow('an edit keeps all comments, and changes only what it names, in every spelling', () => {
  const pairs = formTexts(SPELLINGS).flatMap((text) => EDITS.map(([edit, change]) => ({ text, edit, change })));
  // The sample still has every spelling and every edit.
  const cases = sampleOf(
    pairs,
    pairs.filter((_, index) => index % 7 === 0),
  );
  const texts = cases.map(({ text, edit }) => edit(text));
  for (const text of texts) assert.deepEqual(commentsOf(text), commentsOf(LESSON), text);
  evaluate('lessons.loads(text, "a").tree.value', texts).forEach((data, index) => {
    const expected = parse(LESSON);
    cases[index].change(expected);
    // An answer is compared as text, so the form may quote it.
    for (const { steps = [] } of [data, expected]) {
      for (const { ask } of steps) if (ask) Object.assign(ask, { choices: `${ask.choices}`, answer: `${ask.answer}` });
    }
    assert.deepEqual(data, expected, texts[index]);
  });
});

test('names the line that cannot be shown as steps', () => {
  const sources = ['title: a\nsteps:\n- title: b\n- text\n', 'title: a\ntitle: b\n', 'title: a\nsteps: []\n'];
  assert.deepEqual(sources.map(findUnreadableLine), [4, 2, 2]);
});

test('names the line that the server may read differently', () => {
  const respellings = [
    ['A story', 'A\u00a0story'],
    ['raft', 'Raft'],
    ['pre_vote', 'preVote'],
    ['leader', 'Leader'],
  ];
  const sources = [LESSON, ...respellings.map(([standard, other]) => LESSON.replace(standard, other))];
  assert.deepEqual(sources.map(findNonstandardLine), [0, 4, 7, 11, 14]);
});

test('an answer in another spelling of its boolean stays marked as right', () => {
  assert.deepEqual(readOutline(LESSON.replace('answer: true', 'answer: True')).steps[4].ask.choices, CHOICES);
});

const LIBRARY = new URL('../../../../../raftviz/course/lessons/library/', import.meta.url);
const BUILT_IN = readdirSync(LIBRARY)
  .filter((name) => !name.endsWith('.zh.yaml'))
  .map((name) => readFileSync(new URL(name, LIBRARY), 'utf8'));

test.slow('the built-in lessons open without the server', () => {
  assert.deepEqual(
    BUILT_IN.filter(needsServer).map((source) => [parse(source).id, findNonstandardLine(source)]),
    [],
  );
});

test.slow('the built-in lessons pass their checks after their nodes are renamed', () => {
  // The suffix keeps the order of the names, by which some protocols break ties.
  const renamed = sampleOf(
    BUILT_IN,
    BUILT_IN.filter((_, index) => index % 9 === 0),
  ).map((source) =>
    setNames(
      source,
      readOutline(source).cluster.nodes.map((node) => `${node}x`),
    ),
  );
  const failures = evaluate('[str(each) for each in lessons.run(lessons.loads(text, text[:40])).failures]', renamed);
  assert.equal(
    failures
      .flat()
      .map((each) => each.error ?? each)
      .join('\n'),
    '',
  );
});
