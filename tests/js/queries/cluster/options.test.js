import assert from 'node:assert/strict';

import { bugNoticeText, earlierBugs } from '../../../../static/js/views/banners/bug_notice.js';
import { unusedName } from '../../../../static/js/commands/command_fields.js';
import { parseClockRate } from '../../../../static/js/commands/forms.js';
import { PROTOCOLS } from '../../../../static/js/queries/cluster/protocols.js';
import { propertyOnRequest, checkedProperties } from '../../../../static/js/queries/cluster/properties.js';
import { changedOptions, optionsForm } from '../../../../static/js/commands/option_forms.js';
import {
  propertyViolatedBy,
  activeOptions,
  activeBugs,
  bugDescription,
  describeNodeOverrides,
  describeOverrides,
  offeredOptions,
  OPTIONS,
} from '../../../../static/js/queries/cluster/options.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

test('lists only the options that differ from the defaults', () => {
  const defaults = { pre_vote: false, read_mode: 'linearizable', membership: 'single', bugs: [] };
  assert.deepEqual(activeOptions(defaults), []);
  assert.deepEqual(
    activeOptions({
      ...defaults,
      check_quorum: true,
      read_mode: 'lease',
      membership: 'joint',
      snapshot_threshold: 10,
      max_inflight: 4,
    }),
    ['CheckQuorum', 'lease reads', 'joint consensus', 'snapshot threshold 10', '4 in flight'],
  );
  assert.equal(new Set(OPTIONS.map(({ name }) => name)).size, OPTIONS.length);
});

test('lists per-node options with their values, excluding injected bugs', () => {
  assert.deepEqual(
    describeOverrides({
      pre_vote: true,
      check_quorum: false,
      max_inflight: 3,
      snapshot_threshold: null,
      bugs: ['vote-twice'],
    }),
    ['PreVote on', 'CheckQuorum off', 'Snapshot threshold off', 'Pipelining 3'],
  );
  const nodes = { a: {}, b: { options: { pre_vote: true } }, c: { options: { bugs: ['vote-twice'] } } };
  assert.deepEqual(describeNodeOverrides(/** @type {any} */ ({ nodes })), ['b: PreVote on']);
});

test('each injected bug has a description and a property that it violates', () => {
  assert.deepEqual(activeBugs({}), []);
  assert.deepEqual(activeBugs({ bugs: ['vote-twice'] }), ['vote-twice']);
  for (const [name, breaks] of Object.entries(PROTOCOLS.raft.mistakes)) {
    assert.ok(
      /^[a-z-]+$/.test(name) &&
        breaks &&
        bugDescription(name, PROTOCOLS.raft) !== bugDescription('none', PROTOCOLS.raft),
    );
  }
  assert.deepEqual(
    [bugDescription('none', PROTOCOLS.raft), propertyViolatedBy(PROTOCOLS.raft, 'none')],
    ['a protocol rule is ignored', 'a guarantee'],
  );
});

test('reports legacy rules separately from injected bugs', () => {
  const corrected = ['never-refill', 'refusal-hides-vote'];
  /** @param {string[]} names */
  const noticeText = (...names) =>
    bugNoticeText(
      names.map((name) => ({ name })),
      corrected,
    );
  assert.equal(noticeText(), '');
  assert.equal(noticeText('never-refill'), 'Injected bug: never-refill');
  assert.equal(noticeText(...corrected), 'Using the rules from an earlier version of raftviz');
  assert.equal(
    noticeText('vote-twice', ...corrected),
    'Injected bug: vote-twice · Using the rules from an earlier version of raftviz',
  );
  assert.equal(bugNoticeText([{ name: 'vote-twice', node: 'a' }], []), 'Injected bug: vote-twice (a)');
});

test('tells the bugs of an earlier version from the same bugs injected later', () => {
  const zab = { fixedBugs: ['resync-on-every-ping', 'ignore-client-zxid'] };
  const [resync, zxid] = zab.fixedBugs;
  const corrected = [resync, zxid, 'request-queue'];
  const reopened = (...bugs) => earlierBugs(zab, { options: { bugs }, corrected });
  assert.deepEqual(reopened('cut-again', zxid), [zxid]);
  assert.deepEqual(reopened(resync, zxid), [resync, zxid]);
  assert.deepEqual(reopened(resync), []);
  assert.deepEqual(reopened(), []);
  const stored = { options: { bugs: [] }, corrected: [resync, 'request-queue'] };
  assert.deepEqual(earlierBugs(zab, stored), [zxid]);
});

test('expects the bug of changed rules only in an earlier run that has some', () => {
  const fixedBugs = ['never-refill', 'stop-at-negative-index'];
  assert.deepEqual(earlierBugs({ fixedBugs }, { options: {} }), ['never-refill']);
  assert.deepEqual(earlierBugs({ fixedBugs }, { options: { rules: { wins: 'True' } } }), fixedBugs);
});

test('sends only changed options, with null to turn one off', () => {
  assert.deepEqual(
    changedOptions({ pre_vote: true, read_mode: 'local' }, { pre_vote: true, read_mode: 'lease', max_inflight: null }),
    { read_mode: 'lease' },
  );
  assert.deepEqual(changedOptions({ max_inflight: 4 }, { max_inflight: null }), { max_inflight: null });
});

test("validates a clock rate against the server's range", () => {
  assert.equal(parseClockRate('1.05'), 1.05);
  for (const wrong of ['', 'fast', '0', '11', '-1']) assert.match(String(parseClockRate(wrong)), /from 0.1 to 10/);
});

test('suggests an unused name for a new node', () => {
  assert.equal(unusedName(['node1', 'node2', 'node3']), 'node4');
  assert.equal(unusedName(['node1', 'node4', 'ann']), 'node5');
});

test('separates continuously checked properties from the one checked on request', () => {
  const property = (/** @type {string} */ name) => ({ name, text: '', source: '' });
  const session = /** @type {any} */ ({
    properties: ['Election Safety', 'Exactly once', 'Linearizability'].map(property),
  });
  assert.deepEqual(
    checkedProperties(session).map(({ name }) => name),
    ['Election Safety', 'Exactly once'],
  );
  assert.equal(propertyOnRequest(session), session.properties[2]);
  assert.equal(checkedProperties(/** @type {any} */ ({})).length, 5);
  assert.equal(propertyOnRequest(/** @type {any} */ ({})).name, 'Linearizability');
});

test('offers flags, then choices, then counts, and only unshared options for a node', () => {
  const names = (protocol, forNode) => offeredOptions(protocol, forNode).map(({ name }) => name);
  const flags = ['pre_vote', 'check_quorum', 'leader_stickiness', 'noop_on_election', 'conflict_hints'];
  const shared = ['client_sessions', 'read_mode', 'membership'];
  const counts = ['snapshot_threshold', 'max_inflight', 'max_entries_per_append'];
  const listed = (forNode) =>
    names(PROTOCOLS.raft, forNode).filter((name) => [...flags, ...shared, ...counts].includes(name));
  assert.deepEqual(listed(false), [...flags, ...shared, ...counts]);
  assert.deepEqual(listed(true), [...flags, ...counts]);
  assert.deepEqual([names(PROTOCOLS['2pc'], false), names(PROTOCOLS['2pc'], true)], [[], ['vote_no']]);
  assert.deepEqual(
    OPTIONS.find(({ name }) => name === 'read_mode').choices.map(([value]) => value),
    ['linearizable', 'lease', 'follower', 'local'],
  );
});

test('an untouched form changes nothing, even where the view omits a default', () => {
  useHappyDom();
  const model = { protocol: PROTOCOLS.raft, view: { options: { pre_vote: true }, nodes: {} } };
  const form = optionsForm(model, '');
  assert.equal(typeof form.read(), 'string');
  form.fields[0].querySelector('[name=empty_heartbeats]').checked = true;
  assert.deepEqual(form.read(), { option: { empty_heartbeats: true } });
});
