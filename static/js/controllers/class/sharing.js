/** Tells the room what the teacher is looking at: the event, the selection and Inspect. */

/** The minimum interval between two updates, ms. */
const SHARE_INTERVAL = 120;

/**
 * Creates the sender of the teacher's view.
 * @param {import('./actions.js').ClassContext} context
 * @param {import('./actions.js').Presses} presses
 */
export function createViewSharing({ store, player, lessonPlayer, uiState, room, classroom, schedule }, presses) {
  /** Whether the view results from this user's actions, and not from following the room. */
  let isOwn = false;
  /** The last position sent, as JSON. */
  let lastSent = '';
  let throttled = false;
  /** The version with which the class catches up with this page. */
  let ownVersion = -1;

  /** @returns {import('../../store/classroom.js').TeacherPosition} */
  function currentPosition() {
    const lesson = store.lesson();
    const aside = lessonPlayer.aside();
    const target = aside ? aside.from : player.target();
    const replaysFrom = player.replaysFrom();
    const end = !lesson && (target === null || target >= player.journal().last());
    return {
      lesson: classroom().lesson,
      branch: store.active(),
      seq: end ? null : target,
      ...(lesson && { step: lessonPlayer.step(), ended: lessonPlayer.ended(), goes: player.moving() && !aside }),
      ...(uiState.stops && player.moving() && { replays: true }),
      ...(uiState.steppedFrom !== null && { steppedFrom: uiState.steppedFrom }),
      ...(replaysFrom !== null && { replaysFrom }),
      ...player.speed(),
      outcome: aside ? aside.step : null,
      selection: uiState.selection,
      why: uiState.question,
      tab: uiState.tab,
      inspect: uiState.inspect,
      override: uiState.override,
      compare: uiState.compare,
    };
  }

  /** Takes the class to this page's step, as after a move by the timeline or autoplay. */
  function bringClass() {
    if (presses.isPending()) return;
    const { progress, poll, challenge } = classroom();
    const step = lessonPlayer.step();
    ownVersion = (progress?.version ?? 0) + 1;
    if (lessonPlayer.playing() && progress?.step === step - 1 && !poll?.open && !challenge) presses.press('forward');
    else presses.press('go', step + Number(lessonPlayer.ended()));
  }

  /** Sends the view if it has changed. An action's result can take several frames, so call this on each. */
  function share() {
    const { taught, progress, teacherPosition, people = 0 } = classroom();
    const hasAudience = store.role() === 'presenter' && uiState.connection === 'open' && (taught || people > 0);
    if (!isOwn || !hasAudience || presses.isPending()) return;
    const version = progress?.version ?? 0;
    if ((teacherPosition?.version ?? version) !== version) return; // Half of a change has yet to arrive.
    const place = currentPosition();
    if (taught && Number(place.step) >= 0 && (place.step !== progress?.step || place.ended !== progress?.ended)) {
      bringClass();
      return;
    }
    const request = { place, ...(taught && { version }) };
    if (throttled || JSON.stringify(request) === lastSent) return;
    lastSent = JSON.stringify(request);
    throttled = true;
    schedule(() => {
      throttled = false;
      share();
    }, SHARE_INTERVAL);
    room.ask('show', request).catch(() => (lastSent = '')); // Retry on the next frame.
  }

  return {
    share,
    bringClass,
    /**
     * Returns whether a position only repeats what this page has sent.
     * @param {import('../../store/classroom.js').TeacherPosition} position
     * @param {string|null} self
     */
    isEcho: ({ by, version }, self) => isOwn && (by ? by === self : version === ownVersion),
    isOwn: () => isOwn,
    /** @param {boolean} own */
    setOwn(own) {
      isOwn = own;
      lastSent = '';
    },
  };
}
