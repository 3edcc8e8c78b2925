import assert from 'node:assert/strict';
import { parse } from 'yaml';
import {
  setGiven,
  setNames,
  setOption,
  setProtocol,
  typedNames,
} from '../../../../../static/js/features/editor/steps/cluster_edits.js';
import { setGrammars } from '../../../../../static/js/features/editor/steps/grammar.js';
import { readOutline } from '../../../../../static/js/features/editor/steps/lesson_source.js';
import { oldNamesInTexts } from '../../../../../static/js/features/editor/steps/renaming.js';
import {
  addShorthand,
  setStepKeys,
  typedValues,
} from '../../../../../static/js/features/editor/steps/shorthand_edits.js';
import { GRAMMAR } from '../../../english.js';
import { test } from '../../../suite.js';
import { evaluate } from './python.js';

setGrammars(GRAMMAR);

const START = 'id: a\ntitle: A\nsummary: A\ncluster:\n  nodes: [S1, S2, S3]\nsteps:\n  - title: Start\n';

const withSteps = (source, verbs) => verbs.reduce((each, verb, index) => addShorthand(each, index, verb), source);

test.slow("each protocol's buttons make a lesson that runs, without any further click", () => {
  const sources = Object.entries(GRAMMAR).map(([protocol, { shorthands }]) => {
    const verbs = shorthands.map(([verb]) => verb).filter((verb) => verb !== 'campaign');
    return withSteps(setProtocol(START, protocol), verbs);
  });
  const results = evaluate('lessons.run(lessons.loads(text, "draft")).ok', sources);
  assert.deepEqual(results, Array(sources.length).fill(true));
});

test('new steps get unused values, and the nodes that the story has named', () => {
  const raft = withSteps(START, ['write', 'write']);
  assert.deepEqual(parse(raft).steps.slice(1), [{ write: 'C1' }, { write: 'C2' }]);
  const paxos = withSteps(setProtocol(START, 'paxos'), ['prepare', 'prepare', 'accept', 'prepare']);
  assert.deepEqual(parse(paxos).steps.slice(1), [
    { prepare: 'P1', value: 'A' },
    { prepare: 'P2', value: 'B' },
    { accept: 'P2' },
    { prepare: 'P1' },
  ]);
});

test('typed values stay text unless they are integers', () => {
  const written = (text) =>
    parse(setStepKeys(withSteps(START, ['write']), 1, { write: typedValues(text) })).steps[1].write;
  assert.deepEqual(['100', 'true', '007', 'a: #b]', ''].map(written), [100, 'true', '007', 'a: #b]', '']);
  assert.deepEqual(written('x=1, 甲，2,'), ['x=1', '甲', 2]);
});

test('choosing Paxos sets its names and roles, and leaving it removes them', () => {
  const paxos = setProtocol(setOption(START, 'pre_vote', true), 'paxos');
  assert.deepEqual(parse(paxos).cluster, {
    protocol: 'paxos',
    nodes: ['P1', 'P2', 'A1', 'A2', 'A3'],
    options: { proposers: ['P1', 'P2'], acceptors: ['A1', 'A2', 'A3'] },
  });
  assert.deepEqual(parse(setProtocol(paxos, 'zab')).cluster, { protocol: 'zab', nodes: ['S1', 'S2', 'S3'] });
});

test('names that the author typed or used survive a change of protocol', () => {
  for (const source of [setNames(START, ['X', 'Y', 'Z']), withSteps(START, ['crash'])]) {
    assert.deepEqual(parse(setProtocol(source, 'paxos')).cluster, { ...parse(source).cluster, protocol: 'paxos' });
  }
});

test('the roles follow the names', () => {
  const rolesOf = (text) => parse(setNames(setProtocol(START, 'paxos'), typedNames(text))).cluster.options;
  assert.deepEqual(rolesOf('P1 P2 P3 A1 A2'), { proposers: ['P1', 'P2', 'P3'], acceptors: ['A1', 'A2'] });
  assert.deepEqual(rolesOf('Ann Bob A1 A2 A3'), { proposers: ['Ann', 'Bob'], acceptors: ['A1', 'A2', 'A3'] });
  assert.equal(rolesOf('3'), undefined);
});

test('renaming a node changes its steps, its texts and its starting state, but no value', () => {
  const source = `${setGiven(START, 'S1', 'term', '1')}  - {write: S1, to: S1, say: S1}\n  - {partition: [[S1], [S2]]}\n`;
  const { given, steps } = parse(setNames(source, ['null', 'S2', 'S3']));
  assert.deepEqual(given, { null: { term: 1 } });
  assert.deepEqual(steps.slice(1), [{ write: 'S1', to: 'null', say: 'null' }, { partition: [['null'], ['S2']] }]);
  assert.deepEqual(parse(setNames(source, ['S2', 'S3'])).steps, parse(source).steps);
});

test('a new name reaches placeholders, links, checks and commands', () => {
  const lesson = (
    node,
  ) => `${START.replace('S1', node)}  - say: "${node} has S1x, x=S1 and {${node}.term}, [see](@${node}.log)"
    mark: ${node} 1
    do: [{timeout: ${node}}, {write: {key: S1, value: S1, to: ${node}}}]
    expect: {leader: ${node}, ${node}: {stateMachine: {S1: S1}}, S2: {votedFor: ${node}}}
`;
  assert.deepEqual(parse(setNames(lesson('S1'), ['Oslo', 'S2', 'S3'])), parse(lesson('Oslo')));
});

test('a crash is suggested for a running node, and a restart for one that is down', () => {
  assert.deepEqual(parse(withSteps(START, ['elect', 'crash', 'crash', 'restart', 'restart'])).steps.slice(2), [
    { crash: 'S1' },
    { crash: 'S2' },
    { restart: 'S2' },
    { restart: 'S1' },
  ]);
});

test('a starting log can be typed in several ways, and invalid text is kept', () => {
  const logOf = (text) => parse(setGiven(START, 'S1', 'log', text)).given.S1.log;
  for (const text of ['5 8', '5, 8,', '[5, 8]', '5，8']) assert.deepEqual(logOf(text), [5, 8]);
  assert.deepEqual(logOf('[11, A]'), [[11, 'A']]);
  assert.deepEqual(logOf('[1-1, A], 1-2'), [['1-1', 'A'], '1-2']);
  for (const text of ['[5, 8', '*a', '5 # 8']) {
    assert.equal(readOutline(setGiven(START, 'S1', 'log', text)).cluster.given.get('S1').log, text);
  }
  assert.equal(setGiven(setGiven(START, 'S1', 'log', '1'), 'S1', 'log', ' '), START);
});

test('a node that a changed rule mentions is not renamed', () => {
  const source = START.replace('steps:', '  options: {rules: {vote: "candidate != S1"}}\nsteps:');
  assert.throws(() => setNames(source, ['Oslo', 'S2', 'S3']), /S1/);
});

test('all-new names keep the roles of a story that has started', () => {
  const roles = '{protocol: paxos, nodes: [a, b, c], options: {proposers: [c], acceptors: [a, b]}}';
  const { cluster } = parse(setNames(`cluster: ${roles}\nsteps:\n- prepare: c\n`, ['x', 'y', 'z']));
  assert.deepEqual(cluster.options, { proposers: ['z'], acceptors: ['x', 'y'] });
});

test('fewer, all-new names do not inherit the roles at their positions', () => {
  const story = withSteps(setProtocol(START, 'paxos'), ['prepare']);
  const { cluster, steps } = parse(setNames(story, ['S1', 'S2', 'S3']));
  assert.equal(cluster.options, undefined, 'Every node proposes and accepts.');
  assert.equal(steps[1].prepare, 'S1');
});

test('a new name reaches the choices of a question, with its answer and its explanations', () => {
  const lesson = (a, b) => `${START.replace('S1, S2', `${a}, ${b}`)}  - ask:
      question: Does ${a}'s log win?
      choices: [${a} wins, ${b}]
      answer: ${b}
      wrong: {${a} wins: ${b} refuses.}
`;
  assert.deepEqual(parse(setNames(lesson('S1', 'S2'), ['A', 'B', 'S3'])), parse(lesson('A', 'B')));
});

test('a change of protocol keeps only the broken rules that the new one has', () => {
  const options = '{bugs: [forget-vote, forget-log-tail], commit_quorum: 1}';
  const source = START.replace('steps:', `  options: ${options}\nsteps:`);
  assert.deepEqual(parse(setProtocol(source, 'zab')).cluster.options, { bugs: ['forget-log-tail'] });
  assert.deepEqual(parse(setProtocol(source, 'multipaxos')).cluster.options, { commit_quorum: 1 });
});

test('a comma between parentheses does not separate values', () => {
  assert.deepEqual(['put(k,v)', 'A, f(x, y), 3'].map(typedValues), ['put(k,v)', ['A', 'f(x, y)', 3]]);
});

test("names that a hyphen joins are renamed, unless together they are a node's name", () => {
  const source = `${START.replace('S3', 'old-S1')}    say: The S1-S2 link is cut, and old-S1 waits.\n`;
  const renamed = setNames(source, ['N1', 'N2', 'old-S1']);
  assert.equal(parse(renamed).steps[0].say, 'The N1-N2 link is cut, and old-S1 waits.');
});

test('old names that a hyphen joins are reported if they may be ordinary words', () => {
  const source = `${START.replace('S1, S2', 'A1, B')}    say: The A1-B link is cut.\n`;
  assert.deepEqual(oldNamesInTexts(source, setNames(source, ['N1', 'N2', 'S3'])), ['B']);
});

test("after recorded steps, the suggestions follow the recording's leader and its crashes", () => {
  const recording = `${START}    expect: {leader: S3, S2: {crashed: true}}\n`;
  assert.deepEqual(parse(addShorthand(recording, 0, 'crash')).steps[1], { crash: 'S3' });
  assert.deepEqual(parse(addShorthand(recording, 0, 'restart')).steps[1], { restart: 'S2' });
});

test('a check that expects no leader does not become a suggested node', () => {
  const recording = `${START}    expect: {leader: S3}\n  - expect: {leader: none}\n`;
  assert.deepEqual(parse(addShorthand(recording, 1, 'crash')).steps[2], { crash: 'S3' });
});

test('a ballot and its value can be typed in parentheses', () => {
  const stateOf = (key, text) => parse(setGiven(START, 'S1', key, text)).given.S1[key];
  for (const text of ['(6, x)', '(6,x)', '（6，x）']) assert.deepEqual(stateOf('accepted', text), [6, 'x']);
  assert.deepEqual(stateOf('log', '(11, A)'), [[11, 'A']]);
  assert.deepEqual(stateOf('log', '(11, A), gap, 21'), [[11, 'A'], 'gap', 21]);
});

test('parentheses in a value are not read as a ballot and its value', () => {
  const accepted = (text) => parse(setGiven(START, 'S1', 'accepted', text)).given.S1.accepted;
  for (const value of ['add(5)', 'tea (2 cups)', '(empty)']) {
    for (const text of [`6, ${value}`, `[6, "${value}"]`]) assert.deepEqual(accepted(text), [6, value]);
  }
});
