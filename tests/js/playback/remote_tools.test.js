import assert from 'node:assert/strict';

import { createRemote } from '../../../static/js/features/classroom/remote.js';
import { t } from '../../../static/js/lib/i18n.js';
import { useHappyDom } from '../happy_dom.js';
import { button } from '../room_page.js';
import { test } from '../suite.js';
import { FRAME, createNetwork } from './network.js';
import { openPage } from './page.js';

/** Turns a teacher's page into a remote. */
function createRemoteOf(page, now) {
  const model = () => ({ ...page.model(), classroom: { ...page.model().classroom, remote: true } });
  document.body.append(page.root);
  const remote = createRemote({ model, dispatch: page.dispatch, now, richText() {} });
  page.root.remove();
  return { ...page, root: remote.root, draw: () => (page.draw(), remote.update(model())) };
}

test.slow("each of the remote's buttons moves every screen, which then has the remote's words", async (context) => {
  useHappyDom();
  const network = await createNetwork();
  context.after(network.close);
  const projector = openPage(network, 'projector', { sandbox: { nodes: 3, seed: 1 } });
  const pages = [projector];

  async function wait(duration) {
    for (let left = duration; left > 0; left -= FRAME) {
      await network.advance();
      for (const page of pages) page.draw();
    }
  }

  await wait(400);
  projector.dispatch({ type: 'teach', on: true });
  await wait(400);
  const { room } = projector.model();
  pages.push(openPage(network, 'student', { room }), openPage(network, 'remote', { room, token: projector.token() }));
  await wait(4000);
  const remote = createRemoteOf(pages.pop(), network.now);
  pages.push(remote);
  remote.draw();

  const screenOf = ({ model, root }) => ({
    seq: model().seq,
    playing: model().playing,
    words: root.querySelector('.caption-text').textContent,
  });
  async function press(label) {
    (await button(t(label), remote.root)).click();
    await wait(2000);
  }

  const tools = [
    'transport.forward',
    'transport.back',
    'transport.forward',
    'tool.write',
    'tool.partition',
    'tool.heal',
    'trouble.crash',
  ];
  let before = null;
  for (const label of ['transport.pause.name', ...tools]) {
    await press(label);
    const shown = screenOf(remote);
    assert.equal(shown.playing, false, label);
    assert.notEqual(shown.words, before?.words, label);
    for (const page of pages) assert.deepEqual(screenOf(page), shown, label);
    before = shown;
  }
  await press('transport.play.name');
  for (const page of pages) assert.ok(page.model().playing && page.model().seq > before.seq, page.name);
});
