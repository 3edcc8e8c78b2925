/** Asks the server, or a website's engine, what a run contains. */

import { fetchOptionalJson } from '../../lib/fetching.js';
import { language, t } from '../../lib/i18n.js';
import { isSite, lessonRunUrl, urlOf } from '../../lib/urls.js';
import { createRoom } from '../../net/room.js';
import { createLink } from '../../net/socket.js';
import { createWorkerLink } from '../../net/worker_link.js';
import { protocolOf, sandboxTitle } from '../../queries/cluster/protocol.js';
import { timersRun } from '../../queries/cluster/timers.js';
import { ownIdOf } from '../../queries/lesson/lesson_plan.js';
import { fetchMyLesson } from '../../saved/record_downloads.js';
import { postPatiently } from '../../site/post.js';
import { withTranslation } from '../../store/lesson_texts.js';
import { createStore } from '../../store/store.js';
import { actionSpan } from '../export/action_span.js';

/** @import { JoinOptions, Room } from '../../net/room.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Session } from '../../types.js' */

/**
 * What a run shows. It has one of `lesson`, `source` and `sandbox`.
 * @typedef {object} Content
 * @property {string} [lesson] As in a lecture: the id of a course's lesson, or `draft:` and that of an own one.
 * @property {string} [source] The YAML of a lesson that a link contains.
 * @property {string} [sandbox] The query of a sandbox's URL.
 */

/** @typedef {{title: string, steps: {title: string, end: number}[]}} Outline A sandbox has no steps. */

/**
 * Opens a room for as long as a function needs it. Rejects with a user-facing message.
 * @template Result
 * @param {JoinOptions['fresh']} fresh
 * @param {(store: Store, room: Room) => Result|Promise<Result>} use
 */
async function inRoom(fresh, use) {
  const link = (isSite() ? createWorkerLink : createLink)(() => {});
  const store = createStore();
  const ignore = () => {};
  try {
    /** @type {Room} */
    const room = await new Promise((resolve, reject) => {
      const joining = createRoom(
        link,
        store,
        { room: null, token: null, fresh },
        {
          opened: () => resolve(joining),
          connection: (_, message) => message && reject(new Error(message)),
          classChanged: ignore,
          grew: ignore,
          switched: ignore,
          playing: ignore,
          notice: ignore,
        },
      );
      joining.start();
    });
    return await use(store, room);
  } finally {
    link.stop();
  }
}

/** Returns the title of an open room. The server names a sandbox only in English. @param {Store} store */
function titleOfRoom(store) {
  const session = /** @type {Session} */ (store.session());
  return session.lesson ? session.title : sandboxTitle(session.nodes.length, protocolOf(session));
}

/**
 * Turns a saved run into a lesson with a step for each moment, as *Export* does.
 * @param {{session: Record<string, any>, draft?: string}} saved
 * @returns {Promise<string>} The lesson's YAML. Rejects with a user-facing message.
 */
export const recordLesson = (saved) =>
  inRoom(saved, async (store, room) => {
    const [session, journal] = [store.session(), store.journal()];
    const last = journal.last();
    // With automatic timers, a run sends heartbeats until the user stops it.
    const hasIdleEnd = !store.lesson() && timersRun({ session, view: journal.head() });
    const seq = hasIdleEnd ? journal.seqAt(actionSpan(journal, last, journal.pOf(last)).p1) : undefined;
    const request = { branch: store.active(), seq, title: titleOfRoom(store), lang: language(), stops: 'moments' };
    return (await room.ask('record', request)).lesson;
  });

/**
 * Returns the YAML of a run's own or linked lesson, and undefined for any other run.
 * @param {Content} content
 * @returns {Promise<string|undefined>} Rejects with a user-facing message.
 */
export async function sourceOf({ lesson = '', source }) {
  const id = ownIdOf(lesson);
  if (!id) return source;
  const own = await fetchMyLesson(id);
  if (!own) throw new Error(t('deck.deleted'));
  return own.text;
}

/** Returns the session of a course's lesson, in the page's language. @param {Content} content */
async function fetchSession({ lesson = '' }) {
  const textsUrl = urlOf(`/api/lessons/${encodeURIComponent(lesson)}.${language()}.json`);
  const [run, texts] = await Promise.all([
    fetchOptionalJson(lessonRunUrl(lesson)),
    language() === 'en' ? null : fetchOptionalJson(textsUrl),
  ]);
  if (!run) throw new Error(t('error.unreached'));
  return withTranslation(run.session, texts);
}

/**
 * Returns the steps of a lesson's earlier edition.
 * @param {string} edition Its id.
 * @returns {Promise<Outline['steps']>} Rejects with a user-facing message.
 */
export async function fetchEditionSteps(edition) {
  const run = await fetchOptionalJson(lessonRunUrl(edition));
  if (!run) throw new Error(t('error.unreached'));
  return run.session.lesson.steps;
}

/**
 * Returns a run's title and steps, which also shows that it can run.
 * @param {Content} content
 * @returns {Promise<Outline>} Rejects with a user-facing message.
 */
export async function fetchOutline(content) {
  if (content.sandbox !== undefined) {
    return { title: await inRoom({ sandbox: { query: content.sandbox } }, titleOfRoom), steps: [] };
  }
  const source = await sourceOf(content);
  /** @type {Session} */
  const session = source === undefined ? await fetchSession(content) : await runDraft(source);
  return { title: session.title, steps: session.lesson?.steps ?? [] };
}

/** Returns the session of a lesson's YAML. @param {string} source */
async function runDraft(source) {
  const { session, challenge } = await postPatiently('/api/draft', source);
  if (challenge) throw new Error(t('deck.challenge'));
  return session;
}
