import assert from 'node:assert/strict';
import { createLessonLink } from '../../../static/js/net/lesson_link.js';
import { RequestError } from '../../../static/js/net/protocol.js';
import { test } from '../suite.js';

const RUN = {
  session: { lesson: { id: 'election' } },
  events: [{ seq: 1 }, { seq: 2 }, { seq: 3 }],
  room: {
    open: { ok: true, branch: 'main', role: 'presenter' },
    saved: { format: 'raftviz-session' },
    variants: { 'protocol:zab': { ok: true, upto: 3 } },
    notes: { en: [{ html: 'Pause here.' }] },
  },
};
const CRASH = { command: { crash: 'node1' } };

/** Returns a lesson's link, and its engine, which logs the requests and fails while `failure` is set. */
function linkWithEngine(hasSavedRun = false) {
  const engine = {
    asked: [],
    failure: null,
    async request(name, { protocol: _, ...message }) {
      engine.asked.push([name, message]);
      if (engine.failure) throw new RequestError({ code: engine.failure, message: '' });
      return { ok: true, room: 'real' };
    },
  };
  return {
    engine,
    link: createLessonLink(
      engine,
      RUN,
      () => hasSavedRun,
      () => new Promise(() => {}),
    ),
  };
}

test('reading, comparing, presenting and saving a lesson leave the engine off', async () => {
  const { engine, link } = linkWithEngine();
  const opened = await link.request('open', { lesson: 'election' });
  assert.deepEqual([opened.role, opened.session, opened.events], ['presenter', RUN.session, RUN.events]);
  assert.equal((await link.request('variant', { branch: 'main', rules: 'protocol:zab' })).upto, 3);
  assert.deepEqual((await link.request('notes', { language: 'en' })).steps, RUN.room.notes.en);
  assert.deepEqual((await link.request('notes', { language: 'zh' })).steps, []);
  const { session } = await link.request('save', { moment: { branch: 'main', seq: 2 } });
  assert.deepEqual(session, { format: 'raftviz-session', moment: { branch: 'main', event: 2 } });
  await assert.rejects(link.request('branch', { id: 'b7' }), { code: 'gone' });
  assert.deepEqual(engine.asked, []);
});

test('a reload keeps the room id, and a new visit gets another', async () => {
  const open = (message) => linkWithEngine().link.request('open', message);
  const { room } = await open({ lesson: 'election' });
  assert.equal((await open({ room })).room, room);
  assert.notEqual((await open({ lesson: 'election' })).room, room);
});

test('the first requests that need a room open one, and then run in order', async () => {
  const { engine, link } = linkWithEngine();
  await link.request('open', { lesson: 'election' });
  const variant = { branch: 'main', rules: 'paper' };
  await Promise.all([link.goLive(), link.request('do', CRASH), link.request('variant', variant)]);
  await link.request('save', {});
  assert.deepEqual(engine.asked, [
    ['open', { lesson: 'election' }],
    ['do', CRASH],
    ['variant', variant],
    ['save', {}],
  ]);
});

test('after a failed start, the lesson works and the next request tries again', async () => {
  const { engine, link } = linkWithEngine();
  await link.request('open', { lesson: 'election' });
  engine.failure = 'canceled';
  await assert.rejects(link.request('do', CRASH), { code: 'canceled' });
  assert.ok((await link.request('save', {})).session);
  engine.failure = null;
  await link.request('do', CRASH);
  assert.deepEqual(
    engine.asked.map(([name]) => name),
    ['open', 'open', 'do'],
  );
});

test('saved experiments go to the engine, and the lesson opens without them if it fails', async () => {
  const { engine, link } = linkWithEngine(true);
  await assert.rejects(link.request('open', { room: 'old' }), { code: 'gone' });
  engine.failure = 'canceled';
  assert.equal((await link.request('open', { session: {} })).events, RUN.events);
  const resumed = linkWithEngine(true).link;
  assert.equal((await resumed.request('open', { session: {} })).room, 'real');
});

test('a room that is lost with its worker is not replaced by the recording', async () => {
  const { engine, link } = linkWithEngine();
  const { room } = await link.request('open', { lesson: 'election' });
  await link.request('do', CRASH);
  engine.failure = 'gone';
  await assert.rejects(link.request('open', { room }), { code: 'gone' });
});

test('the engine opens the edition that was recorded', async () => {
  const { engine } = linkWithEngine();
  const session = { lesson: { id: 'election', edition: 'election-1' } };
  await createLessonLink(engine, { ...RUN, session }, () => false).goLive();
  assert.deepEqual(engine.asked, [['open', { lesson: 'election-1' }]]);
});
