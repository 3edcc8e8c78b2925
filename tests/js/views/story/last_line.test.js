import assert from 'node:assert/strict';

import { t } from '../../../../static/js/lib/i18n.js';
import { createLastLine, describeLosses } from '../../../../static/js/views/story/last_line.js';
import { event } from '../../recorded.js';
import { test } from '../../suite.js';

const moment = (seq, more) => ({ seq, about: seq, say: [`moment ${seq}`], ...more });

/** Returns a live model in which a phrase's text is its key. */
const modelOf = (moments, { events = [], ...fields } = {}) => ({
  ...{ moments, actions: [], seq: 9, origin: { seq: 0 }, session: {}, screen: { hidden: [] } },
  ...{ live: true, steppedFrom: null },
  event: (seq) => events.find((each) => each.seq === seq),
  explain: ({ say }) => ({ text: say[0] }),
  ...fields,
});
const lastOf = (...model) => createLastLine()(modelOf(...model));

test('Last leaves out the commands that a challenge or an experiment sends by itself', () => {
  const pages = [{}, { session: { challenge: {} } }, { session: { lesson: {} } }];
  const isTold = (name) => {
    const events = [event(2, { kind: 'command', data: { command: { [name]: true } } })];
    return pages.map((page) => lastOf([moment(1), moment(2)], { events, ...page }).seq === 2);
  };
  assert.deepEqual(isTold('settle'), [true, false, false]);
  assert.deepEqual(isTold('heartbeat'), [true, true, true]);
  assert.deepEqual(isTold('heal'), [true, true, true]);
});

test("Last leaves out the moments and losses of a run's setup", () => {
  const model = modelOf([moment(1, { loss: ['lost'] })], { origin: { seq: 1 } });
  assert.deepEqual([createLastLine()(model), describeLosses(model, {})], [null, null]);
});

test('equal losses are told once, and a click asks about the first', () => {
  const moments = ['x', 'x', 'y'].map((key, index) => moment(index + 1, { loss: [key] }));
  assert.deepEqual(describeLosses(modelOf(moments), {}), { text: 'x y', seq: 1 });
});

test('an earlier loss is set apart from the loss that Last tells of', () => {
  const moments = [moment(1, { loss: ['x'] }), moment(2, { loss: ['y'] }), moment(3)];
  const beside = (last) => describeLosses(modelOf(moments.slice(0, last + 1)), { moment: moments[last] }).text;
  assert.deepEqual([beside(1), beside(2)], [t('caption.earlier', { losses: 'x' }), 'x y']);
});

test('a loss that states a verdict waits with the verdicts', () => {
  const moments = [moment(1, { loss: ['lost'], verdict: true })];
  assert.equal(describeLosses(modelOf(moments, { screen: { hidden: ['verdicts'] } }), {}), null);
});

test("a program's output is quoted beside its input", () => {
  const events = [
    event(1, { kind: 'timer_fired', say: ['input'] }),
    event(2, { kind: 'program_output', cause: 1, data: { text: 'timed out' } }),
  ];
  const { text, seq, output } = lastOf([moment(2)], { events, session: { program: {} } });
  assert.deepEqual([text, seq, output], ['input', 1, 'timed out']);
});

test("a program's moment is told even if its event is no longer loaded", () => {
  assert.equal(lastOf([moment(2)], { session: { program: {} } }).text, 'moment 2');
});
