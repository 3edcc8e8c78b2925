import assert from 'node:assert/strict';
import { closingTask } from '../../../static/js/queries/lesson/experiment.js';
import { addStartButton, tasksIn } from '../../../static/js/views/lesson/tasks.js';
import { useHappyDom } from '../happy_dom.js';
import { startPages } from '../playback/pages.js';
import { test } from '../suite.js';

const inFlight = (page) => Object.keys(page.model().view.messages).length;

/** Starts an experiment at a step, and returns the task that it shows. */
async function tryAt(page, index) {
  await page.act('lessonStep', { index });
  await page.act('tryOut');
  return closingTask(page.model());
}

for (const [byHand, waits] of [
  ['', true],
  ['by_hand: [1]', true],
  ['by_hand: []', false],
]) {
  test.slow(`messages ${waits ? 'wait' : 'travel'} in a task with "${byHand}"`, async (context) => {
    const { open, wait } = await startPages(context);
    const draft = `id: own\ntitle: Own\nsummary: Own\nsteps: [{title: Start}]\ntry: Drop a request.\n${byHand}`;
    const page = await open({ draft });
    await tryAt(page, 0);
    await page.act('command', { command: { timeout: 'node1' } });
    await page.act('rate', { value: 5 });
    await wait(1000);
    assert.equal(page.model().view.nodes.node1.state, waits ? 'candidate' : 'leader');
  });
}

/** Returns the actions of the buttons that start a lesson's tasks; null for a task that has none. */
function startActions({ try: markup, steps }, current) {
  const root = document.createElement('div');
  root.innerHTML = markup;
  return tasksIn(root).map((task, index) => {
    let action = null;
    addStartButton(task, index, steps, (sent) => (action = sent), current);
    task.querySelector('button')?.click();
    assert.equal(task.querySelector('[data-link^=step]'), null);
    return action;
  });
}

test('a task gets a button for the step that it links to, unless there is no such step', () => {
  useHappyDom();
  const links = [
    ['step.first', 'start'],
    ['step', 'The\nvote'],
    ['step.last', 'end'],
    ['step', 'Renamed'],
    ['a', 'a'],
  ];
  const items = links.map(([target, label]) => `<li>At <span data-link="${target}">${label}</span>, act.</li>`);
  const steps = ['Start', 'The vote', 'Result'].map((title) => ({ title }));
  assert.deepEqual(
    startActions({ try: `<ul>${items.join('')}</ul>`, steps }).map((action) => action?.step),
    [0, 1, 2, undefined, undefined],
  );
});

test('the first task leads back to the last step after another task has left it', () => {
  useHappyDom();
  const lesson = { try: '<ul><li>Act.</li><li>Go on.</li></ul>', steps: [{ title: 'Start' }, { title: 'Result' }] };
  assert.deepEqual(startActions(lesson, 1), [null, null]);
  assert.deepEqual(startActions(lesson, 0), [{ type: 'task', index: 0, step: 1 }, null]);
});

test.slow('a task survives a reload, but does not follow the reader into another experiment', async (context) => {
  const { open, reload } = await startPages(context);
  const page = await open({ lesson: 'leader-crash' });
  await tryAt(page, 11);
  await page.act('task', { index: 1, step: 2 });
  const reloaded = await reload(page);
  assert.equal(closingTask(reloaded.model()), 1);
  assert.equal(await tryAt(await open({ lesson: 'election', tab: reloaded.tab }), 0), null);
  assert.equal(await tryAt(reloaded, 2), null);
  assert.equal(await tryAt(reloaded, 11), 0);
});

test.slow('a task stays visible on the way to its step, and the lesson waits at its end', async (context) => {
  const { open, until, wait } = await startPages(context);
  for (const lesson of ['election', 'partition', 'figure-8', 'possible-logs']) {
    const page = await open({ lesson });
    const { steps } = page.model().lesson;
    await tryAt(page, steps.length - 1);
    for (const { index, step } of startActions(page.model().session.lesson).filter(Boolean)) {
      await page.act('task', { index });
      const before = page.model().branch;
      page.dispatch({ type: 'task', index, step });
      await until(() => (assert.equal(closingTask(page.model()), index), page.model().branch !== before));
      await wait();
      assert.deepEqual([page.model().origin.step.index, page.model().seq], [step, steps[step].end], lesson);
      await page.act('command', { command: { crash: page.model().nodes[1] } });
    }
    await page.act('forward');
    assert.equal(page.model().step, steps.length - 1);
  }
});

test.slow("a task starts paused, although the previous task's run was playing", async (context) => {
  const { open, wait } = await startPages(context);
  const page = await open({ lesson: 'partition' });
  const { steps } = page.model().lesson;
  await tryAt(page, steps.length - 1);
  await page.act('play');
  assert.ok(page.model().running);
  await page.act('task', { index: 2, step: 13 });
  await wait(2000);
  assert.deepEqual([page.model().running, page.model().last], [false, steps[13].end]);
});

test.slow('a reader who starts a task from the summary can make two candidates race', async (context) => {
  const { open, wait } = await startPages(context);
  const page = await open({ lesson: 'election' });
  await page.act('lessonStep', { index: page.model().lesson.steps.length - 1 });
  await page.act('next');
  assert.ok(page.model().ended);
  await page.act('task', startActions(page.model().lesson)[0]);
  assert.equal(closingTask(page.model()), 0);
  await page.act('command', { command: { timeout: 'node2' } });
  await wait(3000);
  await page.act('command', { command: { timeout: 'node3' } });
  const { node2, node3 } = page.model().view.nodes;
  assert.deepEqual([node2.term, node3.term, inFlight(page)], [1, 1, 4]);
});
