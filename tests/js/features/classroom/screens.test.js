// What each screen of a class shows, with a real room behind it.

import assert from 'node:assert/strict';
import { t } from '../../../../static/js/lib/i18n.js';
import { setNetworkUrl } from '../../../../static/js/lib/urls.js';
import { openClassRoom } from '../../class_pages.js';
import { showScreen } from '../../class_screens.js';
import { all, button, texts } from '../../room_page.js';
import { test } from '../../suite.js';

/** The steps of the election lesson that have a question and a prediction. */
const [QUESTION, PREDICTION] = [2, 3];

/** Starts a class at a step of the election lesson. `options` are those of the teacher's page. */
async function startClass(index, options) {
  const room = await openClassRoom('election');
  const teacher = await room.join('presenter', options);
  await teacher.act('lessonStep', { index });
  await teacher.act('teach');
  const press = async (name) => ((await button(name)).click(), room.settle());
  const remote = await room.join('presenter', { wantsRemote: true });
  return { ...room, teacher, remote, student: await room.join('viewer'), press };
}

/** Changes the class state of one page, as a broadcast would. */
function receive(page, state) {
  page.uiState.classroom = { ...page.uiState.classroom, ...state };
  page.draw();
}

const rightChoices = () => texts('[data-mark=right] .class-choice-words > :first-child');
const stepOf = (page, index) => page.model().lesson.steps[index];

test.slow("the teacher's card shows the tally only on request, and reveals the answer", async () => {
  const { teacher, student, press } = await startClass(QUESTION);
  showScreen(teacher);
  await student.act('replyClass', { choice: 1 });
  assert.match(texts('.class-answered')[0], /^1 of 1 answered/);
  assert.deepEqual([texts('.class-count'), rightChoices()], [[], []]);
  all('.class-peek input')[0].click();
  teacher.draw();
  assert.deepEqual(texts('.class-count').toSorted(), ['0', '0', '1']);
  assert.equal(await press('Reveal answer'), `${QUESTION} results`);
  assert.deepEqual(student.uiState.classroom.question.counts, [0, 1, 0]);
});

test.slow("the teacher's bar counts the students, and its code opens the class's options", async () => {
  const dialogs = [];
  const { teacher, press } = await startClass(0, { showDialog: (name) => dialogs.push(name) });
  showScreen(teacher);
  receive(teacher, { people: 3 });
  assert.deepEqual(texts('.class-people'), ['3 connected']);
  dialogs.length = 0;
  await press('123 4567');
  assert.deepEqual(dialogs, ['teach']);
});

test.slow("the class's options let students act", async () => {
  const { teacher, student, press, settle } = await startClass(0);
  showScreen(teacher).showDialog('teach');
  assert.equal(all('.teach [value=cut]').length, 0);
  await press('Change permissions');
  all('.teach [value=cut]')[0].click();
  await settle();
  showScreen(student);
  assert.match(texts('.class-words')[0], /^It's your turn. You can cut links/);
});

test.slow("students follow the teacher to the lesson's summary", async () => {
  const { teacher, student } = await startClass(0);
  await teacher.act('toEnd');
  assert.equal(student.model().ended, false);
  await teacher.act('next');
  assert.equal(student.model().ended, true);
});

test.slow("a student's private copy starts at the event that the class has reached", async () => {
  const { teacher, student } = await startClass(1);
  student.dispatch('tryHere');
  assert.deepEqual(student.outbox[0].body, { at: { branch: 'main', seq: teacher.model().seq } });
});

test.slow('an invitation to act replaces the results, and the remote says what a student did', async () => {
  const { teacher, remote, student, settle } = await startClass(QUESTION);
  await student.act('replyClass', { choice: 1 });
  assert.equal(await teacher.act('forward'), `${QUESTION} results`);
  showScreen(remote);
  all('.remote-menu [value=crash]')[0].click();
  assert.equal(await settle(), `${QUESTION} act`);
  await student.act('command', { command: { crash: 'node2' } });
  await remote.act('toEnd');
  assert.deepEqual(texts('.remote h1'), [t('class.branched', { step: QUESTION + 1 })]);
  assert.deepEqual(texts('.remote-counts .hint'), ['A student crashed node2.']);
});

test.slow('the double-click that opens the list of challenges sets none', async (context) => {
  const { remote, press } = await startClass(0);
  const challenges = [{ id: 'two-leaders', title: 'Two leaders', summary: '', needs: [] }];
  context.mock.method(globalThis, 'fetch', async () => Response.json({ challenges }));
  showScreen(remote).showDialog('challenge');
  (await button('Two leaders')).dispatchEvent(new window.MouseEvent('click', { detail: 2 }));
  assert.deepEqual(remote.outbox, []);
  assert.equal(await press('Two leaders'), '0 challenge');
});

test.slow('without votes, the remote shows the answer at once, and the projector after the reveal', async () => {
  const { teacher, remote } = await startClass(PREDICTION);
  const { question, answer, why } = stepOf(teacher, PREDICTION).predict;
  showScreen(remote);
  assert.deepEqual([texts('.remote h1'), rightChoices()], [[question], [answer]]);
  showScreen(teacher);
  await teacher.act('project', { on: true });
  assert.deepEqual([texts('#projector-question'), rightChoices()], [[question], []]);
  await remote.act('forward');
  assert.deepEqual([rightChoices(), texts('.projector-note')], [[answer], [why]]);
});

test.slow('a skipped poll with votes shows its answer when the class returns to it', async () => {
  const { teacher, remote, student } = await startClass(PREDICTION);
  await teacher.act('project', { on: true });
  await student.act('replyClass', { choice: 0 });
  await remote.act('next');
  await remote.act('back');
  for (const page of [teacher, student]) {
    showScreen(page);
    assert.deepEqual(rightChoices(), [stepOf(page, PREDICTION).predict.answer]);
  }
});

test.slow('a student who did not vote sees only the revealed answers when the class goes back', async () => {
  const { remote, student, join } = await startClass(QUESTION);
  await remote.act('forward');
  assert.equal(await remote.act('forward'), `${PREDICTION} vote`);
  await remote.act('back');
  for (const page of [student, await join('viewer')]) {
    showScreen(page);
    assert.deepEqual([rightChoices(), page.model().answers], [[stepOf(page, QUESTION).ask.answer], {}]);
  }
  assert.equal(await remote.act('forward'), `${PREDICTION} vote`);
  assert.deepEqual(rightChoices(), []);
});

test.slow('the report offers the answers after a vote, and saves them once however long that takes', async () => {
  const { teacher, student } = await startClass(QUESTION);
  const requests = [];
  const ask = (name) => new Promise((resolve) => name === 'results' && requests.push(resolve));
  showScreen(teacher, ask).showDialog('report');
  assert.deepEqual(texts('.report .primary'), []);
  await student.act('replyClass', { choice: 0 });
  for (let i = 0; i < 3; i += 1) all('.report .primary')[0].click();
  assert.deepEqual([requests.length, texts('.report footer [role=status]')], [1, [t('teach.end.saving')]]);
});

test.slow('a projector that has lost its phones keeps the code and warns, even after a reload', async () => {
  const { teacher } = await startClass(QUESTION);
  await teacher.act('project', { on: true });
  showScreen(teacher);
  globalThis.localStorage = window.localStorage;
  setNetworkUrl('http://192.0.2.1:5000');
  receive(teacher, { people: 1 });
  assert.deepEqual(texts('.projector-address'), ['192.0.2.1:5000/join']);

  receive(teacher, { people: 0 });
  showScreen(teacher); // A restarted server is closed to the network.
  assert.deepEqual(texts('.projector-foot .teach-warning'), [t('lan.closed')]);
  assert.deepEqual(texts('.projector-code strong'), ['123 4567']);
  assert.deepEqual(texts('.projector-note'), [t('class.projector.answer')]);
});
