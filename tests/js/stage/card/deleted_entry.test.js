import assert from 'node:assert/strict';

import { explainViolation } from '../../../../static/js/stage/card/violation.js';
import { openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';

test.slow('the entry that is marked as deleted is the one that the node lacks', async () => {
  const page = await openBareRoom({ lesson: 'reordered-appends' });
  const model = page.model();
  const events = Array.from({ length: page.store.journal().last() }, (_, at) => model.event(at + 1));
  const violation = events.find((event) => event?.kind === 'invariant_violated');
  const { entry, verdict, nodes } = explainViolation(model, violation);
  assert.deepEqual([entry.index, verdict, nodes.at(-1)], [4, 'deleted', 'node2']);
});
