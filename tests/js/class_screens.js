// The class's bar, question card, projector and remote in a simulated DOM, for the pages of class_pages.js.

import assert from 'node:assert/strict';
import { createClassParts } from '../../static/js/controllers/class/parts.js';
import { classScreen } from '../../static/js/store/classroom.js';
import { useHappyDom } from './happy_dom.js';
import { SKELETON } from './room_page.js';

/**
 * Draws a page's screen in a new document, and keeps it current until another page is shown.
 * @param {object} page A page from `openClassRoom`.
 * @param {Function} [ask] Answers the requests that the parts send themselves. By default, they stay pending.
 */
export function showScreen(page, ask = () => new Promise(() => {})) {
  useHappyDom();
  for (const name of ['DOMParser', 'Text', 'HTMLAnchorElement']) globalThis[name] = window[name];
  document.fonts = new EventTarget();
  document.body.innerHTML = SKELETON;
  document.getElementById('class').hidden = false;
  page.uiState.room = 'room';
  const [ownDocument, drawControllers] = [document, page.draw];
  const dispatch = ({ type, ...fields }) => page.dispatch(type, fields);
  const parts = createClassParts({ model: page.model, dispatch, ask, changed() {}, showError: assert.ifError });
  page.draw = () => {
    drawControllers();
    if (document !== ownDocument) return;
    const model = page.model();
    const screen = classScreen(model);
    document.documentElement.dataset.screen = screen ?? '';
    parts.update(model, screen);
  };
  page.draw();
  return parts;
}
