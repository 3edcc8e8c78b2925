/** Plays a proof step by step, and waits after each step for as long as its sentences take to read. */

import { createLessonPlayer } from '../../store/lesson_player.js';
import { createModel, createUiState } from '../../store/model.js';
import { createPlayer } from '../../store/player.js';
import { createStore } from '../../store/store.js';
import { proofSteps } from './proof_steps.js';

/** @typedef {Pick<import('../../types.js').Opened, 'session'|'events'> & {start: number}} ProofRun */

/** The playback rate, in virtual seconds per real second. A message travels for about a second. */
const RATE = 1 / 70;

/** The longest movement between two steps, ms. */
const MAX_MOVE = 3000;

/** How long the starting state is shown, ms. */
const START_TIME = 2000;

/** The wait after a step, ms. It grows with each byte of UTF-8, so a Chinese character counts as three letters. */
const READING_TIME = Object.freeze({ least: 900, perByte: 22, most: 4500 });

/**
 * Creates the player of a proof, which is playing from its start.
 * @param {ProofRun} run
 * @param {import('../../types.js').Model['explain']} explain
 * @param {() => boolean} prefersReducedMotion If it returns true, the player jumps from step to step.
 * @param {boolean} [isDetailed] Whether it stops at every decision.
 */
export function createProofPlayer(run, explain, prefersReducedMotion, isDetailed) {
  const store = createStore();
  store.preview(run, 'viewer');
  const player = createPlayer(store.journal(), RATE, prefersReducedMotion);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => true);
  const uiState = createUiState();
  uiState.override = { step: -1, arrangement: 'rows', violated: true };
  const steps = proofSteps(run, explain, isDetailed);
  const last = steps.length - 1;
  /** The latest step that the cursor has reached. */
  let step = 0;
  let playing = true;
  /** When the cursor leaves the step, ms of wall time; null until the step has been drawn. @type {number|null} */
  let leavesAt = null;

  const sentences = () => steps[step].narrated.flatMap((event) => explain(event) ?? []);

  function readingTime() {
    if (step === 0) return START_TIME;
    const { least, perByte, most } = READING_TIME;
    const isRepeated = steps[step].narrated === steps[step - 1]?.narrated;
    const words = isRepeated ? '' : sentences().reduce((all, { text }) => all + text, '');
    return Math.min(most, least + perByte * new TextEncoder().encode(words).length);
  }

  /** @param {number} index */
  function reach(index) {
    step = index;
    leavesAt = null;
    playing &&= step < last;
  }

  /** Jumps to a step and pauses. @param {number} index */
  function go(index) {
    playing = false;
    reach(Math.max(0, Math.min(last, index)));
    player.seekSeq(steps[step].seq);
  }

  function replay() {
    go(0);
    playing = true;
  }

  replay();

  return {
    last,
    step: () => step,
    playing: () => playing,
    sentences,
    go,
    replay,
    /** Pauses or resumes, or replays a proof that has ended. */
    toggle() {
      if (step === last) return replay();
      playing = !playing;
      leavesAt = 0;
      player.halt();
    },
    /** Advances playback, and returns whether it needs another frame. @param {number} now */
    tick(now) {
      player.tick(now);
      leavesAt ??= now + readingTime();
      if (playing && !player.moving() && now >= leavesAt) {
        player.moveTo(steps[step + 1].seq, now, { maxDuration: MAX_MOVE, arrived: () => reach(step + 1) });
      }
      return playing || player.fading();
    },
    model: () => createModel(store, player, lessonPlayer, uiState, explain),
  };
}
