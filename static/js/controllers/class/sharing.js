/** Tells the room what the teacher is looking at: the event, the selection and Inspect. */

/** The minimum interval between two updates, ms. */
const SHARE_INTERVAL = 120;

/**
 * Creates the sender of the teacher's view.
 * @param {import('./actions.js').ClassContext} context
 * @param {import('./actions.js').Presses} presses
 */
export function createViewSharing({ store, player, lessonPlayer, uiState, room, classroom, schedule }, presses) {
  /** Whether this user's own action produced the view. A view that only follows the room is not sent back to it. */
  let isOwn = false;
  /** The last position sent, as JSON. */
  let lastSent = '';
  let throttled = false;
  /** The progress version that the room will have after the press from `bringClass`. It identifies the echo. */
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
      ...(uiState.slide !== null && { slide: uiState.slide }),
      ...(uiState.pictureOnly && { pictureOnly: true }),
      ...(classroom().asksForSummary && { asksForSummary: true }),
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

  /**
   * Sends the press that moves the class to this page's step, for example after the timeline or autoplay changed it.
   */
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
    // The room sends its progress and its position separately. Wait until both have the same version.
    if ((teacherPosition?.version ?? version) !== version) return;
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
     * Returns whether a position from the room is the echo of this page's own move, and so need not be followed.
     * @param {import('../../store/classroom.js').TeacherPosition} position
     * @param {string|null} self This page's id.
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
