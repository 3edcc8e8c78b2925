/** Tests for links whose fragment is a lesson's YAML. */

import assert from 'node:assert/strict';
import { parse } from 'yaml';
import { hasLesson, readLesson, readLessonToRun } from '../../../../static/js/features/publish/lesson_link.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { MAX_DRAFT_BYTES } from '../../../../static/js/saved/draft.js';
import { test } from '../../suite.js';

const typed = (source) => `#yaml=${encodeURIComponent(source)}`;

test('a plus sign and an ampersand stay, and the lesson gets no list of older fixes', async () => {
  const fragment = '#yaml=title:%202f+1&s=3%0Asteps:%20[]';
  assert.ok(hasLesson(fragment));
  const source = await readLessonToRun(fragment);
  assert.equal(parse(source).title, '2f+1&s=3');
  assert.ok(!source.includes('raftviz-fixes'));
});

test('only the missing id, title and summary are added, and no line moves', async () => {
  const steps = [{ title: "S1's id: {x}", elect: 'S1' }];
  for (const source of [
    `summary: Mine\nsteps:\n  - title: "S1's id: {x}"\n    elect: S1`,
    `# A comment\r\n---\r\n  summary: Mine\r\n  steps: [{title: "S1's id: {x}", elect: S1}]\r\n`,
    `{steps: [{title: "S1's id: {x}", elect: S1}], summary: Mine}`,
    `\n${JSON.stringify({ steps, summary: 'Mine' }, null, 2)}`,
  ]) {
    const read = await readLesson(typed(source));
    assert.deepEqual(parse(read), { id: 'linked-lesson', title: t('published.typed.title'), summary: 'Mine', steps });
    const lineOfSteps = (text) => text.split('\n').findIndex((line) => line.includes('steps'));
    assert.equal(lineOfSteps(read), lineOfSteps(source));
  }
});

test('keys are added inside a code fence and before a YAML end marker', async () => {
  for (const ending of ['\n```', '\n```\n\n', '\n...\n```\n']) {
    const read = await readLesson(typed(`\`\`\`yaml\nTitle: Mine\nsummary: Mine\nsteps: []${ending}`));
    assert.equal(read, `\`\`\`yaml\nTitle: Mine\nsummary: Mine\nsteps: []\nid: linked-lesson${ending}`);
  }
  assert.equal(parse(await readLesson(typed('steps: []\n...\n'))).id, 'linked-lesson');
});

test('the added keys do not close a quote that the author left open', async () => {
  for (const quote of ['"', "'"]) {
    const read = await readLesson(typed(`steps:\n  - say: ${quote}Hello`));
    assert.equal(read.split(quote).length - 1, 1);
  }
});

test('a complete lesson, or a text without keys, reaches the server as typed', async () => {
  const complete = 'ID: a\nTitle: A\nsummary:\u3000A\nsteps: []';
  for (const source of [complete, `%YAML 1.1\n---\n${complete}\n...`, '- elect: node1\n- write: C1', 'hello']) {
    assert.equal(await readLesson(typed(source)), source);
  }
});

test('an empty, badly encoded or oversized link is rejected with its reason', async () => {
  const cases = [
    ['#yaml=%20', t('published.empty')],
    ['#yaml=title:%20100%', t('published.typed.encoding')],
    [typed('é'.repeat(MAX_DRAFT_BYTES / 2 + 1)), t('published.large', { most: MAX_DRAFT_BYTES / 1000 })],
  ];
  for (const [fragment, message] of cases) await assert.rejects(readLesson(fragment), { message });
});
