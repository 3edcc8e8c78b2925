import assert from 'node:assert/strict';

import { demoCommands, narrate } from '../../../../static/js/features/demo/actions.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { leaderOf } from '../../../../static/js/queries/cluster/roles.js';
import { openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';

test.slow("the home page's buttons crash the leader, heal and write, and the caption follows", async () => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  const press = (name) => room.run(...demoCommands(name, room.model()));
  const fieldOfNodes = (field) => Object.values(room.model().view.nodes).map((node) => node[field]);
  await room.run({ timeout: 'node1' }, { advance: 100 });
  assert.deepEqual(demoCommands('heal', room.model()), []);

  await press('crash');
  assert.ok(room.model().view.nodes.node1.crashed);
  assert.equal(narrate(room.model()), t('demo.says.leaderless'));

  await room.run({ run_until: { leader: true } });
  const node = leaderOf(room.model());
  const { term } = room.model().view.nodes[node];
  assert.equal(narrate(room.model()), t('demo.says.leader', { node, term }));

  await press('heal');
  assert.ok(!fieldOfNodes('crashed').includes(true));
  await press('write');
  await room.run({ advance: 300 });
  assert.deepEqual(fieldOfNodes('commitIndex'), [1, 1, 1]);
  assert.equal(narrate(room.model()), t('demo.says.committed', { node, term }));
});
