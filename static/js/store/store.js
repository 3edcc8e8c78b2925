/**
 * The page's copy of the room state: the session, the branches, and a journal for each opened branch. Only the server
 * connection writes to it.
 */

import { setRoutinePrefixes } from '../queries/run/routine.js';
import { createJournal, stateBefore } from './journal.js';
import { withAnswers, withTranslation } from './lesson_texts.js';
import { savedRun } from './saved_run.js';
import { lastScriptedEvent } from './undo_groups.js';

/** @import { Branch, Frame, LessonInfo, Opened, Playing, Session } from '../types.js' */
/** @import { Journal } from './journal.js' */

/**
 * A run that is shown before its room opens. An experiment has `forkedAt`, the event at which it left the lesson's run.
 * @typedef {Pick<Opened, 'session'|'events'|'snapshot'> & {isLesson?: boolean, forkedAt?: number}} Preview
 */

/** @typedef {Parameters<Store['loaded']>[1] & {lesson: LessonInfo, branch: string, now: number}} MoreSteps */

/**
 * @typedef {object} Store
 * @property {() => Session|null} session
 * @property {(step: number, question: import('../types.js').Ask) => void} reveal Adds the answer to a step's question.
 * @property {(seq: number) => import('./saved_run.js').SavedRun|null} saved Returns the run in save format, set to open
 *   at an event of the active branch; null if there is none.
 * @property {() => Branch[]} branches
 * @property {() => string} active Returns the id of the active branch.
 * @property {() => 'presenter'|'viewer'} role
 * @property {() => Playing} playing Returns the server's playback state.
 * @property {() => Journal} journal Returns the journal of the active branch.
 * @property {() => LessonInfo|null} lesson Returns the lesson if the active branch is the lesson's own run.
 * @property {(id: string) => number} last Returns the last stored event of a branch; 0 if there is none.
 * @property {(answer: Opened) => void} opened Stores the response to `open`.
 * @property {(run: Preview, role: Opened['role']) => void} preview Stores a run without a room. If a room then opens
 *   with the same run, it keeps the journal, unless that began at a snapshot.
 * @property {(from: number, to: number) => Preview|null} excerpt Returns the state of the active branch after event
 *   `from`, with its events up to `to`.
 * @property {(branch: string, answer: Pick<Opened, 'events'|'snapshot'|'from'|'log'|'situation'>, now?: number) => void}
 *   loaded Stores a branch's events and commands from a response.
 * @property {(branch: string, answer: Pick<Opened, 'events'|'snapshot'>) => void} earlier Prepends earlier events to a
 *   branch.
 * @property {(steps: MoreSteps) => void} extend Stores the steps that a student may read after a question.
 * @property {(frame: Frame) => void} frame Appends a frame that continues the stored events.
 * @property {(branch: Branch, active: string, gone?: string) => void} branched Adds or updates a branch and sets the
 *   active one. `gone` is an empty, abandoned branch to remove.
 * @property {(id: string) => void} activate
 * @property {(role: 'presenter'|'viewer') => void} setRole
 * @property {(playing: Playing) => void} setPlaying
 */

/**
 * Creates the page's copy of the room state: the session, its branches and their events.
 * @param {import('../types.js').LessonTexts|null} [texts] The lesson's translation into the page's language.
 * @returns {Store}
 */
export function createStore(texts = null) {
  /** @type {Session|null} */
  let session = null;
  /** The untranslated session, as the room sent it. @type {Session|null} */
  let rawSession = null;
  /** The questions whose answers arrived after the lesson, by step. @type {Map<number, import('../types.js').Ask>} */
  const revealed = new Map();
  let room = '';
  let isExcerpt = false;
  /** @type {Branch[]} */
  let branches = [];
  /** @type {Map<string, Journal>} */
  const journals = new Map();
  const emptyJournal = createJournal();
  let active = '';
  /** @type {'presenter'|'viewer'} */
  let role = 'viewer';
  /** @type {Playing} */
  let playing = { on: false, rate: 1 };

  /** @param {string} id */
  const branchOf = (id) => branches.find((each) => each.id === id);

  /** @param {string} id */
  const last = (id) => journals.get(id)?.last() ?? 0;

  /**
   * @param {string} id
   * @param {Partial<Branch>} fields
   */
  function updateBranch(id, fields) {
    branches = branches.map((each) => (each.id === id ? { ...each, ...fields } : each));
  }

  /** @param {string} id @param {import('../types.js').LogPart} [part] */
  function mergeLog(id, part) {
    const log = branchOf(id)?.log;
    if (part && log) updateBranch(id, { log: [...log.slice(0, part.at), ...part.done] });
  }

  /** @type {Store['loaded']} */
  function loaded(id, response, now) {
    const { events, snapshot } = response;
    let journal = journals.get(id);
    const follows = journal && !snapshot && (!events.length || events[0].seq <= journal.last() + 1);
    if (!journal || !follows) {
      journal = createJournal(stateBefore(snapshot), 0, snapshot?.moments);
      journals.set(id, journal);
    }
    const lastStored = journal.last();
    journal.append(
      events.filter((event) => event.seq > lastStored),
      now ?? branchOf(id)?.now,
    );
    if (response.situation) journal.situations.add(response.situation, response.situation.seq);
    updateBranch(id, { last: journal.last() });
    mergeLog(id, response.log);
  }

  /** @type {Store['earlier']} */
  function earlier(id, { events, snapshot }) {
    const known = journals.get(id);
    if (!known || events.at(-1)?.seq !== known.first - 1) return;
    journals.set(id, known.with(events, stateBefore(snapshot), snapshot?.moments));
  }

  /** @param {Session} sent */
  function setSession(sent) {
    rawSession = sent;
    session = withAnswers(withTranslation(sent, texts), revealed);
  }

  /** @type {Store['opened']} */
  function opened(response) {
    // A sandbox's preview lacks the seed, so the room's events replace it even if there are no more of them.
    const continuesPreview =
      !room &&
      !isExcerpt &&
      session?.seed === response.session.seed &&
      last(response.branch) === response.events.at(-1)?.seq;
    if (response.room !== room && !continuesPreview) journals.clear();
    room = response.room;
    if (response.routine) setRoutinePrefixes(response.routine);
    setSession(response.session);
    branches = response.branches;
    role = response.role;
    playing = response.playing;
    active = response.branch;
    loaded(active, response);
  }

  /** @type {Store['preview']} */
  function preview({ session, events, snapshot, isLesson: lesson = Boolean(session.lesson), forkedAt }, role) {
    const main = { id: 'main', name: '', parent: null, at: null, last: events.length, now: 0, lesson };
    const experiment = { ...main, id: 'experiment', parent: main.id, at: forkedAt ?? null };
    const [branch, shown] = forkedAt ? [experiment.id, [{ ...main, lesson: true }, experiment]] : [main.id, [main]];
    opened({ ok: true, room: '', role, session, events, snapshot, branch, playing, branches: shown });
    isExcerpt = Boolean(snapshot);
  }

  /** @type {Store['excerpt']} */
  function excerpt(from, to) {
    const journal = journals.get(active);
    if (!rawSession || !journal) return null;
    const seq = Math.max(from, journal.first - 1);
    const isLesson = Boolean(branchOf(active)?.lesson);
    const isExperiment = !isLesson && !rawSession.challenge && branches.some(({ lesson }) => lesson);
    return {
      session: rawSession,
      snapshot: { view: journal.viewAt(seq), seq, moments: journal.story.recap(seq) },
      events: journal.events.filter((event) => event.seq > seq && event.seq <= to),
      isLesson,
      ...(isExperiment && { forkedAt: lastScriptedEvent(branches, active) }),
    };
  }

  /** @type {Store['frame']} */
  function frame({ branch, events, now, last: reached, playing: state, log, coverage, ...described }) {
    let journal = journals.get(branch);
    if (!journal) {
      journal = createJournal();
      journals.set(branch, journal);
    }
    journal.append(events, now);
    journal.situations.follow(events, described.situation);
    if (described.situations) journal.situations.addRange(described.situations, reached);
    updateBranch(branch, { last: events.length ? reached : journal.last(), now, ...(coverage && { coverage }) });
    mergeLog(branch, log);
    if (branch === active && state) playing = state;
  }

  /** @type {Store['branched']} */
  function branched(branch, newActive, gone) {
    if (branchOf(branch.id)) updateBranch(branch.id, branch);
    else branches = [...branches, branch];
    const parent = branch.parent === null ? undefined : journals.get(branch.parent);
    if (
      parent &&
      !journals.has(branch.id) &&
      branch.at !== null &&
      parent.last() >= branch.at &&
      parent.first <= branch.at + 1
    ) {
      journals.set(branch.id, parent.fork(branch.at));
    }
    active = newActive;
    if (gone === undefined) return;
    branches = branches.filter(({ id }) => id !== gone);
    journals.delete(gone);
  }

  return {
    session: () => session,
    reveal(step, question) {
      revealed.set(step, question);
      session &&= withAnswers(session, revealed);
    },
    saved: (seq) => savedRun(rawSession, branches, { branch: active, event: seq }),
    branches: () => branches,
    active: () => active,
    role: () => role,
    playing: () => playing,
    journal: () => journals.get(active) ?? emptyJournal,
    lesson: () => (branchOf(active)?.lesson ? (session?.lesson ?? null) : null),
    last,
    opened,
    preview,
    excerpt,
    loaded,
    earlier,
    extend(steps) {
      if (rawSession) setSession({ ...rawSession, lesson: steps.lesson });
      // A page that joined during an experiment lacks the earlier events. It fetches them when the class returns.
      if (steps.snapshot || steps.events[0]?.seq <= last(steps.branch) + 1) loaded(steps.branch, steps, steps.now);
    },
    frame,
    branched,
    activate(id) {
      active = id;
    },
    setRole(next) {
      role = next;
    },
    setPlaying(state) {
      playing = state;
    },
  };
}
