/** Starts a class with the editor's draft, or opens the draft in one of this browser's running classes. */

import { formatJoinCode } from '../features/classroom/bar.js';
import { createButton, firstClickOnly, html, text, toggle } from '../lib/dom.js';
import { messageOf } from '../lib/error_text.js';
import { language, t } from '../lib/i18n.js';
import { urlOf } from '../lib/urls.js';
import { rememberEnded, rememberTaught, runningClasses } from '../saved/taught_rooms.js';
import { PROTOCOL, REQUEST, RequestError } from '../net/protocol.js';
import { createReloadStorage } from '../saved/reload_memory.js';
import { withLink } from '../net/brief_link.js';
import { closeButton } from '../ui/icons.js';
import { startClass } from './start_class.js';

let isStarting = false;

/**
 * Joins a room as its teacher, moves the class to a draft, and leaves. Rejects with a user-facing message.
 * @param {string} room
 * @param {string} draft
 * @returns {Promise<number|undefined>} The 0-based step to which a correction has moved the class, if it has.
 */
async function moveClass(room, draft) {
  try {
    return await withLink(async (link) => {
      const token = createReloadStorage('edit').token(room);
      const welcome = await link.request(REQUEST.open, { protocol: PROTOCOL, room, token });
      if (welcome.class.ended) {
        rememberEnded(room);
        throw new Error(t('edit.class.ended'));
      }
      return (await link.request(REQUEST.goto, { draft })).movedTo;
    });
  } catch (error) {
    if (error instanceof RequestError && error.kind === 'gone') rememberTaught(room);
    throw error;
  }
}

/**
 * Starts a class. Rejects with a user-facing message.
 * @param {string} draft
 */
async function startNewClass(draft) {
  isStarting = true;
  await startClass({ fresh: { draft } }).finally(() => (isStarting = false));
}

/**
 * Starts a class with a lesson. If any are running, lets the teacher choose. Rejects with a user-facing message.
 * @param {string} draft The lesson as YAML.
 */
export async function teachDraft(draft) {
  if (isStarting || document.querySelector('dialog[open]')) return; // Clicks queue up while this module loads.
  if (runningClasses().length === 0) await startNewClass(draft);
  else showClassDialog(draft);
}

/** @param {string} draft */
function showClassDialog(draft) {
  const status = html('p', { class: 'publish-status', role: 'status' });
  const dates = new Intl.DateTimeFormat(language(), { dateStyle: 'medium', timeStyle: 'short' });

  /** @param {string} room */
  async function choose(room) {
    text(status, t('edit.class.opening'));
    toggle(status, 'failed', false);
    try {
      const movedTo = await moveClass(room, draft);
      text(status, movedTo === undefined ? t('edit.class.opened') : t('edit.class.moved', { step: movedTo + 1 }));
    } catch (error) {
      text(status, messageOf(error));
      toggle(status, 'failed', true);
      return;
    }
    const href = urlOf(`/room/${encodeURIComponent(room)}`);
    status.append(' ', html('a', { href, target: '_blank', rel: 'noopener', text: t('edit.class.link') }));
  }

  async function chooseNew() {
    if (isStarting) return;
    try {
      await startNewClass(draft);
      dialog.close();
    } catch (error) {
      text(status, messageOf(error));
      toggle(status, 'failed', true);
    }
  }

  const classes = runningClasses().map(({ room, title, at, code }) =>
    createButton(
      [title, code && t('remote.code', { code: formatJoinCode(code) }), at && dates.format(at)]
        .filter(Boolean)
        .join(' · '),
      firstClickOnly(() => choose(room)),
      { class: 'multiline' },
    ),
  );
  /** @type {HTMLDialogElement} */
  const dialog = html('dialog', { class: 'publish overlay', 'aria-labelledby': 'class-dialog-title' }, [
    html('header', { class: 'row' }, [
      html('h2', { id: 'class-dialog-title', text: t('teach.title') }),
      closeButton(() => dialog.close()),
    ]),
    html('div', { class: 'share-row stack' }, [
      html('p', { class: 'hint', text: t('edit.class.hint') }),
      status,
      ...classes,
      createButton(t('teach.open.new'), firstClickOnly(chooseNew), { class: 'primary' }),
    ]),
  ]);
  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  classes[0]?.focus();
}
