/**
 * Classroom action handlers. The teacher's page broadcasts its position, and each student's page follows it until the
 * student navigates independently. Questions and answers are also sent to the room from here.
 *
 * @module controllers/class_actions
 */

import { goBackTo } from './earlier_events.js';
import { readStoredValue, tabStorage, writeStoredValue } from '../lib/storage.js';
import { rememberTaught } from '../lib/taught_rooms.js';
import { urlOf } from '../lib/urls.js';
import { t } from '../lib/i18n.js';
import { noClassroom } from '../store/classroom.js';

/** @typedef {import('../lib/dispatch.js').Handlers} Handlers */
/** @typedef {import('../types.js').Action} Action */
/** @typedef {import('../types.js').Model} Model */
/** @typedef {import('../types.js').Opened} Opened */
/** @typedef {import('../store/classroom.js').Place} Place */
/** @typedef {import('../store/classroom.js').Told} Told */
/** @typedef {Exclude<import('../lib/dispatch.js').ClassAction, 'composeQuestion'>} ClassAction */

/** Actions that navigate to another moment or another part of the run. */
const MOVES = /** @type {const} */ ([
  'play',
  'pause',
  'toggle',
  'step',
  'stepBack',
  'toStart',
  'toEnd',
  'nextElection',
  'nextCommit',
  'seek',
  'seekSeq',
  'moment',
  'earlier',
  'lessonStep',
  'next',
  'back',
  'why',
  'ask',
  'observe',
  'branch',
  'undo',
  'redo',
  'compare',
  'leaveCompare',
  'outcome',
  'rejoin',
  'predict',
  'guess',
  'tab',
  'swap',
]);

/** The minimum interval between broadcasts of the teacher's position, ms. */
const TELL_TIME = 120;

/** The maximum time that a page takes to catch up with the teacher, ms. */
const LONGEST = 900;

/**
 * @param {Pick<import('./actions.js').Context, 'store'|'player'|'lessonPlayer'|'uiState'|'room'|'now'|'changed'> & {
 *   keepToken: (room: string, token: string) => void,
 *   compareWith: (what: string|null) => void,
 *   showTeaching: () => void,
 *   leave?: (address: string) => void,
 *   later?: (call: () => void, ms: number) => void,
 * }} context `compareWith(null)` closes the comparison; `showTeaching` opens the teacher's dialog.
 * @param {Omit<Handlers, ClassAction>} handlers The page's handlers, which are extended.
 */
export function withClassActions(context, handlers) {
  const { store, player, lessonPlayer, uiState, room, now, changed } = context;
  const later = context.later ?? ((call, ms) => void setTimeout(call, ms));
  const leave = context.leave ?? ((address) => location.assign(address));
  /** Whether this page was the last presenter to navigate. Only that page broadcasts its position. */
  let leads = true;
  /** The id that the server assigned to this page, used to recognize its own broadcasts. @type {string|null} */
  let self = null;
  /** The last broadcast position, as JSON. */
  let last = '';
  let telling = false;
  /** The steps whose question this page has sent to the class. @type {Set<number>} */
  const asked = new Set();

  const classroom = () => uiState.classroom;

  /** @param {Partial<import('../store/classroom.js').Classroom>} part */
  function amend(part) {
    uiState.classroom = { ...uiState.classroom, ...part };
    changed();
  }

  /** @param {unknown} error */
  function failed(error) {
    uiState.error = error instanceof Error ? error.message : String(error);
    changed();
  }

  /** @returns {Place} */
  function here() {
    const lesson = store.lesson();
    const aside = lessonPlayer.aside();
    const target = aside ? aside.from : player.target();
    const end = !lesson && (target === null || target >= player.journal().last());
    return {
      branch: store.active(),
      seq: end ? null : target,
      ...(lesson && { step: lessonPlayer.step(), ended: lessonPlayer.ended(), goes: player.moving() && !aside }),
      rate: player.rate(),
      outcome: aside ? aside.step : null,
      selection: uiState.selection,
      why: uiState.question,
      tab: uiState.tab,
      swapped: uiState.swapped,
      compare: uiState.compare,
      dismissed: classroom().dismissed,
    };
  }

  function tell() {
    const place = here();
    const text = JSON.stringify(place);
    if (telling || text === last || !leads || store.role() !== 'presenter' || uiState.connection !== 'open') return;
    const { taught, people = 0 } = classroom();
    if (!taught && people === 0) return;
    last = text;
    telling = true;
    later(() => {
      telling = false;
      tell();
    }, TELL_TIME);
    room.ask('show', { place }).catch(() => {
      last = ''; // Retry on the next frame.
    });
  }

  /** Whether this page stopped following only because the student selected something on the stage. */
  let glances = false;

  /**
   * Handles local navigation: a presenter's page starts broadcasting, and a student's page stops following.
   * @param {boolean} [glance]
   */
  function moved(glance = false) {
    if (store.role() === 'presenter') {
      leads = true;
      return;
    }
    const { following } = classroom();
    glances = glance && (following || glances);
    if (following) amend({ following: false });
  }

  /** @param {Place} place */
  function goInLesson(place) {
    const lesson = store.lesson();
    const step = place.step ?? 0;
    if (!lesson) return;
    const end = lesson.steps[step]?.end;
    if (place.outcome !== null) {
      if (lessonPlayer.aside()?.step === place.outcome) return;
      lessonPlayer.go(place.outcome);
      handlers.outcome({ type: 'outcome', step: place.outcome });
      return;
    }
    if (lessonPlayer.aside()) lessonPlayer.rejoin();
    if (place.ended) {
      if (lessonPlayer.ended()) return;
      lessonPlayer.go(lesson.steps.length - 1);
      lessonPlayer.next(now());
    } else if (place.seq !== end) {
      player.seekSeq(place.seq ?? lesson.steps[step].end);
      lessonPlayer.locate(step);
    } else if (lessonPlayer.step() === step && (player.target() === end || player.seq() === end)) {
      if (lessonPlayer.ended()) lessonPlayer.go(step);
    } else if (place.goes && lessonPlayer.step() === step - 1 && !player.moving()) {
      lessonPlayer.next(now());
    } else {
      lessonPlayer.go(step);
    }
  }

  /** Moves to the teacher's position. */
  async function follow() {
    const { place } = classroom();
    if (!place) return;
    if (place.branch !== store.active()) {
      // The branch has not arrived yet, or was deleted.
      if (!store.branches().some(({ id }) => id === place.branch)) return;
      await room.visit(place.branch);
      if (classroom().place !== place) {
        await follow(); // The teacher moved in the meantime.
        return;
      }
    }
    if (place.rate !== player.rate()) player.setRate(place.rate, now());
    if (store.lesson()) goInLesson(place);
    else if (place.seq !== null) void goBackTo(context, place.seq);
    else if (store.playing().on) player.live(now());
    else if (player.seq() < player.journal().last())
      player.moveTo(player.journal().last(), now(), { longest: LONGEST });
    uiState.selection = place.selection;
    if (JSON.stringify(place.why) !== JSON.stringify(uiState.question)) {
      if (place.why) handlers.why({ type: 'why', question: place.why });
      else uiState.question = null;
    }
    if (place.tab) uiState.tab = place.tab;
    uiState.swapped = place.swapped ?? null;
    if (place.compare !== uiState.compare) context.compareWith(place.compare);
    changed();
  }

  /** @param {Place} place */
  function placed(place) {
    amend({ place, dismissed: Math.max(classroom().dismissed, place.dismissed ?? 0) });
    if (self !== null && place.by === self) return;
    if (store.role() === 'presenter') {
      leads = false;
      last = '';
    } else if (!classroom().following) {
      return;
    }
    follow().catch(failed);
  }

  /** @returns {import('../store/classroom.js').ClassQuestion|null} */
  const question = () => classroom().question;

  /**
   * @param {import('../store/classroom.js').ClassQuestion} asked
   * @returns {boolean} Whether any student has answered.
   */
  const answered = ({ counts = [] }) => counts.some((count) => count > 0);

  /** Sends the current step's question to the class, if the step has one. @param {Model} model */
  function askAtStep({ lesson, step, playing, answers }) {
    const { taught, people = 0 } = classroom();
    if (!taught || people === 0 || !leads || !lesson || playing || String(step) in answers || asked.has(step)) return;
    const each = lesson.steps[step];
    const kind = each?.ask ? 'ask' : each?.predict ? 'predict' : null;
    const now = question();
    if (!kind || (now?.step === step && now.kind === kind && (now.open || answered(now)))) return;
    asked.add(step);
    const { question: text, choices, answer } = /** @type {any} */ (each[kind]);
    const right = choices.indexOf(answer);
    room.ask('ask', { question: { text, choices, kind, step, ...(right >= 0 && { right }) } }).catch(failed);
  }

  /** @type {Pick<Handlers, ClassAction>} */
  const own = {
    tab({ id }) {
      uiState.tab = id;
    },
    teach() {
      const { taught } = classroom();
      if (taught) {
        context.showTeaching();
        return;
      }
      room
        .ask('teach', { on: true })
        .then(({ code }) => {
          amend({ taught: true, code });
          rememberTaught(String(uiState.room), store.session()?.title ?? '');
          context.showTeaching();
        })
        .catch(failed);
    },
    endClass() {
      room
        .ask('delete')
        .then(() => {
          rememberTaught(String(uiState.room));
          leave(urlOf('/'));
        })
        .catch(failed);
    },
    followClass() {
      glances = false;
      amend({ following: true });
      follow().catch(failed);
    },
    tryHere() {
      const seq = lessonPlayer.aside()?.from ?? player.seq();
      room
        .ask('copy', { at: { branch: store.active(), seq: Math.max(1, seq) } })
        .then(({ room: copy, token }) => {
          context.keepToken(copy, token);
          leave(urlOf(`/room/${encodeURIComponent(copy)}?class=${encodeURIComponent(String(uiState.room))}`));
        })
        .catch(failed);
    },
    askClass({ question: made }) {
      room.ask('ask', { question: made }).catch(failed);
    },
    closeQuestion() {
      const open = question();
      if (!open) return;
      room
        .ask('close', { question: open.id })
        .then(() => {
          if (open.step === undefined || open.right === undefined || lessonPlayer.step() !== open.step) return;
          handlers.answer({ type: 'answer', step: open.step, choice: open.right });
          if (open.kind === 'predict') handlers.outcome({ type: 'outcome', step: open.step });
        })
        .catch(failed);
    },
    replyClass({ choice }) {
      const open = question();
      if (!open?.open) return;
      const before = classroom().votes;
      amend({ votes: { ...before, [open.id]: choice } });
      room
        .ask('reply', { question: open.id, choice })
        .then(() => writeStoredValue(`raftviz:votes:${uiState.room}`, classroom().votes, tabStorage))
        .catch((error) => {
          amend({ votes: before });
          failed(error);
        });
    },
    dismissQuestion() {
      amend({ dismissed: question()?.id ?? 0 });
    },
    allowClass({ acts }) {
      room.ask('allow', { acts }).catch(failed);
    },
    dropBranch({ id }) {
      room.ask('drop', { branch: id }).catch(failed);
    },
  };

  /**
   * Handles a selection. While a question about nodes is open, a student's click on a node answers it.
   * @type {Handlers['select']}
   */
  function select(action) {
    const open = question();
    const choice = open?.choices.indexOf(action.selection?.id ?? '') ?? -1;
    if (store.role() === 'viewer' && open?.open && open.kind === 'nodes' && choice >= 0)
      own.replyClass({ type: 'replyClass', choice });
    else {
      if (action.selection !== null) moved(true);
      handlers.select(action);
      if (action.selection === null) looked();
    }
  }

  /** @type {Handlers['escape']} */
  function escape(action) {
    handlers.escape(action);
    if (uiState.selection === null) looked();
  }

  /** Resumes following if the student had only selected something on the stage. */
  function looked() {
    if (glances) own.followClass({ type: 'followClass' });
  }

  /**
   * Continues in the sandbox. A viewer gets a copy of the room, so the teacher's room is unchanged.
   * @type {Handlers['tryOut']}
   */
  function tryOut(action) {
    if (store.role() === 'viewer') own.tryHere({ type: 'tryHere' });
    else handlers.tryOut(action);
  }

  const all = /** @type {Handlers} */ ({ ...handlers, ...own, select, escape, tryOut });
  for (const type of MOVES) {
    const handler = /** @type {(action: any) => void} */ (all[type]);
    /** @type {any} */ (all)[type] = (/** @type {any} */ action) => {
      moved();
      handler(action);
    };
  }

  /** The page's position when it saw the latest question close. */
  let closed = { id: 0, at: '' };

  /**
   * Dismisses a closed question's results once the page moves on, and an open question once the room is gone.
   * @param {Model} model
   */
  function putAway({ branch, step }) {
    const { question: latest, dismissed } = classroom();
    if (!latest || latest.id <= dismissed) return;
    if (latest.open) {
      if (uiState.connection === 'gone') amend({ dismissed: latest.id });
      return;
    }
    const at = `${branch} ${step}`;
    if (closed.id !== latest.id) closed = { id: latest.id, at };
    else if (closed.at !== at) amend({ dismissed: latest.id });
  }

  /**
   * Closes a lesson question once the teacher is on another step, even if it opened after the teacher moved.
   * @param {Model} model
   */
  function leaveQuestion({ lesson, step }) {
    const open = question();
    if (!lesson || !leads || !open?.open || open.step === undefined || open.step === step) return;
    if (open.id <= classroom().dismissed) return;
    if (!answered(open)) asked.delete(open.step); // Ask again if the teacher returns to the step.
    room.ask('close', { question: open.id }).catch(() => {});
    amend({ dismissed: open.id });
  }

  return {
    handlers: all,
    part: {
      update(/** @type {Model} */ model) {
        putAway(model);
        if (store.role() !== 'presenter') return;
        leaveQuestion(model);
        askAtStep(model);
        tell();
      },
    },
    /**
     * @param {Opened} answer
     * @param {boolean} again
     * @param {boolean} free Whether the URL specifies a moment.
     * @param {string|null} from The id of the teacher's room, if this room is a copy of it.
     */
    opened(answer, again, free, from) {
      self = answer.self ?? null;
      const votes = readStoredValue(`raftviz:votes:${answer.room}`, tabStorage) ?? {};
      const before = again ? classroom() : noClassroom();
      const watches = answer.role === 'viewer';
      amend({
        ...before,
        ...(answer.class ?? {}),
        place: answer.place ?? null,
        dismissed: Math.max(before.dismissed, answer.place?.dismissed ?? 0),
        helper: answer.helper ?? false,
        following: watches && (again ? before.following : !free),
        votes,
        from,
      });
      last = '';
      if (watches && classroom().following) follow().catch(failed);
      else if (!watches && answer.place && !again) follow().catch(failed);
    },
    /** @param {Told} told */
    told(told) {
      const { people: before = 0, votes } = classroom();
      const alone = before === 0;
      const { question: latest } = told;
      if (latest && !latest.open && latest.step !== undefined && latest.id in votes) {
        uiState.answers = { ...uiState.answers, [latest.step]: votes[latest.id] };
      }
      amend(told);
      if (alone) last = ''; // Students who just joined do not have the teacher's position yet.
    },
    placed,
    /** Records that the teacher ended the class. */
    ended: () => amend({ over: true }),
    /** Makes this page a viewer after its co-presenter link is revoked. */
    dismissed() {
      store.setRole('viewer');
      uiState.notice = t('class.dismissed');
      amend({ helper: false, following: true });
    },
  };
}
