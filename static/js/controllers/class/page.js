/** Decides when a class has outgrown the page that shows it. A page holds one run, so it must then be replaced. */

import { html } from '../../lib/dom.js';
import { urlOf } from '../../lib/urls.js';

/** The query parameters that still apply on the room's own page. */
const KEPT_PARAMETERS = ['lang', 'screen'];

/**
 * Returns the URL that must replace this page, or null if the page still fits the class. A lecture's later lessons,
 * detours and an ended class are shown at the room's own URL, so that a lesson's URL opens that lesson again.
 * @param {{kind?: string, lesson?: string, revision?: string, detour?: string}} page What the server rendered the page for.
 * @param {string} room
 * @param {Pick<import('../../store/classroom.js').ClassState, 'lesson'|'revision'|'detour'|'ended'>} state
 * @param {string} search The page's query string.
 * @returns {string|null}
 */
export function replacementUrl(page, room, { lesson, revision, detour, ended }, search) {
  const isOtherLesson = !detour && lesson !== undefined && (lesson !== page.lesson || revision !== page.revision);
  const hasMovedOn = isOtherLesson || (detour?.number ?? 0) !== Number(page.detour ?? 0);
  if (!hasMovedOn && !(ended && page.kind !== 'room')) return null;
  const kept = [...new URLSearchParams(search)].filter(([name]) => KEPT_PARAMETERS.includes(name));
  return urlOf(`/room/${encodeURIComponent(room)}${kept.length > 0 ? `?${new URLSearchParams(kept)}` : ''}`);
}

/**
 * Replaces this page with another. Navigating would end full screen, which only a key press or a click can restore,
 * so until full screen ends, the new page is shown in a frame that covers this one.
 * @param {string} url
 */
export function replacePage(url) {
  if (!document.fullscreenElement || window.frameElement) {
    location.replace(url);
    return;
  }
  const frame = html('iframe', { src: url, title: document.title, allow: 'fullscreen' });
  frame.addEventListener('load', () => frame.contentWindow?.focus()); // The clicker's keys go to the new page.
  const cover = html('dialog', { class: 'next-page' }, [frame]);
  document.body.append(cover);
  cover.showModal();
  history.replaceState(null, '', url);
  document.addEventListener('fullscreenchange', () => {
    if (!document.fullscreenElement) location.replace(frame.contentDocument?.URL.match(/^http[^#]*/)?.[0] ?? url);
  });
}
