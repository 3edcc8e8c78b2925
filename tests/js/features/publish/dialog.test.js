import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { showPublishDialog } from '../../../../static/js/features/publish/dialog.js';
import { readLesson } from '../../../../static/js/features/publish/lesson_link.js';
import { createDraftSharing } from '../../../../static/js/features/publish/linked_lesson.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { MAX_LINK_LENGTH } from '../../../../static/js/features/share/links.js';
import { useHappyDom } from '../../happy_dom.js';
import { all, button, texts } from '../../room_page.js';
import { test } from '../../suite.js';
import { until } from '../../until.js';

/** Text that is too long for a link, even when compressed. */
const NOISE = hash('shake256', '', { outputLength: MAX_LINK_LENGTH, outputEncoding: 'base64' });

for (const [cause, draft, caution] of [
  ['a picture', `slide: data:image/png;base64,${NOISE}`, 'publish.picture'],
  ['text', `say: ${NOISE}`, 'publish.long'],
]) {
  test(`the caution about a long link fits ${cause}`, async (context) => {
    useHappyDom();
    context.mock.method(globalThis, 'fetch', async () =>
      Response.json({ ok: true, id: 'a', title: 'A', source: draft }),
    );
    showPublishDialog(draft);
    await button(t('share.copy'));
    const link = [...document.querySelectorAll('input')].find(({ value }) => value.includes('/published#')).value;
    assert.ok(document.body.textContent.includes(t(caution, { length: link.length.toLocaleString('en') })));
  });
}

/** Opens the dialog twice, as a double-click does. The published source is the path of the request. */
async function publish(context, draft, response = {}) {
  useHappyDom();
  context.mock.method(globalThis, 'fetch', async (url) =>
    Response.json({ ok: true, id: 'a', title: 'A', source: url, ...response }),
  );
  showPublishDialog(draft);
  showPublishDialog(draft);
  await button(t('share.copy'));
}

const valueOf = (label) => all(`input[aria-label="${t(label)}"]`)[0].value;
const linkedSource = () => readLesson(new URL(valueOf('publish.link')).hash);

test("one dialog has a link and embed code with the server's copy of a lesson, and warns of its answers", async (context) => {
  await publish(context, 'notes: Secret');
  assert.equal(all('dialog').length, 1);
  assert.match(await linkedSource(), /^\/api\/publish/);
  assert.ok(valueOf('publish.embed').includes(`/embed?published=1${new URL(valueOf('publish.link')).hash}"`));
  assert.deepEqual(texts('[role=note]'), [t('publish.warning')]);
  assert.match(texts('dialog')[0], /HTTPS/);
});

test('a challenge has only a link, which has the solution only on request', async (context) => {
  await publish(context, 'challenge:', { challenge: true, optional: ['solution'] });
  assert.deepEqual([texts('h3'), texts('[role=alert]')], [[t('publish.link')], []]);
  assert.ok(texts('dialog p').includes(t('publish.challenge')));
  assert.doesNotMatch(await linkedSource(), /solution/);
  const link = valueOf('publish.link');
  all('[type=checkbox]')[0].click();
  assert.deepEqual(texts('[role=note]'), [t('publish.warning.solution')]);
  await until(() => valueOf('publish.link') !== link);
  assert.match(await linkedSource(), /include=solution/);
});

test('a published lesson opens as a copy in the editor', async () => {
  useHappyDom();
  const { pathname, hash: fragment } = new URL(await createDraftSharing('title: A').editorLink(), location.href);
  assert.deepEqual([pathname, await readLesson(fragment)], ['/edit', 'title: A']);
});
