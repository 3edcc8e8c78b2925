import assert from 'node:assert/strict';
import { setUpDownload } from '../../../../static/js/features/classroom/lecture_file_controls.js';
import { createMyLessons } from '../../../../static/js/features/publish/my_lessons.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { addMyLesson } from '../../../../static/js/saved/my_lessons.js';
import { useHappyDom } from '../../happy_dom.js';
import { createStorage } from '../../saved/own_lessons.js';
import { test } from '../../suite.js';

/** Empties the browser, and stores one lesson. Returns its id. */
function startOver() {
  useHappyDom();
  Object.assign(globalThis, { localStorage: createStorage() });
  return addMyLesson('title: Friday');
}

/** Opens a button's menu, and returns the item with a label. */
function menuItem(button, label) {
  button.click();
  const menu = document.getElementById(button.getAttribute('popovertarget'));
  menu.dispatchEvent(Object.assign(new window.Event('beforetoggle'), { newState: 'open' }));
  return [...menu.querySelectorAll('.dropdown-item')].find((item) => item.firstChild.textContent === label);
}

test('a lesson’s Download says which format it saves', async () => {
  const id = await startOver();
  document.body.append(createMyLessons(() => [{ label: 'Open', run() {} }]).root);
  assert.match(menuItem(document.getElementById(`lesson-${id}`), t('edit.download')).textContent, /YAML/);
});

test('a failed download names the lesson by its title', async (context) => {
  const id = await startOver();
  const refusal = { ok: false, error: { code: 'lesson', message: 'No' } };
  context.mock.method(globalThis, 'fetch', async (url) =>
    Response.json(url.startsWith('/api/lecture/engine') ? { ok: true, ready: false } : refusal),
  );
  for (const [lesson, title] of [
    [`draft:${id}`, 'Friday'],
    ['election', 'Leader election'],
  ]) {
    document.body.innerHTML = `<button id="download"></button><p id="download-status"></p><p id="download-progress"></p>
      <select><option value="election" data-title="Leader election"></option></select>`;
    const { promise, resolve } = Promise.withResolvers();
    setUpDownload(
      () => ({ title: 'Week', lessons: [lesson] }),
      (_, message) => message && resolve(message),
    );
    menuItem(document.getElementById('download'), t('teach.file.students')).click();
    assert.equal(await promise, t('offline.failed', { title, error: 'No' }));
  }
});
