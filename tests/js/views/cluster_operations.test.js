// Membership, disks, clients and an administrator's actions, through the menus and forms.

import assert from 'node:assert/strict';

import { createPhrases } from '../../../static/js/queries/words/phrases.js';
import { openDropdown } from '../../../static/js/ui/dropdown.js';
import { createLogs } from '../../../static/js/views/inspect/logs/logs.js';
import { createCaption } from '../../../static/js/views/story/caption.js';
import { PHRASES } from '../english.js';
import { findButton, startPages } from '../playback/pages.js';
import { all, button, control, fill, nodes, openRoom, texts } from '../room_page.js';
import { test } from '../suite.js';

/** Opens a sandbox in which node1 leads, and every node has committed its first entry. */
async function committed(options, size = 3) {
  const room = await openRoom({ sandbox: { nodes: size, seed: 1, options: { noop_on_election: true, ...options } } });
  await room.run({ timeout: 'node1' }, { advance: 200 });
  assert.equal(nodes('commit 1').length, size);
  return room;
}

/** Creates a view that the room lacks, and returns its element with the room's present state drawn. */
function drawView(create, room) {
  const root = document.createElement('div');
  create(root, () => {}).update(room.model(), null);
  return root;
}

test.slow('joint consensus is labeled while it lasts', async () => {
  const room = await committed({ membership: 'joint', leader_stickiness: true }, 5);
  const leaving = ['node4', 'node5'];
  const labels = () => all('.stage-joint', drawView(createCaption, room)).map(({ title }) => title);
  const countLeaving = (trait) => leaving.flatMap((id) => nodes(id, trait)).length;
  await room.tool('Change membership…');
  for (const id of leaving) control(id).click();
  assert.equal(await room.submit(), '');
  assert.match(labels().join(), /^Joint consensus/);
  assert.equal(countLeaving('leaving'), 2);

  await room.run({ advance: 200 });
  assert.equal(nodes('node1', 'commit 3').length, 1);
  assert.deepEqual(labels(), []);
  assert.equal(countLeaving('not a member'), 2);
});

test.slow('a disk stalls and resumes', async () => {
  const room = await committed();
  assert.deepEqual(nodes('disk stalled'), []);
  await room.doToNode('node2', 'Stall disk');
  assert.equal(nodes('node2', 'disk stalled').length, 1);
  await room.doToNode('node2', 'Resume disk');
  assert.deepEqual(nodes('disk stalled'), []);
});

test.slow('a compacted log shows one snapshot cell', async () => {
  const room = await committed();
  const compacted = () =>
    all('td[data-log]', drawView(createLogs, room))
      .filter((cell) => cell.textContent.includes('snapshot'))
      .map((cell) => cell.dataset.log);
  await room.doToNode('node2', 'Compact log');
  assert.deepEqual(compacted(), ['node2']);
  assert.match(texts('[data-node-line="node2"]')[0], /\(snapshot 1–1\)/);
  await room.doToNode('node1', 'Compact log');
  assert.deepEqual(compacted(), ['node1', 'node2']);
});

test.slow('an automatic client retries until it finds the leader', async () => {
  const room = await committed();
  openDropdown('choose-write-tool', {});
  await room.press('Client…');
  fill('retries', 'automatic');
  fill('client', 'ann');
  fill('timeout (ms)', '100');
  fill('attempts', '0');
  assert.match(await room.submit(), /from 1 to 100/);
  fill('attempts', '5');
  fill('to', 'node2');
  assert.equal(await room.submit(), '');
  assert.equal(room.model().view.clients.ann?.to, 'node2');
  await room.run({ advance: 500 });
  const { outcome, to } = room.model().view.clients.ann;
  assert.deepEqual([outcome, to], ['ok', 'node1']);
});

test.slow('leadership is transferred from the menu of either node', async () => {
  const room = await committed();
  await room.doToNode('node1', 'Transfer leadership to…');
  fill('to', 'node3');
  await room.submit();
  assert.equal(nodes('node1', 'leader → node3').length, 1);
  await room.run({ advance: 200 });
  assert.equal(nodes('node3', 'leader', 'term 2').length, 1);
  await room.doToNode('node1', 'Transfer leadership to this node');
  assert.equal(nodes('node3', 'leader → node1').length, 1);
});

test.slow("a node's own options are set from its menu, and listed in the settings", async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.doToNode('node2', 'Node options…');
  control('PreVote').click();
  await room.press('Apply options');
  assert.equal(room.model().view.nodes.node2.options?.pre_vote, true);
  room.openSettings();
  room.draw();
  assert.ok(texts('.settings *').includes('node2: PreVote on'));
});

test.slow('a disk is backed up and restored, and the story says so', async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.doToNode('node2', 'Back up disk');
  await room.doToNode('node2', 'Restore disk from backup');
  assert.ok(room.model().events.some(({ data }) => data.command?.restore === 'node2'));
  assert.match(createPhrases(PHRASES.en)(room.model().moments.at(-1)).text, /node2.*backup/);
});

test.slow('a new cluster is forced after a warning that it is not needed', async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.doToNode('node1', 'Force a new cluster…');
  await button('Force new cluster');
  assert.match(texts('#stage form').join(), /you do not need to force a new cluster/);
  await room.submit();
  assert.equal(nodes('node1', 'leader', 'term 1').length, 1);
});

test.slow('the banner of a refused membership change offers the write that it needs', async (context) => {
  const room = await startPages(context);
  const page = await room.open({ sandbox: { nodes: 3, seed: 1 } }, { views: ['status'] });
  await page.act('pause');
  await page.run({ timeout: 'node1' }, { settle: true });
  await page.act('command', { command: { crash: 'node9' } });
  assert.ok(page.model().error);
  assert.ok(!findButton('Write'));
  await page.act('command', { command: { remove_node: 'node3' } });
  await room.press('Write x=1');
  await page.run({ settle: true }, { remove_node: 'node3' });
});

test.slow('a proposer takes a whole ballot number from its menu, and its value is chosen', async () => {
  const roles = { proposers: ['node1', 'node2'], acceptors: ['node3', 'node4', 'node5'] };
  const room = await openRoom({ sandbox: { protocol: 'paxos', nodes: 5, seed: 1, options: roles } });
  await room.doToNode('node2', 'Propose with ballot…');
  await button('Propose', document.getElementById('stage'));
  fill('ballot', '1.5');
  assert.match(await room.submit(), /^Enter a ballot from 1/);
  fill('ballot', '4');
  fill('value', 'B');
  assert.equal(await room.submit(), '');
  assert.equal(room.model().view.nodes.node2.term, 4);
  await room.run({ settle: true });
  assert.match(texts('#stage .chosen').join(), /x=BChosen in ballot 4/);
});
