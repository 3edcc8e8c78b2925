/** Shows an item of an offline file in a frame, so that full screen survives a change of lesson. */

import { pageOf } from './items.js';

/** @import { FrameMessage, FrameSettings } from '../../lib/lecture_frame.js' */
/** @import { Item } from './items.js' */

const PERMISSIONS = 'fullscreen *; screen-wake-lock *';

/** Without this, a link to a part of a framed page would load the outer page into the frame. */
const BASE = '<base href="about:srcdoc">';

/**
 * Creates the owner of the frames. An earlier frame covers the new one until `reveal` is called.
 * @param {HTMLElement} list The element after which the frames go.
 * @param {(message: FrameMessage, port: MessagePort) => void} onMessage Receives the messages of the newest frame, and of
 *   no other window.
 * @param {(message: FrameMessage) => void} onCoveringMessage Receives those of the frame that covers it.
 */
export function createFrames(list, onMessage, onCoveringMessage) {
  /** The newest frame. @type {HTMLIFrameElement|null} */
  let frame = null;
  /** The frame on screen. @type {HTMLIFrameElement|null} */
  let revealed = null;

  addEventListener('message', ({ source, data, ports }) => {
    if (frame && source === frame.contentWindow) onMessage(data, ports[0]);
    else if (revealed && source === revealed.contentWindow) onCoveringMessage(data);
  });

  function removeCover() {
    if (revealed !== frame) revealed?.remove();
    revealed = frame;
  }

  /** Replaces the newest frame, which stops loading unless it is on screen. @param {HTMLIFrameElement|null} next */
  function setNewest(next) {
    if (frame !== revealed) frame?.remove();
    frame = next;
  }

  return {
    /** @param {Item} item @param {FrameSettings} settings */
    async open(item, settings) {
      const json = JSON.stringify(settings).replaceAll('<', '\\u003c');
      const own = Object.assign(document.createElement('iframe'), { title: item.title, allow: PERMISSIONS });
      setNewest(own);
      own.srcdoc = await pageOf(item, `${BASE}<script type="application/json" id="lecture-frame">${json}</script>`);
      if (frame === own) list.after(own);
    },
    reveal() {
      removeCover();
      if (document.activeElement !== frame) frame?.focus(); // The clicker's keys must reach the lesson.
    },
    close() {
      setNewest(null);
      removeCover();
    },
  };
}

/** Replaces the file's own page with an item's page, for a file that needs no list. @param {Item} item */
export async function replaceDocument(item) {
  const page = await pageOf(item, location.protocol === 'about:' ? BASE : '');
  // `document.open` would cancel the loading of the file.
  if (document.readyState !== 'complete') await new Promise((resume) => addEventListener('load', resume));
  document.open();
  document.write(page);
  document.close();
}
