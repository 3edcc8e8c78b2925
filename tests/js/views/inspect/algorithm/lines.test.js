// How a condition reads once it has its values.

import assert from 'node:assert/strict';

import { evaluate } from '../../../../../static/js/algorithm/evaluate.js';
import { PAGE as PAXOS } from '../../../../../static/js/algorithm/paxos/page.js';
import { PAGE as RAFT } from '../../../../../static/js/algorithm/raft/page.js';
import { protocolNamed } from '../../../../../static/js/queries/cluster/protocol.js';
import { renderLines } from '../../../../../static/js/views/inspect/algorithm/lines.js';
import { useHappyDom } from '../../../happy_dom.js';
import { texts } from '../../../room_page.js';
import { test } from '../../../suite.js';

/** How each negated condition reads, given the value of its negation. */
const READINGS = {
  'not counted': () => 'not counted',
  'not learned': () => 'not learned',
  'voteGranted and not counted': (value) => `voteGranted True and (not counted) ${value}`,
  'phase == 1 and ballot == myBallot and not counted': (value) =>
    `phase 1 == 1 and ballot 11 == myBallot 11 and (not counted) ${value}`,
};

for (const [protocol, page] of Object.entries({ raft: RAFT, paxos: PAXOS })) {
  test(`every negated condition of ${protocol} shows a value that agrees with its result`, () => {
    useHappyDom();
    const negated = page.handlers.flatMap(({ lines }) => lines).filter((line) => /\bnot\b/.test(line.test));
    assert.ok(negated.length > 0);
    for (const line of negated) {
      const reading = READINGS[line.test];
      for (const holds of [true, false]) {
        const scope = { voteGranted: true, phase: 1, ballot: 11, myBallot: 11, counted: !holds, learned: !holds };
        const root = renderLines([{ line, ...evaluate(line.tree, scope) }], protocolNamed(protocol));
        const [, condition] = texts('.code-text', root)[0].match(/^(?:if|check) (.+?)[:,]/);
        assert.equal(condition, reading(holds ? 'True' : 'False'));
        assert.deepEqual(texts('.code-result', root), [holds ? 'yes' : 'no']);
      }
      const unmarked = renderLines([{ line }], protocolNamed(protocol));
      assert.ok(unmarked.textContent.includes(line.test));
    }
  });
}
