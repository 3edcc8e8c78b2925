import assert from 'node:assert/strict';

import { createTransport } from '../../../../static/js/views/playback/transport.js';
import { all, openRoom } from '../../room_page.js';
import { test } from '../../suite.js';

test.slow('one button switches to the other layout', async () => {
  const model = (await openRoom({ sandbox: { nodes: 3, seed: 1 } })).model();
  document.body.innerHTML = '<div id="stage"></div><div id="view-tools"></div>';
  let arrangement = 'ring';
  const transport = createTransport(document.createElement('div'), (action) => ({ arrangement } = action));
  for (const label of ['Rows', 'Ring', 'Rows']) {
    transport.update({ ...model, screen: { ...model.screen, arrangement } }, model);
    const [button, ...others] = all('.arrange');
    assert.deepEqual([button.textContent, others], [label, []]);
    button.click();
    assert.equal(arrangement, label.toLowerCase());
  }
});
