import assert from 'node:assert/strict';
import { findNodeNames, parseTarget } from '../../../../static/js/queries/lesson/link_target.js';
import { test } from '../../suite.js';

test('a link target names a node, a field, an entry or a message', () => {
  assert.deepEqual(parseTarget('node1'), { node: 'node1', field: undefined, index: undefined });
  assert.deepEqual(parseTarget('node1.log.3'), { node: 'node1', field: 'log', index: 3 });
  assert.deepEqual(parseTarget('message.Accept.a.b'), { type: 'Accept', node: 'a', to: 'b' });
  assert.deepEqual(parseTarget('message.AcceptReply.a.b'), { type: 'Accept', reply: true, node: 'a', to: 'b' });
  assert.deepEqual(parseTarget('message.term'), { node: 'message', field: 'term', index: undefined });
});

const NODES = ['node1', 'a', 'b', 'd', 'e', 'A', 'B'];

for (const expected of [
  "[node1]'s log is not that of node10 or node1-old",
  '领导者[node1]的日志',
  'A follower asks [B], and then [A] replies',
  '[A] is a follower',
  'a leader repairs [a], [b] and ([d])',
  '[a] and [b] have a 3 in the log',
  '[a] 和 [b] 缺少条目',
  "e.g. x=a, b=1, it'd",
  'it becomes a ',
  'a\nleader',
]) {
  test(`node names are found in ${JSON.stringify(expected)}`, () => {
    const prose = expected.replace(/[[\]]/g, '');
    const marked = findNodeNames(prose, NODES).reduceRight(
      (text, { node, start }) => `${text.slice(0, start)}[${node}]${text.slice(start + node.length)}`,
      prose,
    );
    assert.equal(marked, expected);
  });
}
