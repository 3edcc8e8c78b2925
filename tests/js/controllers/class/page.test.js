import assert from 'node:assert/strict';
import { replacementUrl } from '../../../../static/js/controllers/class/page.js';
import { useFakeDom } from '../../fake_dom.js';
import { test } from '../../suite.js';

useFakeDom();

test("a page gives way to the room's own when the lecture moves on or the class ends", () => {
  for (const [kind, state, expected] of [
    ['lesson', {}, null],
    ['lesson', { lesson: 'a' }, null],
    ['lesson', { lesson: 'b' }, '/room/r'],
    ['room', { lesson: 'b' }, '/room/r'],
    ['lesson', { ended: true }, '/room/r'],
    ['room', { lesson: 'a', ended: true }, null],
  ]) {
    assert.equal(replacementUrl({ kind, lesson: 'a' }, 'r', state, '?step=8&lessons=a,b'), expected);
  }
});

test('a page is replaced when a detour starts, changes or ends, and only then', () => {
  for (const [page, number, expected] of [
    [{ lesson: 'a' }, 1, '/room/r'],
    [{ lesson: '', detour: '1' }, 1, null],
    [{ lesson: '', detour: '1' }, 2, '/room/r'],
    [{ lesson: '', detour: '1' }, undefined, '/room/r'],
  ]) {
    for (const lesson of ['a', undefined])
      assert.equal(replacementUrl(page, 'r', { lesson, detour: number && { number } }, ''), expected);
  }
});

test('the new page keeps the screen and the language, but not the position', () => {
  const url = replacementUrl({ lesson: 'a' }, 'r', { lesson: 'b' }, '?event=9&screen=remote&lang=zh');
  assert.equal(url, '/room/r?screen=remote&lang=zh');
});

test('a page is replaced when its draft is opened with another text, but not on a detour', () => {
  const page = { kind: 'room', lesson: 'draft:a', revision: '1' };
  const urls = ['1', '2'].map((revision) => replacementUrl(page, 'r', { lesson: 'draft:a', revision }, ''));
  assert.deepEqual(urls, [null, '/room/r']);
  const onDetour = { lesson: 'draft:a', revision: '1', detour: { number: 1 } };
  assert.equal(replacementUrl({ kind: 'room', lesson: '', detour: '1' }, 'r', onDetour, ''), null);
});
