import assert from 'node:assert/strict';
import { STUDENT_COMMANDS } from '../../../../static/js/features/classroom/permissions.js';
import { createRemote } from '../../../../static/js/features/classroom/remote.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { emptyClassroom } from '../../../../static/js/store/classroom.js';
import { findButton, flush, useFakeDom, visible, visibleTexts } from '../../fake_dom.js';
import { test } from '../../suite.js';

const steps = [0, 1, 2].map((index) => ({ index, end: 10 * index, title: `Title ${index}`, html: `Text ${index}` }));
const LESSON = { title: 'Elections', steps, recap: 'Recap' };
const NOTES = { steps: steps.map(({ index }) => ({ html: `Note ${index}` })) };
const QUESTION = { id: 1, open: true, text: 'Who?', choices: ['a', 'b'], counts: [1, 2], right: 1, why: 'Because.' };
const CHALLENGE = { id: 1, title: 'Two leaders', solved: 2, revision: 1 };
const SOLUTIONS = {
  solutions: [
    { number: 7, moves: 3 },
    { number: 4, moves: 5 },
  ],
};
const SANDBOX = { lesson: null, session: { title: 'Sandbox' } };

/** Creates a remote at the second step of a lesson. Its requests stay pending until the test settles them. */
function setUp(classroom, more) {
  useFakeDom();
  const keys = {};
  Object.assign(document, { addEventListener: (name, listener) => (keys[name] = listener), querySelector: () => null });
  const clock = { ms: 0 };
  let model = { classroom: emptyClassroom() };
  const [actions, requests, rendered] = [[], [], []];
  const remote = createRemote({
    model: () => model,
    now: () => clock.ms,
    dispatch: (action) => actions.push(action),
    ask: (name, request) => new Promise((resolve, reject) => requests.push({ name, request, resolve, reject })),
    changed: () => remote.update(model),
    richText(into, markup) {
      rendered.push(markup);
      into.textContent = markup;
    },
  });
  function show(classroom, more) {
    const page = { room: 'abc', role: 'presenter', connection: 'open', origin: {} };
    const position = { session: { lesson: LESSON }, lesson: LESSON, step: 1 };
    model = { ...page, ...position, classroom: { ...emptyClassroom(), ...classroom }, ...more };
    remote.update(model);
  }
  show(classroom, more);
  const { root } = remote;
  const asked = (name) => requests.filter((each) => each.name === name);
  return {
    root,
    clock,
    actions,
    rendered,
    show,
    asked,
    main: root.children.find((each) => each.getAttribute('class')?.includes('remote-forward')),
    pressKey: (key, more) =>
      keys.keydown({ key, shiftKey: false, ctrlKey: false, metaKey: false, preventDefault() {}, ...more }),
    tapInForm: () => keys.click({ target: { closest: () => true } }),
    button: (name) => findButton(root, name),
    shows: (words) => visibleTexts(root).includes(words),
    async respond(name, response) {
      asked(name).at(-1).resolve(response);
      await flush();
    },
    async fail(name, code) {
      asked(name).at(-1).reject({ code });
      await flush();
    },
  };
}

test('the main button ignores presses for 400 ms after acting, however often it is pressed', () => {
  const { actions, clock, main, show } = setUp();
  const pressAt = (ms) => ((clock.ms = ms), main.click());
  pressAt(1000);
  show({ question: QUESTION });
  [1100, 1399].forEach(pressAt);
  assert.deepEqual(actions, [{ type: 'forward' }]);
  pressAt(1400);
  assert.deepEqual(actions.slice(1), [{ type: 'forward' }]);
});

test("a double tap in a tool's form does not press a button underneath", () => {
  const { actions, button, main, tapInForm } = setUp({}, { lesson: null });
  button('Ask').click();
  tapInForm();
  main.click();
  button('Ask').click(2);
  assert.deepEqual(actions, [{ type: 'composeQuestion' }]);
});

test('the Right arrow and Page Down press the main button, unless they are held or it is disabled', () => {
  for (const key of ['ArrowRight', 'PageDown']) {
    const { actions, pressKey, show } = setUp({ challenge: { ...CHALLENGE, solved: 0 } });
    pressKey(key);
    show({ question: QUESTION });
    pressKey(key, { repeat: true });
    assert.deepEqual(actions, []);
    pressKey(key);
    pressKey(key);
    assert.deepEqual(actions, [{ type: 'forward' }]);
  }
});

test('a double tap on a small button does not press the one that replaces it', () => {
  const { actions, button, show } = setUp({ question: { ...QUESTION, step: 1 } });
  button('Skip').click();
  show();
  button('Challenge').click(2);
  assert.deepEqual(actions, [{ type: 'skipQuestion' }]);
});

test('Report and End class are separate items of the menu', () => {
  const { actions, button } = setUp();
  for (const name of ['Report', 'End class…']) {
    button('More options').click();
    button(name).click();
  }
  assert.deepEqual(actions, [{ type: 'showReport' }, { type: 'endClass' }]);
});

test('"Let class act" allows every student command, and Stop allows none', () => {
  const { actions, button, show } = setUp();
  assert.equal(button('Stop'), undefined);
  button('More options').click();
  button('Let class act').click();
  show({ acts: actions[0].acts });
  button('More options').click();
  assert.equal(button('Let class act'), undefined);
  button('Stop').click();
  assert.deepEqual(actions, [
    { type: 'allowClass', acts: STUDENT_COMMANDS },
    { type: 'allowClass', acts: [] },
  ]);
});

for (const [more, heading] of [
  [{ role: 'viewer' }, /disconnected/],
  [{ connection: 'gone' }, /has ended/],
]) {
  test(`a remote with ${JSON.stringify(more)} is inactive and closes its menu`, () => {
    const { root, button, show } = setUp();
    assert.ok(!root.hasAttribute('data-inactive'));
    button('More options').click();
    show({}, more);
    assert.ok(root.hasAttribute('data-inactive'));
    assert.equal(button('Set a challenge'), undefined);
    assert.match(visible(root).find(({ tag }) => tag === 'h1').textContent, heading);
  });
}

test('notes are requested once, and only for a lesson on an open connection', () => {
  const { asked, show } = setUp({}, SANDBOX);
  show({}, { connection: 'reconnecting' });
  assert.equal(asked('notes').length, 0);
  show();
  show();
  assert.equal(asked('notes').length, 1);
});

for (const [code, count] of Object.entries({ offline: 2, timeout: 2, forbidden: 1 })) {
  test(`after the error "${code}", notes are ${count > 1 ? '' : 'not '}requested again`, async () => {
    const { asked, fail } = setUp();
    await fail('notes', code);
    assert.equal(asked('notes').length, count);
  });
}

test("a step's notes, text and successor appear only where they apply", async () => {
  const { root, main, respond, show, shows } = setUp();
  await respond('notes', NOTES);
  function parts(classroom, more) {
    show(classroom, more);
    return visibleTexts(root).filter((words) => /^(Note|Text) \d|^Recap/.test(words));
  }
  assert.deepEqual(parts(), ['Note 1', 'Text 1']);
  assert.match(main.textContent, /Title 2$/);
  assert.deepEqual(parts({ question: { ...QUESTION, step: 1 } }), ['Note 1']);
  assert.deepEqual(parts({ question: { ...QUESTION, step: 1 } }, { lesson: null }), []);
  assert.deepEqual(parts({}, { ended: true }), ['Recap']);
  assert.deepEqual(parts({ question: QUESTION }), []);
  assert.ok(!shows('Your notes'));
});

test('the remote says where to change the cluster, only at a step of a lesson', () => {
  const { show, shows } = setUp();
  assert.ok(shows(t('remote.experiment')));
  show({}, SANDBOX);
  assert.ok(!shows(t('remote.experiment')));
  show({ question: QUESTION });
  assert.ok(!shows(t('remote.experiment')));
});

test("an update keeps the teacher's place in the notes until the subject changes", () => {
  const { root, rendered, show } = setUp();
  const body = root.children[2];
  body.scrollTop = 50;
  show({ people: 1 });
  assert.deepEqual([body.scrollTop, rendered], [50, ['Text 1']]);
  show({}, { step: 2 });
  assert.equal(body.scrollTop, 0);
});

test('a lesson that has not started shows its first step, without a way back', () => {
  const { button, show, shows } = setUp({}, { step: -1 });
  assert.ok(shows('Title 0') && shows('Step 1 of 3'));
  show({}, { step: 0 });
  assert.ok(button('Back').hasAttribute('disabled'));
  show({}, { step: 0, ended: true });
  assert.ok(!button('Back').hasAttribute('disabled'));
});

test('a question has live counts, is explained after the reveal, and is gone once dismissed', () => {
  const { show, shows } = setUp({ question: QUESTION });
  const parts = () => ['Only you see this', 'The class sees this', 'Because.', '2'].filter(shows);
  assert.deepEqual(parts(), ['Only you see this', '2']);
  show({ question: { ...QUESTION, open: false } });
  assert.deepEqual(parts(), ['The class sees this', 'Because.', '2']);
  show({ question: { ...QUESTION, open: false }, dismissed: 1 });
  assert.deepEqual(parts(), []);
});

test('a question without a correct answer has results instead of a reveal', () => {
  const { button, show, shows } = setUp({ question: { ...QUESTION, right: undefined } });
  assert.ok(shows('Show results'));
  show({ question: { ...QUESTION, right: undefined, step: 1 } });
  assert.ok(shows('Reveal answer'));
  show({ question: { ...QUESTION, step: 1 } }, { lesson: null });
  assert.ok(button('Back').hasAttribute('disabled'), 'a branch has no steps');
});

test('students who have left still count among those who answered or solved', () => {
  const { show, shows } = setUp({ question: QUESTION, people: 1 });
  assert.ok(shows('3 of 3 answered'));
  show({ question: { ...QUESTION, round: 2 }, people: 3, unanswered: 2 });
  assert.ok(shows('Round 2: 3 of 5 answered'));
  show({ challenge: CHALLENGE, people: 1, studentsAway: 1, unanswered: 0 });
  assert.ok(shows('1 connected · 1 away'));
  assert.ok(shows('2 of 2 solved') && shows('Shortest first'));
});

test('a menu item closes the menu, and only a lesson has a step to replay', () => {
  const { actions, button, show, shows } = setUp({ code: '1234567' });
  button('More options').click();
  assert.ok(shows('Class code 123 4567'));
  button('Replay this step').click();
  assert.deepEqual([actions, button('Set a challenge')], [[{ type: 'replay' }], undefined]);
  show({}, SANDBOX);
  button('More options').click();
  assert.equal(button('Replay this step'), undefined);
});

test('solutions are requested one at a time, when there are new ones and a connection', async () => {
  const { asked, respond, show } = setUp({ challenge: { ...CHALLENGE, solved: 0 } });
  show({ challenge: CHALLENGE }, { connection: 'reconnecting' });
  assert.equal(asked('solutions').length, 0);
  show({ challenge: CHALLENGE });
  show({ challenge: { ...CHALLENGE, revision: 2 } });
  assert.equal(asked('solutions').length, 1);
  await respond('solutions', SOLUTIONS);
  await respond('solutions', SOLUTIONS);
  assert.equal(asked('solutions').length, 2);
  show({ challenge: CHALLENGE }, { connection: 'reconnecting' });
  assert.equal(asked('solutions').length, 2);
});

test('the list of solutions outlasts a failed request, but not its challenge', async () => {
  const { fail, respond, show, shows } = setUp({ challenge: CHALLENGE });
  await respond('solutions', SOLUTIONS);
  show({ challenge: { ...CHALLENGE, revision: 2 } });
  await fail('solutions', 'timeout');
  assert.ok(shows('3 moves'));
  show({ challenge: CHALLENGE, question: QUESTION });
  assert.ok(!shows('3 moves'));
  show({ challenge: { ...CHALLENGE, id: 2 } });
  assert.ok(!shows('3 moves'));
});

test("a solution's button starts its replay, and then stops it", async () => {
  const { actions, button, respond, show } = setUp({ challenge: CHALLENGE });
  await respond('solutions', SOLUTIONS);
  button('Replay on projector').click();
  show({ challenge: { ...CHALLENGE, replay: { number: 7 } } });
  button('Stop replay').click();
  button('Replay on projector').click();
  assert.deepEqual(
    actions.map(({ number }) => number),
    [7, null, 4],
  );
});

test("the author's solution is offered while nobody has solved the challenge", () => {
  const { actions, button } = setUp({ challenge: { ...CHALLENGE, solved: 0 } });
  button('Replay on projector').click();
  assert.deepEqual(actions, [{ type: 'showSolution', number: 0 }]);
});

test('the remote says which poll or lesson is waiting', () => {
  const progress = { questions: { 1: { state: 'aside' }, 2: { state: 'revealed' } } };
  const { show, shows } = setUp({ progress });
  const poll = t('remote.aside.poll', { step: 2 });
  assert.ok(shows(poll));
  for (const cover of ['joining', 'ended']) {
    show({ progress, [cover]: true });
    assert.ok(!shows(poll));
  }
  for (const lesson of [true, false]) {
    show({ detour: { lesson } }, SANDBOX);
    assert.equal(shows(t('remote.aside.lesson')), lesson);
  }
});

test('the remote says where to change a rule', () => {
  for (const editing of ['wins', null])
    assert.equal(setUp({}, { ...SANDBOX, editing }).shows(t('remote.rules')), editing !== null);
});

test('a slide shows its picture, and no hint about experiments', () => {
  const { root, show, shows } = setUp();
  const pictures = () => visible(root).flatMap((each) => each.getAttribute('src') ?? []);
  assert.ok(shows(t('remote.experiment')));
  const picture = 'data:image/png;base64,AA==';
  const lesson = { ...LESSON, steps: steps.with(1, { ...steps[1], slide: true, picture }) };
  show({}, { lesson });
  assert.deepEqual([pictures(), shows(t('remote.experiment'))], [[picture], false]);
  show({}, { lesson, step: 0 });
  assert.deepEqual(pictures(), []);
});
