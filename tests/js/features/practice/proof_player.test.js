import assert from 'node:assert/strict';
import { PHRASES } from '../../english.js';
import { recorded } from '../../recorded.js';
import { test } from '../../suite.js';

const { createProofPlayer } = await import('../../../../static/js/features/practice/proof_player.js');
const { proofSteps } = await import('../../../../static/js/features/practice/proof_steps.js');
const { createPhrases } = await import('../../../../static/js/queries/words/phrases.js');

const { session, events } = recorded('election');
const start = events.findIndex(({ kind, seq }) => kind === 'command' && seq > 1);
const end = events.findIndex(({ kind, data }) => kind === 'role_changed' && data.to === 'leader') + 1;
const run = { session: { ...session, kind: 'sandbox', lesson: undefined }, events: events.slice(0, end), start };
const explain = createPhrases(PHRASES.en);

/** Runs frames 100 ms apart until the player rests, and returns the event that each one showed. */
function play(player, from = 0, frames = 2000) {
  const shown = [];
  for (let now = from; shown.length < frames && player.tick(now); now += 100) shown.push(player.model().seq);
  return shown;
}

test('a proof stops at each vote, and ends with the outcome', () => {
  const kinds = proofSteps(run, explain).map(({ narrated }) => narrated.map(({ kind }) => kind));
  assert.deepEqual(kinds[0], []);
  assert.ok(kinds.filter((each) => each.includes('voted')).length >= 2);
  assert.equal(kinds.at(-1).at(-1), 'role_changed');
});

test('a long run keeps its major events, and the details only near its end', () => {
  const long = { events: recorded('partition').events, start: 1 };
  const early = proofSteps(long, explain).slice(1, -13);
  assert.ok(early.length > 0);
  assert.ok(early.every(({ narrated }) => narrated.some(({ kind }) => !['voted', 'log_appended'].includes(kind))));
});

test('a detailed run narrates every vote and every appended entry', () => {
  const long = { events: recorded('partition').events, start: 1 };
  const isKept = ({ kind, say }) => Boolean(say) && ['voted', 'log_appended'].includes(kind);
  const narrated = new Set(proofSteps(long, explain, true).flatMap((step) => step.narrated));
  assert.deepEqual([...narrated].filter(isKept), long.events.filter(isKept));
});

for (const isReduced of [false, true]) {
  test(`each step stays long enough to read, ${isReduced ? 'without' : 'with'} motion`, () => {
    const player = createProofPlayer(run, explain, () => isReduced);
    const stops = proofSteps(run, explain).map(({ seq }) => seq);
    const shown = play(player);
    for (const seq of stops.slice(0, -1)) assert.ok(shown.filter((each) => each === seq).length >= 9);
    if (isReduced) assert.ok(shown.every((seq) => stops.includes(seq)));
    assert.deepEqual([player.model().seq, player.step(), player.playing()], [end, player.last, false]);
    assert.equal(player.model().screen.arrangement, 'rows');
  });
}

test('a proof pauses, steps and replays', () => {
  const player = createProofPlayer(run, explain, () => false);
  play(player, 0, 30);
  player.toggle();
  const { p } = player.model();
  player.tick(60_000);
  assert.equal(player.model().p, p);
  player.go(player.last + 1);
  assert.equal(player.model().seq, end);
  player.toggle();
  assert.deepEqual([player.model().seq, player.playing()], [start, true]);
});
