import assert from 'node:assert/strict';
import { placeIntervals } from '../../../../static/js/views/lesson/intervals.js';
import { createHistory } from '../../../../static/js/queries/run/client_history.js';
import { layOutHistory } from '../../../../static/js/views/lesson/client_timeline.js';
import { event } from '../../recorded.js';
import { test } from '../../suite.js';

const WRITE = { op: 'set', key: 'x', value: 1 };
const READ = { op: 'read', key: 'x' };

const send = (client, serial, request) => ({ kind: 'client_request', data: { client, serial, request } });
const reply = (client, serial, outcome, rest = {}) => ({
  kind: 'client_reply',
  data: { client, serial, outcome, ...rest },
});

/** Lays out the given events, which are numbered from 1, as they stand after event `seq`. */
function layOut(events, seq = events.length) {
  const history = createHistory();
  events.forEach((each, i) => history.observe(event(i + 1, each)));
  return layOutHistory(history.operations, seq);
}

const labels = (events, seq) => layOut(events, seq).rows.map(({ bars }) => bars.map(({ label }) => label));

test('an operation is pending until the cursor reaches its response', () => {
  const events = [send('ann', 1, READ), reply('ann', 1, 'ok', { value: 7 }), send('bob', 1, WRITE)];
  assert.deepEqual(labels(events, 0), [[], []]);
  assert.deepEqual(labels(events, 1), [['read x …'], []]);
  assert.deepEqual(labels(events, 3), [['read x: 7'], ['write x=1 …']]);
});

test('retries belong to one operation, which a rejection ends only if no attempt is outstanding', () => {
  const retried = [send('ann', 1, WRITE), reply('ann', 1, 'unknown'), send('ann', 1, WRITE)];
  assert.deepEqual(labels([...retried, reply('ann', 1, 'failed')]), [['write x=1 …']]);
  assert.deepEqual(labels([...retried, reply('ann', 1, 'ok')]), [['write x=1']]);
  const redirected = [send('ann', 1, WRITE), reply('ann', 1, 'failed'), send('ann', 1, WRITE)];
  assert.deepEqual(labels(redirected), [['rejected: write x=1', 'write x=1 …']]);
});

test('repeating a completed read is a new operation, but repeating a write is not', () => {
  const twice = (request) => [1, 2].flatMap((value) => [send('ann', 1, request), reply('ann', 1, 'ok', { value })]);
  assert.deepEqual(labels(twice(READ)), [['read x: 1', 'read x: 2']]);
  assert.deepEqual(labels(twice(WRITE)), [['write x=1']]);
  assert.equal(layOut(twice(WRITE)).rows[0].bars[0].operation.response.seq, 2);
});

test('an abandoned operation stays open in a lane of its own', () => {
  const events = [send('ann', 1, WRITE), send('ann', 2, READ), reply('ann', 1, 'ok')];
  assert.deepEqual(labels(events), [['write x=1 …', 'read x …']]);
  assert.equal(layOut(events).rows[0].lanes, 2);
});

test('labels show what an operation found, and shorten long values', () => {
  const events = [
    send('ann', 1, { op: 'cas', key: 'x', expected: 1, value: 2 }),
    reply('ann', 1, 'failed', { why: 'cas_mismatch', value: 3 }),
    send('ann', 2, READ),
    reply('ann', 2, 'ok', { value: null }),
    send('ann', 3, { op: 'sync', key: '' }),
    reply('ann', 3, 'ok'),
    send('ann', 4, { ...WRITE, value: 'a'.repeat(50) }),
    reply('bob', 9, 'ok'),
  ];
  assert.deepEqual(labels(events), [['cas x 1→2: 3', 'read x: not set', 'write x=aaaaaaaaa… …']]);
});

test('a violation marks its two operations from the moment it is reported', () => {
  const events = [
    ...[send('ann', 1, WRITE), reply('ann', 1, 'ok')],
    ...[send('bob', 1, READ), reply('bob', 1, 'ok', { value: 1 })],
    ...[send('bob', 2, READ), reply('bob', 2, 'ok', { value: 0 })],
    { kind: 'invariant_violated', data: { facts: [2, 6] } },
  ];
  assert.deepEqual(labels(events, 6), [['write x=1'], ['read x: 1', 'read x: 0']]);
  assert.deepEqual(labels(events, 7), [['✗ write x=1'], ['read x: 1', '✗ read x: 0']]);
  assert.equal(layOut(events, 6).width, layOut(events, 7).width);
});

test('only the latest operations are drawn', () => {
  const events = Array.from({ length: 70 }, (_, i) => [send('ann', i, WRITE), reply('ann', i, 'ok')]).flat();
  const { rows, omitted } = layOut(events);
  assert.deepEqual([rows[0].bars.length, omitted, rows[0].bars[0].operation.invocation.seq], [60, 10, 21]);
});

test('intervals overlap in the picture exactly if they overlap in time', () => {
  const intervals = [
    { start: 1, end: 2, width: 30 },
    { start: 3, end: 8, width: 4 },
    { start: 4, end: 5, width: 20 },
    { start: 6, end: null, width: 5 },
    { start: 7, end: 10, width: 1 },
    { start: 11, end: null, width: 40 },
  ];
  const { spans, width } = placeIntervals(intervals);
  intervals.forEach((a, i) => {
    assert.ok(spans[i].right - spans[i].left >= a.width);
    if (a.end === null) assert.equal(spans[i].right, width);
    intervals.forEach((b, j) => assert.equal(spans[i].right < spans[j].left, (a.end ?? Infinity) < b.start));
  });
});
