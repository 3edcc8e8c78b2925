import assert from 'node:assert/strict';
import { actionSpan } from '../../../../static/js/features/export/action_span.js';
import { createJournal } from '../../../../static/js/store/journal.js';
import { event } from '../../recorded.js';
import { test } from '../../suite.js';

/** Commands and kinds of events, 100 ms apart. */
const RUN = [
  { start: {} },
  'applied',
  'timer_fired',
  { crash: 'node1' },
  { advance: 400 },
  'applied',
  'timer_fired',
  'applied',
  'timer_fired',
];

for (const { name, cursor, known = RUN.length, shown } of [
  { name: 'ends with its last change', cursor: 9, shown: [4, 8] },
  { name: 'is the start of the run if the cursor precedes the others', cursor: 3, shown: [1, 2] },
  { name: 'leaves out what happened while the dialog was open', cursor: 7, known: 7, shown: [4, 6] },
]) {
  test(`the last action ${name}`, () => {
    const journal = createJournal();
    const fields = (each) => (typeof each === 'string' ? { kind: each } : { kind: 'command', data: { command: each } });
    journal.append(RUN.map((each, i) => event(i + 1, { time: (i + 1) * 100_000, ...fields(each) })));
    const { p0, p1 } = actionSpan(journal, cursor, journal.pOf(known));
    assert.deepEqual([journal.seqAt(p0) + 1, journal.seqAt(p1)], shown);
  });
}
