/** Adapts the room page to an offline file. Only such a page loads this module. */

import { whenIdle } from '../lib/idle.js';
import { t } from '../lib/i18n.js';
import { isLiveFile, lectureFrame } from '../lib/lecture_frame.js';
import { pageLocation } from '../lib/page_url.js';
import { connectToFile, createFileLessonLink } from '../net/file_link.js';
import { createOfflineLink } from '../net/offline_link.js';
import { REQUEST } from '../net/protocol.js';
import { hasLittleMemory } from '../site/engine_access.js';
import { routeThroughFile } from './file_links.js';
import { withPossibleTasks, withoutTasks } from './file_tasks.js';
import { createLectureLesson } from './lecture_lesson.js';

/** @import { Link } from '../net/socket.js' */
/** @import { LessonTexts } from '../store/lesson_texts.js' */
/** @import { Dispatch, ViewPart } from '../types.js' */

/** How long a new page has the processor to itself before Python starts, ms. */
const START_DELAY = 500;

/**
 * Creates the view that starts Python in the background once the lesson is drawn, so that the first action is quick.
 * @param {() => void} start
 * @returns {ViewPart}
 */
function createBackgroundStart(start) {
  let isRequested = false;
  return {
    update({ room, classroom }) {
      if (isRequested || !room || (hasLittleMemory() && !classroom.projecting)) return;
      isRequested = true;
      if (classroom.projecting) start();
      else setTimeout(() => whenIdle(start), START_DELAY);
    },
  };
}

/**
 * Creates the view that says why the page is only a recording.
 * @param {import('../lib/lecture_frame.js').EngineProblem} problem
 * @param {Pick<import('./actions.js').Context, 'uiState'|'changed'>} context
 * @returns {ViewPart}
 */
function createProblemReport(problem, { uiState, changed }) {
  let isReported = false;
  return {
    update({ room }) {
      if (isReported || !room) return; // Connecting clears the warning.
      isReported = true;
      uiState.warning = t(`offline.problem.${problem}`);
      changed();
    },
  };
}

/**
 * Returns why the page has no engine, if it has to say so. A file with a list decides that itself, and a notebook's
 * player, which has no address, never had an engine to miss.
 * @param {DOMStringMap} page
 */
function problemToReport({ kind }) {
  if (lectureFrame) return lectureFrame.reportsProblem ? lectureFrame.problem : null;
  return kind === 'lesson' && location.protocol !== 'about:' ? 'missing' : null;
}

/** Applies the file's settings to what the page opens. @param {DOMStringMap} page */
function applySettings(page) {
  if (!lectureFrame) return;
  page.step = lectureFrame.step;
  // Every recording's room has the same id, so experiments that were saved under it would overwrite each other.
  if (isLiveFile()) page.room = '';
  if (pageLocation().pathname === '/run') page.kind = 'run';
}

/**
 * Prepares a page of an offline file. Call it before anything reads `page`.
 * @param {DOMStringMap} page What the page opens.
 */
export async function openFilePage(page) {
  applySettings(page);
  if (lectureFrame) routeThroughFile();
  const { engine, recorded } = isLiveFile() ? await connectToFile() : {};
  const recordingLink = engine ? null : createOfflineLink();
  const opened = recordingLink ? await recordingLink.request(REQUEST.open, {}) : recorded?.open;
  const lesson = opened?.session.lesson;
  /** @type {object|undefined} */
  let openRequest;

  return {
    /** Replaces the socket if the file has no engine. */
    recordingLink,

    /** Returns the texts that replace the lesson's own. @param {LessonTexts|null} translation */
    adaptTexts(translation) {
      if (!lesson) return translation;
      return engine ? withPossibleTasks(lesson, translation) : withoutTasks(lesson, translation);
    },

    /**
     * Returns the link of a lesson that has the engine; null on any other page.
     * @param {Link} engineLink
     * @param {() => boolean} hasSavedRun
     * @param {() => Promise<void>} whenLeft
     */
    createLessonLink(engineLink, hasSavedRun, whenLeft) {
      const link = recorded ? createFileLessonLink(engineLink, recorded, hasSavedRun, whenLeft) : null;
      openRequest = link?.openRequest;
      return link;
    },

    /**
     * @param {Parameters<typeof createProblemReport>[1]} context
     * @param {Dispatch} dispatch
     * @returns {ViewPart[]}
     */
    createParts(context, dispatch) {
      const problem = problemToReport(page);
      return [
        ...(lectureFrame ? [createLectureLesson(lectureFrame, dispatch)] : []),
        ...(problem ? [createProblemReport(problem, context)] : []),
        createBackgroundStart(() => openRequest && engine?.startEarly(openRequest)),
      ];
    },
  };
}
