import assert from 'node:assert/strict';
import { test } from 'node:test';

import { openRoom } from '../room_page.js';

const SECOND = { advance: 1000 };

for (const protocol of ['raft', 'multi-paxos', 'zab']) {
  test(`${protocol}: the situation follows the cursor`, async () => {
    const room = await openRoom({ sandbox: { nodes: 3, seed: 1, protocol } });
    await room.run(SECOND);
    const { situation, seq } = room.model();
    await room.run(SECOND, { write: { key: 'x', value: 1 } }, SECOND);
    assert.equal(room.model().situation, situation);
    await room.run({ crash: 'leader' }, SECOND);
    assert.notDeepEqual(room.model().situation.say, situation.say);
    await room.seekSeq(seq);
    assert.equal(room.model().situation, situation);
    await room.seekSeq(10);
    assert.notDeepEqual(room.model().situation.say, situation.say);
  });
}
