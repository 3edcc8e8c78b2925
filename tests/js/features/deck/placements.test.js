import assert from 'node:assert/strict';
import { matchPages } from '../../../../static/js/features/deck/page_matching.js';
import { carryOver, replaceRun, summarizeHandiwork } from '../../../../static/js/features/deck/placements.js';
import { test } from '../../suite.js';

const linked = (lesson, page) => ({ lesson, title: lesson, page, first: 1, links: [`/lesson/${lesson}`] });
const byHand = (lesson, page) => ({ ...linked(lesson, page), links: [], isByHand: true });
const layout = (texts, runs) => ({ name: 'week.pdf', texts: texts.split(' '), runs, removedLinks: [] });
const places = ({ runs }) => runs.map(({ lesson, page }) => [lesson, page]);

test('pages match although an inserted slide and a new year change every footer', () => {
  const deck = (titles, date) => titles.map((title, index) => `${title}\n${date} ${index + 1} / ${titles.length}`);
  const before = deck(['Terms', 'Example 1', 'Example 2', 'Votes'], 'May 2026');
  const after = deck(['News', 'Terms', 'Example 2', 'Votes', 'End'], 'June 2027');
  assert.deepEqual(Object.fromEntries(matchPages(before, after)), { 1: 2, 3: 3, 4: 4 });
});

test('pages with one text match in order, and never by a guess', () => {
  const match = (before, after) => Object.fromEntries(matchPages(before, after));
  assert.deepEqual(match(['A', 'A', 'B', 'C'], ['B', 'A', 'C', 'A']), { 1: 2, 2: 4, 3: 1, 4: 3 });
  assert.deepEqual(match(['A', 'A', 'B', 'C'], ['A', 'B', 'C']), { 3: 2, 4: 3 });
  assert.deepEqual(match(['1', '2'], ['1', '2', '3']), {});
});

test('a placement stays with its page, or waits for a new one', () => {
  const before = layout('A B C', [byHand('election', 1), byHand('paxos', 3)]);
  const after = carryOver(before, layout('N A B changed', []));
  assert.deepEqual(places(after), [
    ['election', 2],
    ['paxos', null],
  ]);
  assert.equal(after.runs[1].formerPage, 'C');
  assert.deepEqual(carryOver(after, layout('N A B changed', [])), after);
});

test('a linked run follows its link, and outlives an export that drops the links', () => {
  const before = layout('A B', [linked('election', 1)]);
  assert.deepEqual(places(carryOver(before, layout('B changed', [linked('election', 2)]))), [['election', 2]]);
  assert.deepEqual(places(carryOver(before, layout('A B', [linked('paxos', 1)]))), [['paxos', 1]]);
  assert.deepEqual(places(carryOver(before, layout('B A', []))), [['election', 2]]);
});

test('a linked run that was changed or removed does not come back', () => {
  const found = () => layout('A B', [linked('election', 1), linked('paxos', 2)]);
  const before = found();
  const [election, paxos] = before.runs;
  const edited = replaceRun(replaceRun(before, paxos, null), election, { ...election, page: 2, last: 3 });
  assert.deepEqual(carryOver(carryOver(edited, found()), found()), edited);
});

test('a placement that the slides now link to appears once', () => {
  const after = carryOver(layout('A', [byHand('election', 1)]), layout('A', [linked('election', 1)]));
  assert.deepEqual(after.runs, [linked('election', 1)]);
});

test('every change by hand is work that the PDF would not restore', () => {
  const before = layout('A B', [linked('election', 1)]);
  const [run] = before.runs;
  const changes = [null, { ...run, page: 2 }, { ...run, last: 3 }].map((each) => replaceRun(before, run, each));
  const summaries = [before, ...changes, replaceRun(before, null, byHand('paxos', 1))].map(summarizeHandiwork);
  assert.deepEqual([summaries[0], new Set(summaries).size], ['', 5]);
});
