/**
 * The room page's URL and history. A frame in an offline file cannot have a URL of its own, so the file keeps that URL in
 * its address, and adds the history entries.
 */

import { lectureFrame, newVisit, tellLecture } from './lecture_frame.js';

/** A frame's URL and history entry, once they differ from those that the file gave it. */
const moved = /** @type {{url?: string, visit?: string}} */ ({});

/** Returns the page's location. @returns {URL|Location} */
export const pageLocation = () => (lectureFrame ? new URL(moved.url ?? lectureFrame.url ?? '/', 'file:///') : location);

/** Returns the id of the file's history entry that shows this frame. */
export const frameVisit = () => moved.visit ?? lectureFrame?.visit;

/** @param {string|URL} url */
function pathOf(url) {
  const { pathname, search, hash } = new URL(url, pageLocation().href);
  return pathname + search + hash;
}

/** Changes the URL of the current history entry. @param {string|URL} url */
export function replaceUrl(url) {
  if (lectureFrame) tellLecture({ type: 'moved', url: (moved.url = pathOf(url)) });
  else history.replaceState(history.state, '', url);
}

/**
 * Adds a history entry without loading a page.
 * @param {string} url
 * @param {object} state
 */
export function pushUrl(url, state) {
  if (!lectureFrame) {
    history.pushState(state, '', url);
    return;
  }
  history.replaceState(state, '');
  moved.url = pathOf(url);
  moved.visit = newVisit();
  tellLecture({ type: 'moved', url: moved.url, visit: moved.visit });
}

/** Loads another page. @param {string} url */
export function openUrl(url) {
  if (lectureFrame) tellLecture({ type: 'open', url: pathOf(url) });
  else location.assign(url);
}

/** Returns to the previous history entry. */
export function goBack() {
  if (lectureFrame) tellLecture({ type: 'back' });
  else history.back();
}
