import assert from 'node:assert/strict';
import { deflateSync } from 'node:zlib';

import { fetchProof, loadQuestion } from '../../../../static/js/features/practice/loading.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

/** Makes the page part of a static site, whose files are all packs of `content`. */
function useSite(context, content) {
  useHappyDom();
  Object.assign(document.documentElement.dataset, { site: 'no-engine', assets: '/a' });
  document.body.dataset.catalog = JSON.stringify({ version: 2, kinds: [{ id: 'vote', prebuilt: { 1: 200, 2: 5 } }] });
  return context.mock.method(globalThis, 'fetch', async () => new Response(deflateSync(JSON.stringify(content))));
}

test('a static site requests only the questions that it has as files', async (context) => {
  const questions = Array.from({ length: 200 }, (_, seed) => ({ seed }));
  const fetch = useSite(context, questions);
  const load = (seed, version = '1') => loadQuestion({ version, kind: 'vote', seed }, 'en');

  for (const address of [['200'], ['-1'], ['07'], ['1e1'], ['../x'], ['5', '2'], ['0', '3'], ['0', 'constructor']]) {
    assert.equal((await load(...address)).isBadLink, true, String(address));
  }
  assert.deepEqual(await load('199'), { seed: 199 });
  await load('4', '2');
  assert.deepEqual(
    fetch.mock.calls.map((call) => call.arguments[0]),
    ['/a/api/practice/1/vote/en.bin', '/a/api/practice/2/vote/en.bin'],
  );
});

test("a missing pack keeps the host's response", async (context) => {
  useSite(context, []).mock.mockImplementation(async () => new Response('Not found', { status: 404 }));
  const address = { version: '1', kind: 'vote', seed: '3' };
  assert.equal((await fetchProof(address, 0)).status, 404);
  assert.deepEqual(await loadQuestion(address, 'en'), { message: null, isBadLink: true });
});

test('a proof is one column of the pack for its seed', async (context) => {
  const fetch = useSite(context, {
    runs: { '36/0': { start: 0 }, '49/0': { start: 1 }, '49/1': { start: 2 } },
    events: [
      [{ seq: 1 }, { seq: 2 }, { seq: 3 }],
      [{ seq: 4 }, { seq: 5 }, null],
    ],
  });
  const response = await fetchProof({ version: '1', kind: 'vote', seed: '49' }, 1);
  assert.deepEqual(await response.json(), { start: 2, events: [{ seq: 3 }] });
  assert.equal(fetch.mock.calls[0].arguments[0], '/a/api/practice/1/vote/proofs-36.bin');
});
