import assert from 'node:assert/strict';

import { t } from '../../../../static/js/lib/i18n.js';
import { latestMoment, momentText } from '../../../../static/js/queries/run/moments.js';
import { parseTopic } from '../../../../static/js/queries/run/why_topic.js';
import { createPhrases } from '../../../../static/js/queries/words/phrases.js';
import { createCaption, openingText } from '../../../../static/js/views/story/caption.js';
import { stepText } from '../../../../static/js/views/story/last_step.js';
import { PHRASES } from '../../english.js';
import { openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';

const SECOND = { advance: 1000 };
const LIVE = { playing: true, live: true };
const STEPPED = { steppedFrom: 0 };
const explain = createPhrases(PHRASES.en);
const textOf = (say) => momentText({ explain }, say);

/** Opens a sandbox with a leader. `show` draws the caption, with other values for some fields of the model. */
async function openCaption(protocol = 'raft') {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1, protocol } });
  await room.run(SECOND);
  const root = document.createElement('div');
  const asked = [];
  const caption = createCaption(root, ({ about }) => asked.push(parseTopic(about)));
  let previous = null;

  function show(fields = {}) {
    const model = { ...room.model(), explain, ...fields };
    caption.update(model, previous);
    previous = model;
    const [now, last] = ['now', 'last'].map((name) => root.querySelector(`.caption-${name}`).title);
    return { now, last, topic: parseTopic(root.querySelector('.caption-event').dataset.ask)[0] };
  }
  const follower = room.model().nodes.find((id) => id !== room.model().situation.leader);
  return { room, root, show, follower, asked };
}

for (const protocol of ['raft', 'multi-paxos', 'zab']) {
  test.slow(`${protocol}: Now stays while an isolated node keeps failing to be elected`, async () => {
    const { room, root, show, follower } = await openCaption(protocol);
    await room.run({ isolate: follower }, SECOND);
    const now = explain(room.model().situation).text;
    for (let round = 0; round < 5; round += 1) {
      await room.run({ advance: 130 });
      const shown = show(LIVE);
      assert.deepEqual([shown.now, shown.topic], [now, 'all']);
      assert.ok([now, shown.last].every((each) => root.querySelector('.caption-text').textContent.includes(each)));
    }
  });
}

test('Now is blank while it would repeat the election, and returns with a write or a fault', async () => {
  for (const action of [({ follower }) => ({ crash: follower }), () => ({ write: { key: 'x', value: 1 } })]) {
    const caption = await openCaption();
    const isShown = () => !caption.root.querySelector('.caption-now').closest('[hidden]');
    assert.deepEqual([caption.show().now, isShown()], ['', false]);
    await caption.room.run(action(caption), SECOND);
    assert.deepEqual([caption.show().now, isShown()], [explain(caption.room.model().situation).text, true]);
  }
});

test('Last is the latest moment, unless the user has taken a step', async () => {
  const { room, show, follower } = await openCaption();
  await room.run({ crash: follower }, SECOND);
  assert.equal(show(STEPPED).last, stepText({ ...room.model(), explain }).text);
  for (const fields of [LIVE, {}]) assert.equal(show(fields).last, textOf(latestMoment(room.model()).say));
});

test.slow('a step that has a moment includes it', async () => {
  const { room, show } = await openCaption();
  for (const { seq, say } of room.model().moments) {
    await room.seekSeq(seq);
    assert.ok(show(STEPPED).last.includes(textOf(say)));
  }
});

test('a click on Last asks about its moment or step, and a click on Now about the situation', async () => {
  const { room, root, show, follower, asked } = await openCaption();
  await room.run({ crash: follower }, SECOND);
  const click = (name) => root.querySelector(`.caption-${name} button`).click();
  show(LIVE);
  click('last');
  click('now');
  show(STEPPED);
  click('last');
  const step = stepText({ ...room.model(), explain });
  assert.deepEqual(asked, [['event', latestMoment(room.model()).about], ['all'], ['event', step.seq]]);
});

test.slow('a lost entry stays beside later moments and steps until the next action', async () => {
  const { room, root, show, follower, asked } = await openCaption();
  const write = (key, to) => ({ write: { key, value: 1, client: key, ...(to && { to }) } });
  const { leader } = room.model().situation;
  await room.run({ isolate: leader }, write('y', leader), SECOND, { heal: true }, SECOND, write('z'), SECOND);
  const lost = room.model().moments.find(({ loss }) => loss);
  assert.equal(show(LIVE).last, `${textOf(lost.loss)} ${textOf(latestMoment(room.model()).say)}`);
  assert.ok(show(STEPPED).last.startsWith(textOf(lost.loss)));
  root.querySelector('.caption-last strong').click();
  assert.deepEqual(asked, [['event', lost.about]]);
  await room.seekSeq(lost.seq);
  assert.equal(show().last, textOf(lost.say));
  await room.run({ crash: follower });
  assert.ok(!show(LIVE).last.includes(textOf(lost.loss)));
});

test('a step stays while the cursor moves to the next one, until a moment', async () => {
  const { room, show, follower } = await openCaption();
  const { last } = show(STEPPED);
  await room.run({ step: 1 });
  assert.equal(show({ ...STEPPED, playing: true }).last, last);
  await room.run({ crash: follower });
  assert.notEqual(show({ ...STEPPED, playing: true }).last, last);
});

test('heartbeats do not touch the caption', async () => {
  const { room, root, show } = await openCaption();
  show(LIVE);
  const observer = new window.MutationObserver(() => {});
  observer.observe(root, { subtree: true, childList: true, attributes: true, characterData: true });
  await room.run(SECOND);
  show(LIVE);
  assert.deepEqual(observer.takeRecords(), []);
});

test('a challenge and a program have only Last, and Why? asks about its event', async () => {
  const { room, root, show } = await openCaption();
  for (const kind of [{ program: {} }, { challenge: {} }]) {
    const { now, last, topic } = show({ session: { ...room.store.session(), ...kind }, situation: null });
    assert.deepEqual([now, topic, root.hasAttribute('data-now')], ['', 'event', false]);
    assert.equal(root.querySelector('.caption-text').textContent.trim(), last);
  }
});

test('a hint takes the place of Last until something happens', async () => {
  const { room, show } = await openCaption();
  await room.seekSeq(room.model().origin.seq + 1);
  assert.equal(
    show({
      ...LIVE,
      situation: { say: ['crashed', {}], headline: ['crashed', {}], stale: [], leader: 'node1', outlook: 'commits' },
    }).last,
    t('caption.free'),
  );
});

test('a step is told once the cursor has moved, and not live, in a challenge, on another branch or before it', async () => {
  const { room, show } = await openCaption();
  const { seq, session } = room.model();
  const moment = show().last;
  for (const fields of [
    { live: true },
    { session: { ...session, challenge: {} } },
    { playing: true, branch: 'other' },
    { playing: true, seq: seq - 1 },
  ]) {
    assert.notEqual(show(STEPPED).last, moment);
    assert.equal(show({ ...STEPPED, ...fields }).last, moment, Object.keys(fields).join());
  }
  assert.equal(show({ steppedFrom: seq }).last, moment);
  assert.equal(show({ ...STEPPED, origin: { ...room.model().origin, seq } }).last, t('caption.free'));
});

test('a line that is cut off keeps its order, and the menu has all of it', async () => {
  const { room, root, show } = await openCaption();
  const { seq } = room.model();
  const line = root.querySelector('.caption-last button > span');
  Object.defineProperty(line, 'scrollHeight', { get: () => (line.textContent.includes('long') ? 100 : 0) });
  const tell = (word) => {
    const moments = [{ seq, about: seq, say: [`${word} news`] }];
    show({ moments, explain: ({ say }) => ({ text: say[0] }) });
    return [line.lastChild.textContent, root.hasAttribute('data-cut')];
  };
  assert.deepEqual(tell('short'), ['short news', false]);
  assert.deepEqual(tell('long'), ['long news', true]);
  const menu = [...document.querySelectorAll('#caption-more-menu')].at(-1);
  menu.dispatchEvent(Object.assign(new window.Event('beforetoggle'), { newState: 'open' }));
  assert.ok(menu.querySelector('[data-line=last]').textContent.includes('long news'));
});

test('a projector shows the headline of a long moment, and its arrow offers the rest', async () => {
  const { room, root, show } = await openCaption();
  const { seq, classroom } = room.model();
  const moments = [{ seq, about: seq, say: ['the whole text'], headline: ['the headline'] }];
  const tell = (projecting) => {
    show({ moments, classroom: { ...classroom, projecting }, explain: ({ say }) => ({ text: say[0] }) });
    return [root.querySelector('.caption-last button > span').lastChild.textContent, root.hasAttribute('data-cut')];
  };
  assert.deepEqual(tell(false), ['the whole text', false]);
  assert.deepEqual(tell(true), ['the headline', true]);
  const menu = [...document.querySelectorAll('#caption-more-menu')].at(-1);
  menu.dispatchEvent(Object.assign(new window.Event('beforetoggle'), { newState: 'open' }));
  assert.ok(menu.querySelector('[data-line=last]').textContent.includes('the whole text'));
});

test.slow('on a projector, Now speaks only of a second leader, or when nothing can commit', async () => {
  const { room, root, show, follower } = await openCaption();
  const projected = () => {
    show({ moments: [], classroom: { ...room.model().classroom, projecting: true } });
    return root.querySelector('.caption-now button > span').lastChild.textContent;
  };
  await room.run({ crash: follower }, SECOND);
  assert.equal(projected(), '');
  const { leader } = room.model().situation;
  await room.run({ restart: follower }, { isolate: leader }, SECOND);
  assert.ok([leader, room.model().situation.leader].every((each) => projected().includes(each)));
  await room.run({ crash: room.model().situation.leader }, SECOND);
  assert.equal(projected(), textOf(room.model().situation.headline));
});

for (const protocol of ['raft', 'multi-paxos', 'zab']) {
  test.slow(`${protocol}: a projector has no label for Last, and Now does not repeat its headline`, async () => {
    const { room, root, show } = await openCaption(protocol);
    const nowOn = (projecting) => show({ classroom: { ...room.model().classroom, projecting } }).now;
    const { nodes, situation } = room.model();
    await room.run(...nodes.filter((id) => id !== situation.leader).map((crash) => ({ crash })));
    assert.ok(nowOn(false) && root.querySelector('.caption-last .caption-label').textContent);
    assert.equal(nowOn(true), '');
    assert.equal(root.querySelector('.caption-last .caption-label').textContent, '');
  });
}

test.slow('a projector names a second leader once', async () => {
  const { room, show } = await openCaption();
  await room.run({ isolate: room.model().situation.leader }, SECOND);
  const { classroom, situation } = room.model();
  const [stale] = situation.stale;
  for (const commands of [[], [{ write: { key: 'y', value: 2, to: stale } }], [{ heal: true }]]) {
    await room.run(...commands);
    const shown = show({ classroom: { ...classroom, projecting: true } });
    assert.deepEqual(room.model().situation.stale, [stale]);
    assert.ok(shown.last.includes(stale));
    assert.equal(shown.now, '');
  }
});

test('the menu has the legend and all of a long Last, which starts with its loss', async () => {
  const { room, show } = await openCaption();
  const { seq } = room.model();
  const [loss, sentence] = ['a', 'b'].map((letter) => letter.repeat(100));
  const moments = [
    { seq: seq - 1, loss: [loss] },
    { seq, about: seq, say: [sentence] },
  ];
  show({ moments, explain: ({ say }) => ({ text: say[0] }) });
  const menu = [...document.querySelectorAll('#caption-more-menu')].at(-1);
  menu.dispatchEvent(Object.assign(new window.Event('beforetoggle'), { newState: 'open' }));
  assert.ok(menu.querySelector('[data-line=last]').textContent.includes(`${loss} ${sentence}`));
  assert.ok(menu.querySelector('.legend').textContent);
});

test.slow('the only Why? is beside Last, and asks about its moment', async () => {
  const { room, root, show, asked } = await openCaption();
  const labels = () => [...root.querySelectorAll('.caption-why:not([hidden])')];
  show();
  for (const label of labels()) label.click();
  assert.deepEqual(asked, [['event', latestMoment(room.model()).about]]);
  show({ situation: null });
  assert.equal(labels().length, 1);
  room.seek(0);
  show();
  assert.equal(labels().length, 0, 'nothing has happened yet');
});

test.slow("a lesson's task takes the place of the opening hint", async () => {
  const room = await openBareRoom({ lesson: 'timers' });
  const { lesson, origin } = room.model();
  const experiment = { ...room.model(), lesson: null, origin: { ...origin, step: lesson.steps.at(-1) } };
  const responsive = { ...experiment, screen: { ...experiment.screen, responds: true } };
  assert.equal(openingText(responsive), '');
  assert.notEqual(openingText({ ...responsive, origin: { ...origin, step: lesson.steps[1] } }), '');
});
