/** Tests the Settings panel against a real room. */

import assert from 'node:assert/strict';

import { PROTOCOLS } from '../../../../../static/js/queries/cluster/protocols.js';
import { changedLabels } from '../../../../../static/js/queries/cluster/changed_settings.js';
import { defaultNodeIds, keptSettings } from '../../../../../static/js/views/header/settings/kept_settings.js';
import { restoreCommands } from '../../../../../static/js/commands/restore_defaults.js';
import { addNodeCommands } from '../../../../../static/js/commands/command_fields.js';
import { all, control, fill, openRoom, texts } from '../../../room_page.js';
import { test } from '../../../suite.js';

async function openSettings(config = {}) {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1, ...config } });
  room.openSettings();
  return room;
}

const inputs = (name, type = 'number') => all(`[data-setting=${name}] [type=${type}]`);
const shown = (name) => inputs(name).map(({ value }) => value);
const complaint = (input) => texts('[role=alert]', input.closest('fieldset')).join('');

function enter(input, value, events = ['input', 'change']) {
  input.value = value;
  for (const type of events) input.dispatchEvent(new window.Event(type, { bubbles: true }));
}

test('a slider applies when it is released, and a rewind shows the earlier value', async () => {
  const room = await openSettings();
  const [slider] = inputs('heartbeat', 'range');
  enter(slider, '400', ['input']);
  await room.run({ advance: 10 });
  assert.deepEqual([shown('heartbeat'), room.model().view.options.heartbeat_interval], [['400'], undefined]);
  enter(slider, '400', ['change']);
  await room.run();
  assert.equal(room.model().view.options.heartbeat_interval, 400);
  room.seek(0);
  assert.deepEqual(shown('heartbeat'), ['50']);
});

test('an invalid number is not sent, and a cleared field restores the default', async () => {
  const room = await openSettings({ options: { heartbeat_interval: 80 } });
  const [input] = inputs('heartbeat');
  enter(input, '0');
  await room.run();
  assert.match(complaint(input), /60,?000/);
  enter(input, '');
  await room.run();
  assert.deepEqual([input.value, complaint(input)], ['50', '']);
  assert.ok(!room.model().view.options.heartbeat_interval);
});

test('a rejected value is taken back, with the reason beside its field', async () => {
  const room = await openSettings();
  const [input] = inputs('election_timeout');
  enter(input, '20');
  room.uiState.error = 'a lease is held';
  room.draw();
  assert.deepEqual([input.value, complaint(input), complaint(inputs('loss')[0])], ['150', 'a lease is held', '']);
});

test.slow('an added node gets the shared values, and a value that varies is blank', async () => {
  const room = await openSettings();
  await room.run({ run_until: { leader: true } }, { write: { key: 'x', value: 1 } }, { advance: 100 });
  const changes = { election_timeout: '400', latency: '15', loss: '7' };
  for (const [name, value] of Object.entries(changes)) enter(inputs(name)[0], value);
  await room.run();
  await room.run(...addNodeCommands(room.model(), 'node4'));
  assert.deepEqual(Object.keys(changes).map(shown), [['400', '400'], ['15', '20'], ['7']]);
  await room.run({ link: { from: 'node4', to: 'node1', loss: 1 } });
  assert.deepEqual(shown('loss'), ['']);
});

test('options apply with those that they require, and the last of two rapid clicks counts', async () => {
  const room = await openSettings();
  fill('Reads', 'lease-based');
  control('PreVote').click();
  control('PreVote').click();
  fill('Snapshot threshold', '0');
  assert.match(complaint(control('Reads')), /Snapshot threshold/);
  await room.run();
  const { options } = room.model().view;
  assert.deepEqual([options.read_mode, options.check_quorum, options.pre_vote], ['lease', true, false]);
});

test('a new sandbox keeps the timing, and the options of the same protocol', async () => {
  const room = await openSettings({ nodes: 5, options: { election_timeouts: { node1: [90, 95], node5: [70, 80] } } });
  await room.run({ option: { pre_vote: true, heartbeat_interval: 20 } });
  const kept = (protocol) => Object.fromEntries(keptSettings(room.model(), protocol, defaultNodeIds(3)));
  assert.deepEqual(kept('raft'), { heartbeat: '20ms', pre_vote: 'true', election_timeouts: 'node1:90-95' });
  assert.deepEqual(kept('zab'), { heartbeat: '20ms' });
});

for (const { name, options } of Object.values(PROTOCOLS)) {
  test.slow(`${name} accepts every slider and switch that it is offered`, async () => {
    const room = await openSettings({ protocol: name });
    assert.deepEqual(keptSettings(room.model(), name, defaultNodeIds(3)), []);
    assert.equal(inputs('heartbeat').length > 0, options.includes('heartbeat_interval'));
    for (const slider of all('.settings [type=range]')) enter(slider, '30');
    for (const box of all('.settings fieldset [type=checkbox]')) box.click();
    await room.run();
  });
}

const changeCount = () => Number(all('.header-changes')[0]?.dataset.count ?? 0);

for (const protocol of Object.keys(PROTOCOLS)) {
  test.slow(`${protocol}: the header counts the changed settings until the defaults are restored`, async () => {
    const room = await openSettings({ protocol });
    assert.equal(changeCount(), 0);
    const controls = [...all('.timing-track > :first-child'), ...all('.settings fieldset [type=checkbox]')];
    for (const each of controls) {
      if (each.type === 'range') enter(each, '30');
      else each.click();
    }
    await room.run();
    assert.equal(changeCount(), controls.length);
    await room.press('Restore defaults');
    assert.deepEqual([changeCount(), keptSettings(room.model(), protocol, defaultNodeIds(3))], [0, []]);
  });
}

test.slow("Restore defaults resets a URL's timing, the timers and a node's options, and nothing else", async () => {
  const bugs = ['forget-vote'];
  const room = await openSettings({ timing: { election_timeout: [150, 152] }, options: { bugs, commit_quorum: 3 } });
  await room.run({ option: { timers: 'manual' } }, { option: { node: 'node2', pre_vote: true } }, { crash: 'node1' });
  assert.equal(changeCount(), 3);
  assert.match(texts('.timing-default').join(), /150–300/);
  await room.press('Restore defaults');
  const { options, nodes } = room.model().view;
  assert.deepEqual([changeCount(), shown('election_timeout')], [0, ['150', '300']]);
  assert.deepEqual([options.bugs, options.commit_quorum, options.timers, nodes.node1.crashed], [bugs, 3, 'auto', true]);
});

test.slow('the settings of a lesson, a challenge or a program do not count as changed', async () => {
  const model = (await openSettings({ options: { pre_vote: true } })).model();
  assert.equal(changedLabels(model).length, 1);
  assert.deepEqual(changedLabels({ ...model, lesson: {} }), []);
  for (const kind of ['challenge', 'program']) {
    assert.deepEqual(changedLabels({ ...model, session: { ...model.session, [kind]: {} } }), [], kind);
  }
});

test.slow("an experiment's defaults include what its lesson gave single nodes and links", async () => {
  const room = await openSettings({ options: { check_quorum: true, election_timeouts: { node1: [100, 110] } } });
  await room.run(
    { option: { node: 'node2', pre_vote: true } },
    { link: { from: 'node1', to: 'node2', latency: [70, 80], loss: 0.5 } },
  );
  const { seq, session, view } = room.model();
  const experiment = () => ({ ...room.model(), session: { ...session, lesson: {} }, origin: { seq } });
  await room.run(
    { option: { check_quorum: false, pre_vote: true, election_timeouts: {} } },
    { network: { latency: [1, 2], loss: 0.1 } },
  );
  assert.equal(changedLabels(experiment()).length, 5);
  assert.deepEqual(changedLabels({ ...experiment(), first: seq + 2 }), [], 'a late page does not know the defaults');
  await room.run(...restoreCommands(experiment()));
  const settingsIn = ({ options, links, nodes }) => [options, links, nodes.node2.options];
  assert.deepEqual(settingsIn(room.model().view), settingsIn(view));
});

test('manual timers are a changed setting, which Restore defaults switches back', async () => {
  const room = await openSettings();
  await room.run({ option: { timers: 'manual' } });
  assert.deepEqual(changedLabels(room.model()), ['Timers']);
  await room.run(...restoreCommands(room.model()));
  assert.deepEqual([changedLabels(room.model()), room.model().view.options.timers], [[], 'auto']);
});
