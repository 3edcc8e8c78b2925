import assert from 'node:assert/strict';

import { createWhyActions } from '../../../../../static/js/controllers/why_actions.js';
import { t } from '../../../../../static/js/lib/i18n.js';
import { createModel, createUiState } from '../../../../../static/js/store/model.js';
import { createPlayer } from '../../../../../static/js/store/player.js';
import { createPhrases } from '../../../../../static/js/queries/words/phrases.js';
import { reasonsOf } from '../../../../../static/js/views/inspect/why/waiting.js';
import { createWhy } from '../../../../../static/js/views/inspect/why/why.js';
import { PHRASES } from '../../../english.js';
import { flush } from '../../../fake_dom.js';
import { all, openBareRoom, request, texts } from '../../../room_page.js';
import { test } from '../../../suite.js';

const explain = ({ say }) => ({ text: JSON.stringify(say), sources: [] });

/** Opens Why? about the cluster in a run that consists of `commands`, at the first event of the last one. */
async function openWhy(context, ...commands) {
  const { store, run, seekSeq } = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await run(...commands);
  await seekSeq(2); // This fetches every situation.
  const journal = store.journal();
  const player = createPlayer(journal, 1 / 20);
  const uiState = { ...createUiState(), connection: 'open' };
  const lessonPlayer = new Proxy({}, { get: () => () => null });
  const [responses, gestures] = [[], []];
  const ask = (_, message) => responses[responses.push(request({ ...message, brief: false })) - 1];
  const handlers = createWhyActions(
    { store, player, lessonPlayer, uiState, room: { ask }, changed() {} },
    async (fix) => void gestures.push(fix),
  );
  const root = document.body.appendChild(document.createElement('div'));
  const view = createWhy(root, (action) => handlers[action.type](action));
  context.mock.timers.enable({ apis: ['setTimeout'] });

  function draw(seq, fields) {
    player.seekSeq(seq);
    const model = { ...createModel(store, player, lessonPlayer, uiState, explain), playing: true, ...fields };
    view.update(model);
    return model;
  }

  /** Draws an event, lets a second pass, and draws it again with any response. */
  async function stay(seq, fields) {
    draw(seq, fields);
    context.mock.timers.tick(1000);
    await Promise.all(responses);
    await flush();
    return draw(seq, fields);
  }

  const start = journal.events.findLast(({ kind }) => kind === 'command').seq;
  player.seekSeq(start);
  handlers.why({ question: { kind: 'all', at: start } });
  await stay(start);
  return { root, draw, stay, start, last: journal.last(), responses, gestures, handlers };
}

const CRASHED = [{ advance: 1000 }, { crash: 'leader' }, { advance: 1000 }];

test.slow('an answer gets its words when the phrases arrive after the question', async (context) => {
  const { root, draw, start } = await openWhy(context, ...CRASHED);
  const answer = texts('.why-answer', root);
  draw(start, { explain: createPhrases({}) });
  assert.notDeepEqual(texts('.why-answer', root), answer);
  draw(start);
  assert.deepEqual(texts('.why-answer', root), answer);
});

test.slow('the headline changes with the situation, and the old details go with it', async (context) => {
  const { root, draw, stay, start, last } = await openWhy(context, ...CRASHED);
  const before = draw(start).situation;
  assert.ok(all('.why-not', root).length > 0);
  const { situation } = draw(last);
  assert.notEqual(situation, before);
  assert.deepEqual(texts('.why-answer', root), [JSON.stringify(situation.headline)]);
  assert.deepEqual(all('.why-not', root), []);
  await stay(last);
  assert.ok(all('.why-not', root).length > 0);
});

test.slow('the answer about a healthy cluster adds why its leader leads', async (context) => {
  const { root, stay, last } = await openWhy(context, { advance: 1000 });
  const { situation } = await stay(last);
  await stay(last);
  assert.match(texts('.why-reason', root)[0], new RegExp(`^${situation.leader} .* 2 of the 3 votes`));
});

test.slow('heartbeats cause no requests, and leave the fix in place', async (context) => {
  const { root, stay, start, last, responses, gestures } = await openWhy(context, ...CRASHED, { advance: 200 });
  const [fix] = all('.why-help', root);
  for (let seq = start; seq <= last; seq += 1) await stay(seq);
  assert.equal(responses.length, 1);
  assert.ok(root.contains(fix));
  fix.click();
  assert.equal(gestures.length, 1);
});

test('commands that only let time pass leave the details in place', async (context) => {
  const { root, draw, last } = await openWhy(context, ...CRASHED, { step: 1 }, { step: 1 });
  draw(last);
  const details = texts('.why-not', root);
  draw(last - 10);
  assert.ok(details.length > 0);
  assert.deepEqual(texts('.why-not', root), details);
});

test.slow('details that a routine event can outdate are shown only at the resting cursor', async (context) => {
  const { root, draw, stay, last, responses } = await openWhy(
    context,
    { advance: 1000 },
    { write: { key: 'x', value: 1 } },
    { step: 1 },
  );
  const fields = { explain: createPhrases(PHRASES.en), playing: false };
  const { waits } = await stay(last, fields);
  const sentences = waits.found.flatMap(({ say }) => reasonsOf(say)).map((say) => fields.explain({ say }));
  const { text } = sentences.find(({ momentary }) => momentary);
  assert.ok(root.textContent.includes(text));
  for (const [seq, playing] of [
    [last, true],
    [last - 1, false],
  ]) {
    draw(seq, { ...fields, playing });
    assert.ok(all('.why-not', root).length > 0);
    assert.ok(!root.textContent.includes(text));
  }
  await Promise.all(responses);
});

test('without a diagnosis, a waiting request is answered only with the nearest point', async (context) => {
  const write = { write: { key: 'x', value: 1 } };
  const { root, draw, start, last } = await openWhy(context, { advance: 1000 }, write, { advance: 100 });
  const { view, branch } = draw(start);
  const [client] = Object.values(view.clients);
  assert.equal(client.outcome, 'waiting');
  const waits = { branch, at: start, found: [], problem: t('recording.why'), nearest: last };
  draw(start, { question: { kind: 'client', id: client.id, at: start }, waits });
  const [, answer, note] = root.querySelector('.why').children;
  assert.deepEqual([answer.textContent, note.textContent.trim()], [waits.problem, t('why.nearest')]);
  assert.deepEqual(all('.why-link', root), []);
});

test('a question about an event that the branch lacks is not sent', async (context) => {
  const { handlers, last, responses } = await openWhy(context, ...CRASHED);
  handlers.why({ question: { kind: 'all', at: last + 1 } });
  assert.equal(responses.length, 1);
});

test.slow('a burst of changes causes one request', async (context) => {
  const { draw, start, last, responses } = await openWhy(context, ...CRASHED);
  for (let seq = start; seq <= last; seq += 1) {
    draw(seq);
    await Promise.all(responses);
    await flush();
  }
  assert.equal(responses.length, 2);
});

test('a student who follows a live class asks only if the teacher does not', async (context) => {
  const { stay, last, responses } = await openWhy(context, ...CRASHED);
  const student = { live: true, role: 'viewer', classroom: { following: true } };
  await stay(last, student);
  assert.equal(responses.length, 1);
  await stay(last, student);
  assert.equal(responses.length, 2);
});

test.slow('an answer about an event stays, and gives its time', async (context) => {
  const { root, stay, start, last, handlers } = await openWhy(context, ...CRASHED);
  handlers.why({ question: { kind: 'event', seq: start - 1 } });
  await stay(start);
  const answer = root.textContent;
  await stay(last);
  assert.equal(root.textContent, answer);
  assert.match(texts('.why-moment', root)[0], /1,000/);
});

for (const [name, subject, ...commands] of [
  ['a partition', 'cluster', { isolate: 'leader' }],
  ['a read', 'client', { isolate: 'leader' }, { read: { key: 'x' } }],
  ['a write', 'client', { isolate: 'leader' }, { write: { key: 'x', value: 1 } }],
  ['an election', undefined],
]) {
  test.slow(`Why? about the moment of ${name} diagnoses ${subject ? `the ${subject}` : 'nothing'}`, async (context) => {
    const { root, draw, stay, last, handlers } = await openWhy(context, { advance: 1000 }, ...commands);
    handlers.why({ question: { kind: 'event', seq: draw(last).moments.at(-1).about } });
    const { waits } = await stay(last);
    assert.equal(waits?.found[0].about[0], subject);
    assert.equal(all('.why-not', root).length > 0, Boolean(subject));
    assert.equal(all('.why-help', root).length, 0, 'a fix for that moment may be harmful later');
  });
}
