import assert from 'node:assert/strict';

import { t } from '../../../../static/js/lib/i18n.js';
import { setCharacterKeys } from '../../../../static/js/ui/character_keys.js';
import { createHeader } from '../../../../static/js/views/header/header.js';
import { overflowMenu } from '../../../../static/js/views/header/header_menus.js';
import { openRoom } from '../../room_page.js';
import { test } from '../../suite.js';

test('the header offers Present to the presenter of a lesson or a sandbox', async () => {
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

  assert.deepEqual([lesson, { ...sandbox, role: 'viewer' }, sandbox].map(isOffered), [true, false, true]);
  present.click();
  assert.deepEqual(actions, [{ type: 'slides' }]);
});

test('the overflow menu leaves out the notes of a lesson without any, and the shortcuts on a phone', async () => {
  const lesson = { ...(await openRoom({ lesson: 'election' })).model(), room: 'a', role: 'presenter' };
  const has = (label, model, isPhone = false) =>
    overflowMenu(model, () => {}, { isPhone }).some((group) => group?.textContent.includes(t(label)));
  const published = { ...lesson, session: { ...lesson.session, lacksNotes: true } };
  assert.deepEqual([has('talk.notes', lesson), has('talk.notes', published)], [true, false]);
  assert.deepEqual([has('header.keyboard', lesson), has('header.keyboard', lesson, true)], [true, false]);
  setCharacterKeys(false);
  assert.ok(has('header.keyboard', lesson, true), 'the dialog turns the keys on again');
  setCharacterKeys(true);
});
