/** Moves this page to the class's position. */

import { playToStop } from '../playback.js';
import { fetchAndSeek } from '../earlier_events.js';

/** The maximum time that a page takes to catch up with the teacher, ms. */
const MAX_CATCH_UP_TIME = 900;

/**
 * Creates the function that moves the cursor, the selection and Inspect to the class's position.
 * @param {import('./actions.js').ClassContext} context
 */
export function createFollower(context) {
  const { store, player, lessonPlayer, uiState, room, now, changed, classroom, handlers } = context;

  /**
   * Shows the teacher's step, prediction outcome or summary. It animates a step only if the teacher is playing it and
   * this page is at the end of the previous one. Otherwise it jumps.
   * @param {import('../../store/classroom.js').TeacherPosition} position
   */
  function followInLesson(position) {
    const lesson = store.lesson();
    const step = position.step ?? 0;
    if (!lesson) return;
    const end = lesson.steps[step]?.end;
    if (position.outcome !== null) {
      if (lessonPlayer.aside()?.step === position.outcome) return;
      lessonPlayer.go(position.outcome);
      handlers.outcome({ type: 'outcome', step: position.outcome });
      return;
    }
    if (lessonPlayer.aside()) lessonPlayer.rejoin();
    if (position.ended) {
      if (lessonPlayer.ended()) return;
      lessonPlayer.go(lesson.steps.length - 1);
      lessonPlayer.next(now());
    } else if (position.seq !== end) {
      player.seekSeq(position.seq ?? lesson.steps[step].end);
      lessonPlayer.locate(step);
    } else if (lessonPlayer.step() === step && (player.target() === end || player.seq() === end)) {
      if (lessonPlayer.ended() || (!position.goes && player.moving())) lessonPlayer.go(step);
    } else if (position.goes && lessonPlayer.step() === step - 1 && !lessonPlayer.partway()) {
      lessonPlayer.next(now());
    } else {
      lessonPlayer.go(step);
    }
  }

  /**
   * Plays the teacher's narrated replay from event `from`. The teacher sends a new `from` each time the replay waits at
   * a moment, so the pages cannot drift apart.
   * @param {import('../../store/classroom.js').TeacherPosition} position
   * @param {number} from
   */
  async function followReplay(position, from) {
    if (player.replaysFrom() === from) return;
    await fetchAndSeek(context, from);
    if (classroom().teacherPosition !== position) return;
    player.moveTo(position.seq ?? player.journal().last(), now(), { narrates: true, plays: true });
  }

  async function follow() {
    const { teacherPosition: position, progress } = classroom();
    if (!position) {
      lessonPlayer.go(progress?.step ?? -1);
      return;
    }
    if (position.branch !== store.active()) {
      // The branch has not arrived yet, or was deleted.
      if (!store.branches().some(({ id }) => id === position.branch)) return;
      await room.visit(position.branch);
      if (classroom().teacherPosition !== position) {
        await follow(); // The teacher moved in the meantime.
        return;
      }
    }
    const { rate, narrated } = position.seq === null && store.playing().on ? store.playing() : position;
    if (rate !== player.rate() || narrated !== player.speed().narrated) player.setRate(rate, now(), narrated);
    if (store.lesson()) followInLesson(position);
    else if (position.replaysFrom !== undefined) await followReplay(position, position.replaysFrom);
    else if (position.replays && Number(position.seq) > player.seq()) playToStop(context, Number(position.seq));
    else if (position.seq !== null) void fetchAndSeek(context, position.seq);
    else if (store.playing().on) player.live(now());
    else if (player.seq() < player.journal().last())
      player.moveTo(player.journal().last(), now(), { maxDuration: MAX_CATCH_UP_TIME });
    uiState.steppedFrom = position.steppedFrom ?? null;
    if (!classroom().selecting) uiState.selection = position.selection;
    if (JSON.stringify(position.why) !== JSON.stringify(uiState.question)) {
      if (position.why) handlers.why({ type: 'why', question: position.why });
      else uiState.question = null;
    }
    if (position.tab) uiState.tab = position.tab;
    uiState.inspect = position.inspect ?? uiState.inspect;
    // Students look at the projector, and their phones stay free for the cluster.
    if (store.role() === 'presenter' || classroom().projecting) uiState.slide = position.slide ?? null;
    if (position.by) uiState.pictureOnly = Boolean(position.pictureOnly);
    if (position.by) context.update({ asksForSummary: Boolean(position.asksForSummary) });
    uiState.override = position.override ?? null;
    // A position without `by` comes from the room, which does not know that a step may open a comparison by itself. So
    // only a position from a teacher's page may close one.
    if ((position.compare || position.by) && position.compare !== uiState.compare)
      context.compareWith(position.compare);
    changed();
  }

  return () => void follow().catch(context.showError);
}
