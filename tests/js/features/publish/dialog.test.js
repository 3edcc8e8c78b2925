import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { showPublishDialog } from '../../../../static/js/features/publish/dialog.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { MAX_LINK_LENGTH } from '../../../../static/js/features/share/links.js';
import { useHappyDom } from '../../happy_dom.js';
import { button } from '../../room_page.js';
import { test } from '../../suite.js';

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
