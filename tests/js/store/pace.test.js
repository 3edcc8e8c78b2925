import assert from 'node:assert/strict';

import { frameAt, frameCount } from '../../../static/js/features/export/video.js';
import { idleStretches } from '../../../static/js/queries/run/idle_stretch.js';
import { runOf } from '../../../static/js/queries/run/steps.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { fastForwardLegs, narratedRate } from '../../../static/js/store/pace.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { openBareRoom } from '../room_page.js';
import { test } from '../suite.js';

const WRITE = { write: { key: 'x', value: 1 } };

/** Elects a leader, and then runs the commands. `from` is the last event before them. */
async function record(commands, sandbox = {}) {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 7, ...sandbox } });
  await room.run({ advance: 1000 });
  const journal = room.store.journal();
  const from = journal.last();
  await room.run(...commands);
  const { protocol } = room.model();
  const stretches = [...idleStretches(runOf(journal, protocol), from, journal.last())];
  return { journal, protocol, from, stretches, span: { p0: journal.pOf(from), p1: journal.end() } };
}

test.slow('an idle stretch has more than three rounds of heartbeats', async () => {
  assert.equal((await record([{ advance: 150 }])).stretches.length, 0);
  assert.equal((await record([{ advance: 200 }])).stretches.length, 1);
});

for (const sandbox of [{}, { options: { check_quorum: true } }, { protocol: 'multipaxos' }, { protocol: 'zab' }]) {
  test.slow(`only a write divides the idle time of ${JSON.stringify(sandbox)}`, async () => {
    const { journal, from, stretches } = await record([{ advance: 1000 }, WRITE, { advance: 1000 }], sandbox);
    const moments = journal.story.moments.filter(({ seq }) => seq > from);
    assert.equal(stretches.length, 2);
    assert.ok(stretches[0].end < moments[0].seq && moments.at(-1).seq < stretches[1].start);
  });
}

test('a video shows the first round, and marks the frames that cross the rest', async () => {
  const { journal, protocol, span, stretches } = await record([{ advance: 3000 }, WRITE]);
  const clip = { span, rate: 1 / 20, legs: fastForwardLegs(journal, protocol, span, 1 / 20) };
  const frames = Array.from({ length: frameCount(clip) }, (_, index) => frameAt(clip, index));
  const marked = frames.filter(({ isFastForward }) => isFastForward);
  assert.ok(frames.length < 100 && marked.length > 10 && marked.length <= 20);
  assert.ok(marked[0].p >= journal.pOf(stretches[0].secondRound));
  assert.ok(marked.at(-1).p < span.p1 - 20_000);
  assert.deepEqual([frames[0].p, frames.at(-1).p], [span.p0, span.p1]);
});

test("a lesson's step skips idle time only if the lesson asks for it", async () => {
  const { journal, protocol, from } = await record([{ crash: 'leader' }, { advance: 3000 }, WRITE]);
  const steps = [
    { start: 1, end: from },
    { start: from + 1, end: journal.last() },
  ];
  const durations = [{ steps }, { steps, skipsIdle: true }].map((lesson) => {
    const player = createPlayer(journal, 1 / 50, undefined, () => protocol);
    const lessonPlayer = createLessonPlayer(player, () => lesson, Boolean);
    lessonPlayer.go(0);
    lessonPlayer.next(0);
    let now = 0;
    let hasSkipped = false;
    while (player.moving()) {
      player.tick((now += 100));
      hasSkipped ||= Boolean(player.leg()?.isFastForward);
    }
    assert.deepEqual([player.seq(), hasSkipped], [journal.last(), Boolean(lesson.skipsIdle)]);
    return now;
  });
  assert.ok(durations[0] >= 20_000 && durations[1] < 9000, String(durations));
});

test("slow motion does not stretch the pause before a second write's command", async () => {
  const { journal } = await record([WRITE, { advance: 5 }, WRITE]);
  const [first, second] = journal.story.moments.slice(-2);
  const rateAt = (p) => narratedRate(journal, journal.seqAt(p), p, 1 / 20);
  assert.equal(rateAt(journal.pOf(first.seq) + 5000), 1 / 100);
  assert.equal(rateAt(journal.pOf(second.seq) - 1000), 1 / 20);
});
