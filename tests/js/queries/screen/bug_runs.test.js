/** Tests where Show me is offered, and which URLs name a bug's run. */

import assert from 'node:assert/strict';

import { linkedBug, offersBugRun } from '../../../../static/js/queries/screen/bug_runs.js';
import { PROTOCOLS } from '../../../../static/js/queries/cluster/protocols.js';
import { test } from '../../suite.js';

globalThis.location ??= { origin: 'http://localhost' };

const session = { nodes: ['node1'], cluster: { options: { bugs: ['vote-twice'] } } };
const sandbox = { protocol: PROTOCOLS.raft, session, role: 'presenter' };

test("Show me is offered only to a sandbox's presenter", () => {
  assert.ok(offersBugRun(sandbox, 'vote-twice'));
  assert.ok(!offersBugRun({ ...sandbox, role: 'viewer' }, 'vote-twice'));
  for (const kind of ['lesson', 'challenge', 'program'])
    assert.ok(!offersBugRun({ ...sandbox, session: { ...session, [kind]: {} } }, 'vote-twice'), kind);
});

test('Show me is not offered for a bug without a run', () => {
  assert.ok(!offersBugRun(sandbox, 'unknown'));
  const protocol = PROTOCOLS['2pc'];
  assert.ok(Object.keys(protocol.mistakes).every((name) => !offersBugRun({ ...sandbox, protocol }, name)));
});

test('a URL names a bug only if the run has it and the stops are whole', () => {
  const linked = (query) => linkedBug({ session, classroom: { detour: { query } } });
  assert.deepEqual(linked('?bug=vote-twice&stops=12-40'), { name: 'vote-twice', stops: [12, 40], cause: 0 });
  assert.equal(linked('?bug=vote-twice&stops=12-40&cause=9').cause, 9);
  for (const query of ['?bug=forget-vote&stops=12-40', '?bug=vote-twice&stops=12-', '?bug=vote-twice', '?stops=1-2'])
    assert.equal(linked(query), null, query);
  for (const stops of ['x12-40', '12-40-50']) assert.equal(linked(`?bug=vote-twice&stops=${stops}`), null, stops);
});

test('a URL names no bug in a lesson or a challenge', () => {
  const classroom = { detour: { query: '?bug=vote-twice&stops=12-40' } };
  for (const kind of ['lesson', 'challenge'])
    assert.equal(linkedBug({ session: { ...session, [kind]: {} }, classroom }), null, kind);
});
