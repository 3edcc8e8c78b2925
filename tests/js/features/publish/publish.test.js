/** Tests for published lessons: the link format, its errors, and the embed code. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import { MAX_DRAFT_BYTES } from '../../../../static/js/saved/draft.js';
import { createProgress, readProgress } from '../../../../static/js/saved/lesson_progress.js';
import {
  asPublished,
  hasLesson,
  lessonFragment,
  readLesson,
} from '../../../../static/js/features/publish/lesson_link.js';
import { embedCode, publishedLink } from '../../../../static/js/features/publish/publication.js';
import { test } from '../../suite.js';

const sample = (name) => readFileSync(new URL(`../../../fixtures/links/${name}`, import.meta.url), 'utf8');
const SOURCE = sample('lesson-v1.yaml');
const LINK = sample('lesson-v1.txt').trim();

/** Builds a version 1 fragment from any bytes, without the page's encoder. */
function fragmentOf(bytes) {
  const data = deflateSync(bytes).toString('base64url');
  return `#lesson=1.${data.length}.${data}`;
}

test('a stored version 1 link opens', async () => {
  assert.equal(await readLesson(LINK), SOURCE);
});

test('a new link has the documented format and restores its lesson', async () => {
  const fragment = await lessonFragment(SOURCE);
  assert.match(fragment, /^#lesson=1\.\d+\.[\w-]+$/);
  assert.equal(await readLesson(fragment), SOURCE);
  assert.deepEqual([fragment, '#s=abc', ''].map(hasLesson), [true, false, false]);
});

test('punctuation or a run after the lesson is ignored', async () => {
  for (const end of ['.', ').', '&s=abc']) assert.equal(await readLesson(LINK + end), SOURCE);
});

test('a link that is cut anywhere is reported as incomplete', async () => {
  for (let length = '#lesson=1'.length; length < LINK.length; length += 1) {
    await assert.rejects(readLesson(LINK.slice(0, length)), /incomplete/);
  }
});

test('each kind of bad link has its own message', async () => {
  const changed = LINK.slice(0, 100) + (LINK[100] === 'A' ? 'B' : 'A') + LINK.slice(101);
  for (const [fragment, message] of [
    ['', /does not contain a lesson/],
    ['#lesson=', /does not contain a lesson/],
    [changed, /corrupted/],
    ['#lesson=1.4.a*b!', /corrupted/],
    ['#lesson=1.x.abcd', /corrupted/],
    [LINK.replace('=1.', '=0.'), /corrupted/],
    [fragmentOf(Buffer.from([0xff, 0xfe])), /corrupted/],
    ['#lesson=2.anything', /newer version/],
    ['#lesson=1.900000.abcd', /exceeds the limit of 60 KB/],
  ]) {
    await assert.rejects(readLesson(fragment), message, fragment);
  }
});

test('inflation stops at the limit for drafts', async () => {
  assert.equal((await readLesson(fragmentOf(Buffer.alloc(MAX_DRAFT_BYTES, 'a')))).length, MAX_DRAFT_BYTES);
  await assert.rejects(readLesson(fragmentOf(Buffer.alloc(MAX_DRAFT_BYTES + 1, 'a'))), /exceeds the limit/);
  // Reading all of this data would find the damage at its end.
  const bomb = `${fragmentOf(Buffer.alloc(20_000_000, 'a')).slice(0, -4)}AAAA`;
  await assert.rejects(readLesson(bomb), /exceeds the limit/);
});

test('a link puts its parameters before the fragment', () => {
  assert.equal(publishedLink('https://a.example/raft', '#f'), 'https://a.example/raft/published#f');
  assert.equal(publishedLink('', '#f', { step: 2, event: 0, compare: null }), '/published?step=2&event=0#f');
});

test('a title cannot add markup to the embed code', () => {
  const code = embedCode('https://a.example', { title: `"><img src=x onerror='a&b'>`, fragment: LINK });
  assert.match(code, /^<iframe( [a-z]+="[^"<>']*")+><\/iframe>$/);
  assert.ok(code.includes('title="&#34;&#62;&#60;img src=x onerror=&#39;a&#38;b&#39;&#62;"'));
  assert.ok(code.includes(`src="https://a.example/embed?published=1${LINK}"`));
});

test('a published lesson does not overwrite the progress in a built-in one with the same id', () => {
  const items = new Map();
  const storage = () => ({ getItem: (key) => items.get(key) ?? null, setItem: (key, value) => items.set(key, value) });
  const model = { lesson: { id: 'election', steps: [{ index: 0 }] }, step: 0, ended: true, answers: {} };
  createProgress(() => 1, storage).update({ ...model, session: { draft: true } });
  assert.deepEqual(readProgress(storage), {});
  createProgress(() => 1, storage).update({ ...model, session: {} });
  assert.equal(readProgress(storage).election.done, true);
});

test('only a link that lists no fixes is marked, if the mark fits', () => {
  assert.equal(asPublished(SOURCE), `${SOURCE}# raftviz-fixes: unknown\n`);
  for (const source of [`${SOURCE}# raftviz-fixes: option-switch\n`, 'a'.repeat(MAX_DRAFT_BYTES)]) {
    assert.equal(asPublished(source), source);
  }
});
