import assert from 'node:assert/strict';

import { createHeader } from '../../../../static/js/views/header/header.js';
import { openRoom } from '../../room_page.js';
import { test } from '../../suite.js';

test("the header offers Present only to a sandbox's presenter", async () => {
  const open = async (what) => ({ ...(await openRoom(what)).model(), room: 'a', role: 'presenter' });
  const sandbox = await open({ sandbox: { nodes: 3, seed: 1 } });
  const lesson = await open({ lesson: 'election' });
  const [root, actions] = [document.body.appendChild(document.createElement('header')), []];
  const header = createHeader(root, (action) => actions.push(action));
  const present = root.querySelector('#present-button');
  function isOffered(model) {
    header.update(model);
    return !present.hidden;
  }

  assert.deepEqual([lesson, { ...sandbox, role: 'viewer' }, sandbox].map(isOffered), [false, false, true]);
  present.click();
  assert.deepEqual(actions, [{ type: 'slides' }]);
});
