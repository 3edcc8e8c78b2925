/** Opens a class's room from the Teach page, which has no stage, and shows the "Start a class" dialog for it. */

import { createTeachPanel } from '../features/classroom/panel.js';
import { language, t } from '../lib/i18n.js';
import { leaveOnSignOut, rememberClaimed, rememberEnded, rememberTaught } from '../saved/taught_rooms.js';
import { urlOf } from '../lib/urls.js';
import { createReloadStorage } from '../saved/reload_memory.js';
import { createRoom } from '../net/room.js';
import { createLink } from '../net/socket.js';
import { emptyClassroom, needsSignIn } from '../store/classroom.js';
import { dateNow } from '../store/clock.js';
import { createStore } from '../store/store.js';
import { askToChoose } from '../ui/choice_dialog.js';

/**
 * @typedef {object} ClassChoice
 * @property {{lesson: string}|{draft: string}} fresh What the room starts with.
 * @property {import('./lecture_check.js').ClassPlan} [plan] A lecture's lessons.
 * @property {string} [title] Defaults to the lesson's title.
 */

/**
 * @typedef {object} OpenClass
 * @property {string} choice The ClassChoice, as JSON.
 * @property {import('../features/classroom/panel.js').ClassModel} model
 * @property {import('../net/room.js').Room['ask']} ask
 * @property {() => void} leave Disconnects from the room, which stays open.
 */

/** @type {OpenClass} */
let current;
/** @type {ReturnType<typeof createTeachPanel>|undefined} */
let panel;

const changed = () => panel?.update(current.model);

/** Handles the dialog's actions. Those that need the room page go there. @type {import('../types.js').Dispatch} */
function dispatch(action) {
  if (action.type === 'allowClass') {
    panel?.report(current.ask('allow', { acts: action.acts }));
    return;
  }
  const screen = action.type === 'project' ? 'projector' : 'report';
  location.assign(urlOf(`/room/${encodeURIComponent(String(current.model.room))}?screen=${screen}`));
}

/**
 * Creates a room and gives it a join code. Rejects with a user-facing message.
 * @param {ClassChoice} choice
 * @returns {Promise<OpenClass>}
 */
async function openClass(choice) {
  const link = createLink(() => {});
  const store = createStore();
  /** @type {OpenClass['model']} */
  const model = { room: null, connection: 'connecting', classroom: emptyClassroom(), session: { title: '' } };

  /** @param {Partial<import('../store/classroom.js').ClassState>} [state] */
  function classChanged(state) {
    Object.assign(model.classroom, state);
    if (state?.ended) {
      rememberEnded(String(model.room));
      panel?.root.close();
    }
    changed();
  }

  try {
    /** @type {import('../net/room.js').Room} */
    const room = await new Promise((resolve, reject) => {
      const ignore = () => {};
      const joining = createRoom(
        link,
        store,
        { room: null, token: null, fresh: choice.fresh },
        {
          opened(answer) {
            if (answer.token) createReloadStorage('teach').saveToken(answer.room, answer.token);
            model.room = answer.room;
            classChanged(answer.class);
            resolve(joining);
          },
          connection(connection, message) {
            model.connection = connection;
            if (message) reject(new Error(message));
            changed();
          },
          classChanged,
          grew: ignore,
          switched: ignore,
          playing: ignore,
          notice: ignore,
        },
      );
      joining.start();
    });
    if (store.session()?.challenge) throw new Error(t('teach.single.challenge'));
    if (choice.plan) await room.ask('plan', { ...choice.plan, language: language() });
    const { code } = await room.ask('teach', { on: true, title: choice.title, language: language() });
    classChanged({ taught: true, code });
    model.session.title = choice.title ?? store.session()?.title ?? '';
    rememberTaught(String(model.room), model.session.title, dateNow(), code);
    if (model.classroom.byTeacher) rememberClaimed(String(model.room));
    return { choice: JSON.stringify(choice), model, ask: room.ask, leave: link.stop };
  } catch (error) {
    link.stop();
    throw error;
  }
}

/**
 * Asks whether to continue the open class.
 * @returns {Promise<string>} "continue" or "new", or '' if the teacher dismisses the question.
 */
function askToContinue() {
  const labels = { continue: t('teach.open.continue'), new: t('teach.open.new') };
  return askToChoose(t('teach.open'), t('teach.open.hint'), labels);
}

/**
 * Shows the dialog for a new class. If the last one has the same choice and is still open, offers to continue it.
 * Rejects with a user-facing message.
 * @param {ClassChoice} choice
 */
export async function startClass(choice) {
  const canContinue = () =>
    current?.choice === JSON.stringify(choice) && !current.model.classroom.ended && current.model.connection !== 'gone';
  const answer = canContinue() ? await askToContinue() : 'new';
  if (!answer) return;
  // Another device may have ended the class in the meantime.
  if (answer === 'new' || !canContinue()) {
    const opened = await openClass(choice);
    current?.leave();
    current = opened;
  }
  if (!panel) {
    panel = createTeachPanel({
      model: () => current.model,
      ask: (...request) => current.ask(...request),
      dispatch,
      changed,
    });
    leaveOnSignOut(() => needsSignIn(current.model.classroom));
  }
  if (!panel.root.isConnected) document.body.append(panel.root);
  panel.show();
}
