/** Handles the teacher's actions that start a class, turn the projector on or off, or open a poll or a challenge. */

import { language } from '../../lib/i18n.js';
import { plannedLessons } from '../../queries/lesson/lesson_plan.js';
import { readStored, tabStorage, writeStored } from '../../lib/storage.js';
import { rememberClaimed, rememberPresented, rememberTaught } from '../../saved/taught_rooms.js';
import { dateNow } from '../../store/clock.js';

/** Returns whether this tab was presenting a room before a reload. @param {string} room */
export const wasProjecting = (room) => readStored(`raftviz:projecting:${room}`, tabStorage) === 'on';

/**
 * Creates the teacher's handlers.
 * @param {import('./actions.js').ClassContext} context
 * @param {import('./actions.js').Presses['press']} press
 * @param {{onAudienceChanged: () => void, bringClass: () => void}} page
 */
export function createClassRequests(context, press, { onAudienceChanged, bringClass }) {
  const { store, lessonPlayer, uiState, room, classroom, update, showError, showDialog } = context;
  /** Whether this page started the class and has not shown the join screen yet. */
  let isNewClass = false;

  /** @param {Parameters<typeof room.ask>} request */
  const send = (...request) => void room.ask(...request).catch(showError);

  async function startClass() {
    lessonPlayer.rejoin(); // A previewed outcome would give the answer away.
    if (context.lessons) {
      const { createClassPlan } = await import('../lecture_check.js');
      const plan = { ...(await createClassPlan(context.lessons)), own: plannedLessons()?.isOwn };
      await room.ask('plan', { ...plan, language: language() }).catch(showError);
    }
    const { code } = await room.ask('teach', { on: true, language: language() });
    update({ taught: true, code });
    onAudienceChanged();
    if (store.lesson() && !classroom().poll) bringClass();
    rememberTaught(String(uiState.room), store.session()?.title ?? '', dateNow(), code);
    if (classroom().byTeacher) rememberClaimed(String(uiState.room));
    isNewClass = true;
    showDialog('teach');
  }

  return /** @satisfies {Partial<import('../dispatch.js').Handlers>} */ ({
    teach: () => (classroom().taught ? showDialog('teach') : void startClass().catch(showError)),
    composeQuestion: () => showDialog('compose'),
    chooseChallenge: () => showDialog('challenge'),
    chooseLesson: () => showDialog('lesson'),
    showReport: () => showDialog('report'),
    endClass: () => showDialog('end'),
    project({ on, greet = false }) {
      if (store.role() !== 'presenter') return;
      const { taught, joining, projecting } = classroom();
      if (!taught && on !== projecting) lessonPlayer.rejoin();
      writeStored(`raftviz:projecting:${uiState.room}`, on ? 'on' : null, tabStorage);
      if (on) rememberPresented();
      update({ projecting: on });
      onAudienceChanged();
      if (on && greet && isNewClass) press('join');
      else if (!on && joining) press('unjoin');
      isNewClass = false;
      if (on) uiState.selection = null;
    },
    setChallenge({ id }) {
      const { challenge } = classroom();
      if (id !== null) send('assign', { challenge: id, language: language() });
      else if (challenge) send('unassign', { assignment: challenge.id });
    },
    showSolution({ number }) {
      const assignment = classroom().challenge?.id;
      if (assignment) send('replay', { assignment, ...(number !== null && { solution: number }) });
    },
    askClass: ({ question }) => send('ask', { question }),
    askPractice: ({ kind }) => send('ask', { practice: kind, language: language() }),
    allowClass({ acts }) {
      // Revealed results would hide the invitation to act, on the projector and on the phones.
      const isGranting = acts.some((act) => !classroom().acts.includes(act));
      if (isGranting && classroom().question?.open === false) press('dismiss');
      send('allow', { acts });
    },
  });
}
