import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';

import { citedLines } from '../../../../../static/js/algorithm/raft/index.js';
import { protocolNamed } from '../../../../../static/js/queries/cluster/protocol.js';
import { openAlgorithm } from '../../../../../static/js/views/inspect/algorithm/dialog.js';
import { createLessonCitations } from '../../../../../static/js/views/inspect/algorithm/lesson_citations.js';
import { sourceCitations } from '../../../../../static/js/views/inspect/why/comparison_table.js';
import { flush } from '../../../fake_dom.js';
import { useHappyDom } from '../../../happy_dom.js';
import { LESSONS } from '../../../lessons.js';
import { all, openRoom, request, texts } from '../../../room_page.js';
import { test } from '../../../suite.js';

useHappyDom();

const PACKAGE = new URL('../../../../../raftviz/', import.meta.url);
const citesFigure = (source) => /(Figure|Fig\.|图) 2\b/.test(source);

/** Draws a citation, and returns the text of its links. */
function linksIn(source, protocol = 'raft') {
  createLessonCitations(document.body, () => null, assert.fail).update([source], protocol);
  assert.equal(document.body.textContent, source);
  return texts('.citation');
}

/** Asserts that a citation is a link, and that each rule or variable in it has a line. */
function assertResolves(source, protocol) {
  const links = linksIn(source, protocol);
  assert.equal(links.length, 1, source);
  const named = links[0].replace(/^\D+2/, '');
  const places = citedLines(links).flatMap(({ cites }) => cites);
  assert.equal(places.length === 0, named === '' || named.includes('RPC'), source);
  for (const word of named.match(/\d|\w+Index|lastApplied/g) ?? []) assert.ok(places.join().includes(word), source);
}

test('a citation names exactly its lines', () => {
  for (const [source, ids] of [
    ['Figure 2: AppendEntries receiver 3, Leaders 4', 'truncate open commit'],
    ['Fig. 2, AppendEntries receiver 1, 3 and 4', 'accept_term truncate store'],
    ['图 2，Candidates 2、nextIndex', 'wins reset'],
    ['Figure 2: RequestVote receiver', 'fresh may_vote up_to_date grant'],
    ['Raft Figure 2, Figure 3: State Machine Safety', ''],
    ['Figure 20: Leaders 4', ''],
  ]) {
    assert.equal(
      citedLines([source])
        .map(({ id }) => id)
        .join(' '),
      ids,
      source,
    );
  }
});

test("only the citation of Raft's Figure 2 becomes a link", () => {
  assert.deepEqual(linksIn('Raft §5.2, Figure 2: State, Figure 3: Election Safety'), ['Figure 2: State']);
  assert.deepEqual(linksIn('Raft §5.3、图 2', 'paxos'), ['图 2']);
  assert.deepEqual(linksIn('Figure 2', 'paxos'), []);
  const others = ['ZAB Figure 2', 'Figure 2.1', 'Figure 21', 'Figure 2 has no such rule', 'Figure 2: <b>Acceptors</b>'];
  for (const source of others) assert.deepEqual(linksIn(source), [], source);
  assert.equal(sourceCitations(['Raft §5.3', 'Fig. 2, Leaders 3']).querySelectorAll('.citation').length, 1);
});

test('a citation of single-decree Paxos opens its page', async () => {
  for (const section of ['§3', '§21']) assert.deepEqual(linksIn(`Paxos Made Simple ${section}`), []);
  assert.deepEqual(linksIn('Paxos Made Simple §2.2, P2c; §3'), ['Paxos Made Simple §2.2, P2c']);
  all('.citation')[0].click();
  while (all('dialog section, [role=alert]').length === 0) await flush();
  assert.match(texts('dialog h2')[0], /^Paxos/);
  assert.match(texts('dialog h3').join(), /1a.*Multi-Paxos/);
  assert.match(texts('[data-aside]')[0], /†/);
  all('dialog button')[0].click();
});

test('the algorithm opens once, with only the cited lines marked', async () => {
  await Promise.all([openAlgorithm('raft', ['Figure 2: Candidates 2']), openAlgorithm('raft')]);
  assert.equal(all('dialog').length, 1);
  assert.deepEqual(
    all('[data-cited], [data-state]').map(({ dataset }) => dataset.line),
    ['wins'],
  );
  all('dialog button')[0].click();
  assert.equal(all('dialog').length, 0);
});

test('the dialog keeps Escape to itself, and outlasts a double-click', async (context) => {
  await openAlgorithm('raft');
  const [dialog] = all('dialog');
  const onKey = context.mock.fn();
  document.addEventListener('keydown', onKey);
  dialog.dispatchEvent(new window.KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
  assert.equal(onKey.mock.callCount(), 0);
  for (const detail of [2, 1]) {
    dialog.dispatchEvent(new window.MouseEvent('click', { detail }));
    assert.equal(dialog.open, detail === 2);
  }
});

test('every citation in the narration and in practice resolves', () => {
  for (const folder of ['i18n/narration/', 'protocols/raft/i18n/narration/', 'i18n/practice/']) {
    const sources = readdirSync(new URL(folder, PACKAGE))
      .flatMap((name) => Object.entries(JSON.parse(readFileSync(new URL(folder + name, PACKAGE), 'utf8'))))
      .flatMap(([key, value]) => value.sources ?? (key.includes('.source') ? value : []))
      .filter(citesFigure);
    assert.ok(sources.length > 0, folder);
    for (const source of new Set(sources)) assertResolves(source);
  }
});

test.slow('every citation in a lesson resolves', async () => {
  let count = 0;
  for (const lesson of LESSONS) {
    const { session } = await request({ lesson });
    const sources = session.lesson.steps.flatMap((step) => step.sources).filter(citesFigure);
    for (const source of sources) assertResolves(source, session.protocol);
    count += sources.length;
  }
  assert.ok(count > 0);
});

test.slow("a lesson's citation opens the marks only if its line ran and they may be shown", async () => {
  const room = await openRoom({ lesson: 'leader-crash' });
  room.showStep(6);
  const { screen } = room.model();

  async function follow(source, fields = {}, page = '<div id="panel-why"></div>') {
    document.body.innerHTML = `<p></p>${page}`;
    const actions = [];
    const model = () => ({ ...room.model(), ...fields });
    createLessonCitations(all('p')[0], model, (action) => actions.push(action)).update([source], 'raft');
    all('.citation')[0].click();
    while (actions.length + all('dialog section').length === 0) await flush();
    return actions[0] ?? 'dialog';
  }

  const vote = 'Figure 2: RequestVote receiver 2';
  assert.deepEqual(await follow(vote), { type: 'algorithm', open: true });
  assert.equal(await follow('Figure 2: Leaders 4'), 'dialog');
  assert.equal(await follow(vote, { isQuestionOpen: true }), 'dialog');
  assert.equal(await follow(vote, { screen: { ...screen, hidden: ['time', 'why', 'events'] } }), 'dialog');
  assert.equal(await follow(vote, { protocol: protocolNamed('paxos') }), 'dialog');
  assert.equal(await follow(vote, { classroom: { projecting: true, challenge: {} } }), 'dialog');
  assert.equal(await follow(vote, { playing: true }), 'dialog');
  assert.equal(await follow(vote, {}, ''), 'dialog');
});
