/**
 * Classroom action handlers. The teacher's page broadcasts its position, and each student's page follows it until the
 * student navigates independently. Questions and answers are also sent to the room from here.
 */

import { createVoteSender } from './class_votes.js';
import { fetchAndSeek } from './earlier_events.js';
import { rememberEnded, rememberTaught } from '../lib/taught_rooms.js';
import { urlOf } from '../lib/urls.js';
import { errorReporter } from '../lib/error_text.js';
import { language, t } from '../lib/i18n.js';
import { readStored, tabStorage, writeStored } from '../lib/storage.js';
import { dateNow } from '../store/clock.js';
import { AUTHORS_SOLUTION, classActivity } from '../lib/class_activity.js';
import { isWithheld } from '../lib/choice_verdict.js';
import { emptyClassroom } from '../store/classroom.js';

/** @import { ClassAction, Handlers } from '../lib/dispatch.js' */
/** @import { Model, Opened } from '../types.js' */
/** @import { ClassState, TeacherPosition } from '../store/classroom.js' */

/** Actions that navigate to another moment or another part of the run. */
const NAVIGATION_ACTIONS = /** @type {const} */ ([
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
  'arrange',
  'inspect',
  'replay',
]);

/** The minimum interval between broadcasts of the teacher's position, ms. */
const BROADCAST_INTERVAL = 120;

/** The maximum time that a page takes to catch up with the teacher, ms. */
const MAX_CATCH_UP_TIME = 900;

/** The id of a question that is presented without a class. The room never hears of it. */
const LOCAL_QUESTION = Number.MAX_SAFE_INTEGER;

/**
 * Extends the page's action handlers with those for classrooms, such as following the teacher and answering questions.
 * @param {Pick<import('./actions.js').Context, 'store'|'player'|'lessonPlayer'|'uiState'|'room'|'now'|'changed'> & {
 *   saveToken: (room: string, token: string) => void,
 *   compareWith: (what: string|null) => void,
 *   showDialog: (name: import('./class_parts.js').ClassDialog) => void,
 *   openNextLesson?: () => void,
 *   wantsRemote?: boolean,
 *   wantsReport?: boolean,
 *   lessons?: string[],
 *   leave?: (address: string) => void,
 *   later?: (call: () => void, ms: number) => void,
 * }} context `compareWith(null)` closes the comparison. `wantsRemote`, `wantsReport` and a lecture's `lessons` come
 *   from the URL.
 * @param {Omit<Handlers, ClassAction>} handlers The page's handlers, which are extended.
 */
export function withClassActions(context, handlers) {
  const { store, player, lessonPlayer, uiState, room, now, changed } = context;
  const schedule = context.later ?? ((call, ms) => void setTimeout(call, ms));
  const navigate = context.leave ?? ((address) => location.assign(address));
  /** Whether this page was the last presenter to navigate. Only that page broadcasts its position. */
  let isLeading = true;
  /** How often the lead has passed between presenters. A page that was offline learns from it that it lost the lead. */
  let handovers = 0;
  /** The id that the server assigned to this page, used to recognize its own broadcasts. @type {string|null} */
  let self = null;
  /** The last broadcast position, as JSON. */
  let lastBroadcast = '';
  let throttled = false;
  /** The steps whose question this page has sent to the class. @type {Set<number>} */
  const asked = new Set();
  /** The step whose question this page has sent but not yet seen open. @type {number|null} */
  let opening = null;
  /** Whether this page started the class and has not shown the join screen yet. */
  let isNewClass = false;

  const classroom = () => uiState.classroom;

  /** @param {Partial<import('../store/classroom.js').Classroom>} part */
  function updateClassroom(part) {
    uiState.classroom = { ...uiState.classroom, ...part };
    changed();
  }

  const showError = errorReporter(uiState, changed);
  const voteSender = createVoteSender({ room, uiState, update: updateClassroom, showError, schedule });

  /** Returns whether this page shows a step's answer. @param {number} step */
  const isRevealed = (step) => step in uiState.answers && !(question()?.open && question()?.step === step);

  /** @returns {TeacherPosition} */
  function currentPosition() {
    const lesson = store.lesson();
    const aside = lessonPlayer.aside();
    const target = aside ? aside.from : player.target();
    const end = !lesson && (target === null || target >= player.journal().last());
    return {
      lesson: classroom().lesson,
      branch: store.active(),
      seq: end ? null : target,
      ...(lesson && { step: lessonPlayer.step(), ended: lessonPlayer.ended(), goes: player.moving() && !aside }),
      ...(lesson && isRevealed(lessonPlayer.step()) && { revealed: true }),
      rate: player.rate(),
      outcome: aside ? aside.step : null,
      selection: uiState.selection,
      why: uiState.question,
      tab: uiState.tab,
      inspect: uiState.inspect,
      override: uiState.override,
      compare: uiState.compare,
      dismissed: classroom().dismissed,
      joining: classroom().joining,
      handovers,
    };
  }

  function broadcastPosition() {
    const position = currentPosition();
    const text = JSON.stringify(position);
    if (
      throttled ||
      text === lastBroadcast ||
      !isLeading ||
      store.role() !== 'presenter' ||
      uiState.connection !== 'open'
    )
      return;
    const { taught, people = 0 } = classroom();
    if (!taught && people === 0) return;
    lastBroadcast = text;
    throttled = true;
    schedule(() => {
      throttled = false;
      broadcastPosition();
    }, BROADCAST_INTERVAL);
    room.ask('show', { place: position }).catch(() => {
      lastBroadcast = ''; // Retry on the next frame.
    });
  }

  /** Whether this page stopped following only because the student selected something on the stage. */
  let onlyInspecting = false;

  /**
   * Handles local navigation: a presenter's page starts broadcasting, and a student's page stops following.
   * @param {boolean} [inspecting]
   */
  function onNavigate(inspecting = false) {
    if (store.role() === 'presenter') {
      if (!isLeading) handovers += 1;
      isLeading = true;
      return;
    }
    const { following } = classroom();
    onlyInspecting = inspecting && (following || onlyInspecting);
    if (following) updateClassroom({ following: false });
  }

  /** @param {TeacherPosition} position */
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
      if (lessonPlayer.ended()) lessonPlayer.go(step);
    } else if (position.goes && lessonPlayer.step() === step - 1 && !player.moving() && !lessonPlayer.partway()) {
      lessonPlayer.next(now());
    } else {
      lessonPlayer.go(step);
    }
  }

  /** Moves to the teacher's position. */
  async function follow() {
    const { teacherPosition: position } = classroom();
    if (!position) return;
    if (position.branch !== store.active()) {
      // The branch has not arrived yet, or was deleted.
      if (!store.branches().some(({ id }) => id === position.branch)) return;
      await room.visit(position.branch);
      if (classroom().teacherPosition !== position) {
        await follow(); // The teacher moved in the meantime.
        return;
      }
    }
    if (position.rate !== player.rate()) player.setRate(position.rate, now());
    if (store.lesson()) followInLesson(position);
    else if (position.seq !== null) void fetchAndSeek(context, position.seq);
    else if (store.playing().on) player.live(now());
    else if (player.seq() < player.journal().last())
      player.moveTo(player.journal().last(), now(), { maxDuration: MAX_CATCH_UP_TIME });
    if (!classroom().selecting) uiState.selection = position.selection;
    if (JSON.stringify(position.why) !== JSON.stringify(uiState.question)) {
      uiState.inspect ||= Boolean(position.why); // Set here, so that it is not stored as the student's preference.
      if (position.why) handlers.why({ type: 'why', question: position.why });
      else uiState.question = null;
    }
    if (position.tab) uiState.tab = position.tab;
    uiState.inspect = position.inspect ?? uiState.inspect;
    uiState.override = position.override ?? null;
    if (position.compare !== uiState.compare) context.compareWith(position.compare);
    changed();
  }

  /** @param {TeacherPosition} position */
  function onTeacherMoved(position) {
    updateClassroom({ teacherPosition: position, dismissed: Math.max(classroom().dismissed, position.dismissed ?? 0) });
    if (store.role() === 'presenter' && isLeading) {
      if (self !== null && position.by === self) return;
      if ((position.handovers ?? handovers) < handovers) {
        lastBroadcast = ''; // The sender did not know that it had lost the lead, so correct the other screens.
        return;
      }
    }
    updateClassroom({ joining: position.joining ?? false });
    if (store.role() === 'presenter') {
      isLeading = false;
      handovers = Math.max(handovers, position.handovers ?? 0);
      lastBroadcast = '';
      const latest = question();
      if (position.revealed && latest && latest.step === position.step) recordAnswer(latest, true);
    } else if (!classroom().following) {
      return;
    }
    follow().catch(showError);
  }

  /** @returns {import('../store/classroom.js').ClassQuestion|null} */
  const question = () => classroom().question;

  /**
   * @param {import('../store/classroom.js').ClassQuestion} asked
   * @returns {boolean} Whether any student has answered.
   */
  const hasAnswers = ({ counts = [] }) => counts.some((count) => count > 0);

  /**
   * Marks a finished poll's step as answered, so that the screens agree when the class returns to it. A student keeps
   * their vote, and a presenter gets the correct choice, whichever page revealed or skipped the question.
   * @param {import('../store/classroom.js').ClassQuestion} finished
   * @param {boolean} [isFinal] False if the question will be asked again, as after a skip without votes.
   */
  function recordAnswer(finished, isFinal = hasAnswers(finished)) {
    const { id, step, right } = finished;
    const choice = store.role() === 'presenter' && isFinal ? right : classroom().votes[id];
    if (step === undefined || choice === undefined || uiState.answers[step] === choice) return;
    uiState.answers = { ...uiState.answers, [step]: choice };
  }

  /** Hides a question. @param {number} id */
  function dismiss(id) {
    if (id === LOCAL_QUESTION) closed = { id: 0, at: '' };
    updateClassroom(id === LOCAL_QUESTION ? { question: null } : { dismissed: id });
  }

  /** Returns the room's class state with this page's local question, if any. @param {Partial<ClassState>} state */
  const keepLocalQuestion = (state) =>
    !state.taught && question()?.id === LOCAL_QUESTION ? { ...state, question: question() } : state;

  /**
   * Closes a question in the room, or on this page if it is local.
   * @param {import('../store/classroom.js').ClassQuestion} open
   */
  async function close(open) {
    if (open.id === LOCAL_QUESTION) updateClassroom({ question: { ...open, open: false } });
    else await room.ask('close', { question: open.id });
  }

  /** Returns the kind of a step's question if the audience has yet to get it, or else null. @param {number} step */
  function unaskedKind(step) {
    const { taught, projecting, question: latest, dismissed } = classroom();
    const each = store.lesson()?.steps[step];
    const hasAudience = taught || (projecting && !isWithheld(each));
    if (!hasAudience || String(step) in uiState.answers || asked.has(step)) return null;
    const kind = each?.ask ? 'ask' : each?.predict ? 'predict' : null;
    const isAsked = latest?.step === step && latest.kind === kind;
    return isAsked && (latest.open || latest.id > dismissed || hasAnswers(latest)) ? null : kind;
  }

  /** Puts the current step's question to the audience, if the step has one. @param {Model} model */
  function askAtStep({ lesson, step, playing, partway }) {
    const kind = isLeading && !playing && !partway && !classroom().joining && unaskedKind(step);
    if (!kind) return;
    asked.add(step);
    const { question: text, choices, answer } = /** @type {any} */ (lesson?.steps[step][kind]);
    const right = choices.indexOf(answer);
    /** @type {Omit<import('../store/classroom.js').ClassQuestion, 'id'|'open'>} */
    const made = { text, choices, kind, step, ...(right >= 0 && { right }) };
    if (!classroom().taught) {
      updateClassroom({ question: { ...made, id: LOCAL_QUESTION, open: true } });
      return;
    }
    // The position goes first, or another presenter could close the question as one from another step.
    throttled = false;
    broadcastPosition();
    opening = step;
    room.ask('ask', { question: made }).catch((error) => {
      opening = null;
      showError(error);
    });
  }

  /**
   * Does whatever comes next in the lesson or the class. The Next button, the Right arrow, Page Down and the remote all
   * call this, so that a clicker's one button can run a whole class.
   * @type {Handlers['forward']}
   */
  function forward({ held = false }) {
    const { challenge, question: latest, upcoming } = classroom();
    const activity = classActivity(classroom(), 'projector');
    const step = lessonPlayer.step();
    // A held key stops before it skips a question, reveals an answer or leaves the lesson.
    if (held && (lessonPlayer.needsReader() || (activity !== 'watch' && activity !== 'act'))) return;
    onNavigate();
    if (store.role() !== 'presenter') handlers.next({ type: 'next' });
    else if (activity === 'join') updateClassroom({ joining: false });
    else if (activity === 'vote' && latest?.step !== undefined && !store.lesson())
      handlers.next({ type: 'next' }); // The answer describes the lesson's run, so an experiment ends first.
    else if (activity === 'vote') classHandlers.closeQuestion({ type: 'closeQuestion' });
    else if (activity === 'results') {
      classHandlers.dismissQuestion({ type: 'dismissQuestion' });
      if (latest?.step === step && !challenge) handlers.next({ type: 'next' });
    } else if (challenge?.solved && !challenge.replay) {
      room
        .ask('solutions', { assignment: challenge.id })
        .then(({ solutions }) => classHandlers.showSolution({ type: 'showSolution', number: solutions[0].number }))
        .catch(showError);
    } else if (challenge && !challenge.replay) {
      room.ask('replay', { assignment: challenge.id, solution: AUTHORS_SOLUTION }).catch((error) => {
        // Without the teacher key there is nothing to replay, and the clicker must still get past the challenge.
        if (error.code === 'forbidden') classHandlers.setChallenge({ type: 'setChallenge', id: null });
        else showError(error);
      });
    } else if (challenge) classHandlers.setChallenge({ type: 'setChallenge', id: null });
    else if (lessonPlayer.ended() && upcoming) room.ask('next', { lesson: upcoming.id }).catch(showError);
    else if (lessonPlayer.ended() && classroom().taught) context.showDialog('report');
    else if (lessonPlayer.ended()) context.openNextLesson?.();
    else if (unaskedKind(step))
      lessonPlayer.go(step); // Finishing the step opens its question.
    else if (opening !== step) handlers.next({ type: 'next' });
  }

  /** @type {Pick<Handlers, ClassAction>} */
  const classHandlers = {
    teach() {
      const { taught } = classroom();
      if (taught) {
        context.showDialog('teach');
        return;
      }
      if (context.lessons) room.ask('plan', { lessons: context.lessons, language: language() }).catch(showError);
      room
        .ask('teach', { on: true })
        .then(({ code }) => {
          updateClassroom({ taught: true, code });
          rememberTaught(String(uiState.room), store.session()?.title ?? '', dateNow());
          isNewClass = true;
          context.showDialog('teach');
        })
        .catch(showError);
    },
    forward,
    composeQuestion: () => context.showDialog('compose'),
    chooseChallenge: () => context.showDialog('challenge'),
    chooseLesson: () => context.showDialog('lesson'),
    showReport: () => context.showDialog('report'),
    project({ on, greet = false }) {
      if (store.role() !== 'presenter') return;
      onNavigate();
      if (!on && !classroom().taught) {
        asked.clear();
        dismiss(LOCAL_QUESTION);
      }
      writeStored(`raftviz:projecting:${uiState.room}`, on ? 'on' : null, tabStorage);
      updateClassroom({ projecting: on, joining: on && (classroom().joining || (greet && isNewClass)) });
      isNewClass = false;
      if (on) Object.assign(uiState, { selection: null, tool: 'select' });
    },
    showJoin({ on = !classroom().joining }) {
      onNavigate();
      updateClassroom({ joining: on });
    },
    newRound() {
      const latest = question();
      if (latest) room.ask('again', { question: latest.id }).catch(showError);
    },
    setChallenge({ id }) {
      const { challenge } = classroom();
      if (id !== null) room.ask('assign', { challenge: id, language: language() }).catch(showError);
      else if (challenge) room.ask('unassign', { assignment: challenge.id }).catch(showError);
    },
    showSolution({ number }) {
      const assignment = classroom().challenge?.id;
      if (assignment) room.ask('replay', { assignment, ...(number !== null && { solution: number }) }).catch(showError);
    },
    submitSolution({ solution }) {
      const { challenge } = classroom();
      if (challenge && store.role() === 'viewer') voteSender.submit(challenge.id, solution);
    },
    lookAround: () => onNavigate(),
    endClass: () => context.showDialog('end'),
    followClass() {
      onlyInspecting = false;
      updateClassroom({ following: true, selecting: false });
      follow().catch(showError);
    },
    tryHere() {
      const seq = lessonPlayer.aside()?.from ?? player.seq();
      room
        .ask('copy', { at: { branch: store.active(), seq: Math.max(1, seq) } })
        .then(({ room: copy, token }) => {
          context.saveToken(copy, token);
          navigate(urlOf(`/room/${encodeURIComponent(copy)}?class=${encodeURIComponent(String(uiState.room))}`));
        })
        .catch(showError);
    },
    askClass({ question: made }) {
      room.ask('ask', { question: made }).catch(showError);
    },
    askPractice({ kind }) {
      room.ask('ask', { practice: kind, language: language() }).catch(showError);
    },
    closeQuestion() {
      const open = question();
      if (!open) return;
      onNavigate(); // The other screens follow this page to the outcome.
      close(open)
        .then(() => {
          if (open.step === undefined || open.right === undefined || lessonPlayer.step() !== open.step) return;
          handlers.answer({ type: 'answer', step: open.step, choice: open.right });
          if (open.kind === 'predict') handlers.outcome({ type: 'outcome', step: open.step });
          changed();
        })
        .catch(showError);
    },
    replyClass({ choice }) {
      const open = question();
      if (open?.open) voteSender.vote(open.id, choice);
    },
    dismissQuestion() {
      if (store.role() === 'presenter') onNavigate();
      dismiss(question()?.id ?? 0);
    },
    allowClass({ acts }) {
      // Revealed results would hide the invitation to act, on the projector and on the phones.
      const isGranting = acts.some((act) => !classroom().acts.includes(act));
      if (isGranting && question()?.open === false) classHandlers.dismissQuestion({ type: 'dismissQuestion' });
      room.ask('allow', { acts }).catch(showError);
    },
    dropBranch({ id }) {
      room.ask('drop', { branch: id }).catch(showError);
    },
  };

  /**
   * Handles a selection. While a question about nodes is open, a student's click on a node answers it. In a class,
   * selecting never stops a student from following, because it is how they act.
   * @type {Handlers['select']}
   */
  function select(action) {
    const open = question();
    const choice = open?.choices.indexOf(action.selection?.id ?? '') ?? -1;
    if (store.role() === 'viewer' && open?.open && open.kind === 'nodes' && choice >= 0)
      classHandlers.replyClass({ type: 'replyClass', choice });
    else {
      if (store.role() === 'viewer' && classroom().taught) updateClassroom({ selecting: action.selection !== null });
      else if (action.selection !== null) onNavigate(true);
      handlers.select(action);
      if (action.selection === null) resumeAfterInspecting();
    }
  }

  /** @type {Handlers['escape']} */
  function escape(action) {
    handlers.escape(action);
    if (uiState.selection === null) resumeAfterInspecting();
  }

  /** Resumes following if the student had only selected something on the stage. */
  function resumeAfterInspecting() {
    if (classroom().selecting) updateClassroom({ selecting: false });
    if (onlyInspecting) classHandlers.followClass({ type: 'followClass' });
  }

  /**
   * Continues in the sandbox. A viewer gets a copy of the room, so the teacher's room is unchanged.
   * @type {Handlers['tryOut']}
   */
  function tryOut(action) {
    if (store.role() === 'viewer') classHandlers.tryHere({ type: 'tryHere' });
    else handlers.tryOut(action);
  }

  /**
   * Wraps Next or Back so that it first leaves the join screen, and does not move the lesson behind a challenge.
   * @param {'next'|'back'} type
   */
  const stepping = (type) => () => {
    const { joining, challenge, projecting } = classroom();
    if (store.role() === 'presenter' && joining) updateClassroom({ joining: false });
    else if (!projecting || !challenge) handlers[type](/** @type {any} */ ({ type }));
    else if (challenge.replay) classHandlers.showSolution({ type: 'showSolution', number: null });
  };

  const extended = { select, escape, tryOut, next: stepping('next'), back: stepping('back') };
  const all = /** @type {Handlers} */ ({ ...handlers, ...classHandlers, ...extended });
  for (const type of NAVIGATION_ACTIONS) {
    const handler = /** @type {(action: any) => void} */ (all[type]);
    /** @type {any} */ (all)[type] = (/** @type {any} */ action) => {
      onNavigate();
      handler(action);
    };
  }

  /** The page's position when it saw the latest question close. */
  let closed = { id: 0, at: '' };

  /**
   * Dismisses a closed question's results once the page moves on, and an open question once the room is gone.
   * @param {Model} model
   */
  function dismissStaleQuestion({ branch, step }) {
    const { question: latest, dismissed } = classroom();
    if (!latest || latest.id <= dismissed) return;
    if (latest.open) {
      if (uiState.connection === 'gone') dismiss(latest.id);
      return;
    }
    const at = `${branch} ${step}`;
    if (closed.id !== latest.id) closed = { id: latest.id, at };
    else if (closed.at !== at) dismiss(latest.id);
  }

  /**
   * Closes a lesson question once the teacher is on another step, even if it opened after the teacher moved.
   * @param {Model} model
   */
  function closeStaleQuestion({ lesson, step }) {
    const open = question();
    // An experiment sets a local question aside, but a class keeps its poll and its votes.
    if (!lesson && open?.id !== LOCAL_QUESTION) return;
    if (!isLeading || !open?.open || open.step === undefined || open.step === step) return;
    if (open.id <= classroom().dismissed) return;
    if (!hasAnswers(open)) asked.delete(open.step); // Ask again if the teacher returns to the step.
    close(open).catch(() => {});
    dismiss(open.id);
  }

  /** Whether the student's tools were shown because the teacher let the class act. */
  let mayAct = false;

  /** Shows a student the tools while the class may act. A lesson would otherwise hide them behind "Try it". */
  function offerTools() {
    if (mayAct === (store.role() === 'viewer' && classroom().acts.length > 0)) return;
    mayAct = !mayAct;
    Object.assign(uiState, { trying: mayAct, tool: 'select' });
  }

  return {
    handlers: all,
    part: {
      update(/** @type {Model} */ model) {
        dismissStaleQuestion(model);
        if (store.role() !== 'presenter') return;
        closeStaleQuestion(model);
        askAtStep(model);
        broadcastPosition();
      },
    },
    /**
     * @param {Opened} answer
     * @param {boolean} rejoined
     * @param {boolean} urlHasMoment Whether the URL specifies a moment.
     * @param {string|null} from The id of the teacher's room, if this room is a copy of it.
     */
    opened(answer, rejoined, urlHasMoment, from) {
      self = answer.self ?? null;
      const before = rejoined ? classroom() : { ...emptyClassroom(), ...voteSender.stored(answer.room) };
      const isViewer = answer.role === 'viewer';
      const known = answer.place?.handovers ?? 0;
      // A remote or a report leads only once it is used, so that opening or waking it never moves the class.
      isLeading = rejoined
        ? isLeading && known <= handovers
        : !((context.wantsRemote || context.wantsReport) && answer.place);
      handovers = Math.max(handovers, known + Number(isLeading && !rejoined));
      updateClassroom({
        ...before,
        ...keepLocalQuestion(answer.class ?? {}),
        teacherPosition: answer.place ?? null,
        dismissed: Math.max(before.dismissed, answer.place?.dismissed ?? 0),
        helper: answer.helper ?? false,
        remote: before.remote || (!isViewer && Boolean(context.wantsRemote)),
        projecting: before.projecting || readStored(`raftviz:projecting:${answer.room}`, tabStorage) === 'on',
        joining: rejoined && !isViewer && isLeading ? before.joining : (answer.place?.joining ?? false),
        following: isViewer && (rejoined ? before.following : !urlHasMoment),
        from,
      });
      opening = null;
      if (answer.class?.ended) rememberEnded(answer.room);
      if (context.wantsReport && !rejoined && !isViewer) context.showDialog('report');
      offerTools();
      voteSender.resend();
      lastBroadcast = '';
      if (isViewer && classroom().following) follow().catch(showError);
      else if (!isViewer && answer.place && !(rejoined && isLeading)) follow().catch(showError);
    },
    /** @param {ClassState} state */
    onClassChanged(state) {
      const { people: before = 0, question: previous, challenge } = classroom();
      const alone = before === 0;
      const { question: latest } = state;
      if (latest && !latest.open) recordAnswer(latest);
      // One update can both close a step's poll and open the next step's.
      if (previous && latest?.step !== undefined && latest.step !== previous.step) recordAnswer(previous);
      updateClassroom(keepLocalQuestion(state));
      if (state.ended) rememberEnded(String(uiState.room));
      if (latest && latest.id !== previous?.id) {
        // If this page asked the question, the teacher opened the join screen afterward, so it stays.
        if (latest.step !== opening) updateClassroom({ joining: false });
        opening = null;
      }
      if (state.challenge && state.challenge.id !== challenge?.id) {
        updateClassroom({ joining: false, ...(latest?.open === false && { dismissed: latest.id }) });
        if (store.role() === 'viewer') classHandlers.followClass({ type: 'followClass' });
      }
      offerTools();
      if (alone) lastBroadcast = ''; // Students who just joined do not have the teacher's position yet.
    },
    onTeacherMoved,
    /** Records that the teacher ended the class. */
    ended: () => updateClassroom({ over: true }),
    /** Makes this page a viewer after its co-presenter link is revoked. */
    dismissed() {
      store.setRole('viewer');
      uiState.notice = t('class.dismissed');
      updateClassroom({ helper: false, following: true });
    },
  };
}
