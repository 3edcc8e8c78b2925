import assert from 'node:assert/strict';
import { createLectureFile } from '../../../../static/js/features/share/lecture_download.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

/**
 * Downloads a lesson from a server that reports the engine's `statuses` in turn.
 * The parts of the file say whether their requests announced the engine.
 */
async function downloadFrom(context, statuses, engine = new Response('engine')) {
  useHappyDom();
  context.mock.method(globalThis, 'setTimeout', (resume) => resume());
  context.mock.method(globalThis, 'fetch', async (url) => {
    const { pathname, searchParams } = new URL(url, 'http://test');
    if (pathname.endsWith('/engine.txt')) return engine;
    const kind = searchParams.has('engine') ? 'live' : 'recorded';
    const part = { markup: `${kind} item,`, start: `${kind} start,`, middle: '', end: 'end,' };
    return Response.json({ ok: true, ...(pathname.endsWith('/engine') ? statuses.shift() : part) });
  });
  const steps = [];
  const lecture = { title: 'A', lessons: [{ id: 'election' }], onEngine: (step) => steps.push(step) };
  const { file, warning } = await createLectureFile(lecture);
  return { text: await file.text(), warning, steps };
}

test('a download waits for the build, and ends the file with the engine', async (context) => {
  const { text, warning, steps } = await downloadFrom(context, [{ step: 'compile' }, { ready: true }]);
  assert.deepEqual([text, warning], ['live start,live item,end,engine', '']);
  assert.deepEqual(steps, [t('offline.engine.step.compile'), t('offline.engine.step.fetch')]);
});

test('a failed build leaves a recording, with the reason', async (context) => {
  const { text, warning } = await downloadFrom(context, [{ ready: false, problem: { said: { en: 'No Node.' } } }]);
  assert.deepEqual([text, warning], ['recorded start,recorded item,end,', 'No Node.']);
});

test('an error page never takes the place of the engine', async (context) => {
  const { text, warning } = await downloadFrom(context, [{ ready: true }], new Response('Oops', { status: 502 }));
  assert.deepEqual([text, warning], ['recorded start,recorded item,end,', t('offline.engine.lost')]);
});
