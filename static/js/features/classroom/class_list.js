/** The Teach page's list of classes: those that this browser has taught, and those that the server keeps. */

import { createButton, firstClickOnly, hide, html, text } from '../../lib/dom.js';
import { describeError, messageOf } from '../../lib/error_text.js';
import { language, t } from '../../lib/i18n.js';
import { urlOf } from '../../lib/urls.js';
import { createReloadStorage } from '../../saved/reload_memory.js';
import { rememberClaimed, rememberTaught, taughtRooms } from '../../saved/taught_rooms.js';
import { formatJoinCode } from './bar.js';

/**
 * @typedef {import('../../saved/taught_rooms.js').TaughtRoom & {token?: string, inferred?: boolean}} ListedClass
 *   Only a class from the server's list has a `token`. It is `inferred` if the server has no record of its title and start.
 */

/**
 * Merges the server's classes with this browser's, newest first.
 * @param {ListedClass[]} kept
 * @returns {ListedClass[]}
 */
function mergeWithOwn(kept) {
  /** @type {Map<string, ListedClass>} */
  const classes = new Map(taughtRooms().map((each) => [each.room, each]));
  for (const each of kept) {
    const title = each.title || t('teach.classes.damaged');
    const own = each.inferred ? classes.get(each.room) : undefined;
    classes.set(each.room, { ...each, title: own?.title ?? title, at: own?.at ?? each.at });
  }
  return [...classes.values()].sort((first, second) => (second.at ?? 0) - (first.at ?? 0));
}

/**
 * Sends a request to the API for classes, and returns its JSON. Rejects with a user-facing message.
 * @param {string} path
 * @param {string} [method]
 */
async function request(path, method) {
  const response = await fetch(urlOf(`${path}?lang=${language()}`), { method }).catch(() => null);
  const body = await response?.json().catch(() => null);
  if (response?.ok && body) return body;
  throw new Error(body?.error ? describeError(body.error) : t('error.unreached'));
}

/**
 * Asks whether to delete a class.
 * @param {string} description
 * @returns {Promise<boolean>}
 */
function confirmDeletion(description) {
  const title = html('h2', { id: 'delete-class-title', text: t('report.delete.title') });
  const warning = html('div', { id: 'delete-class-warning' }, [
    html('p', { text: description }),
    html('p', { text: t('report.delete.warning') }),
  ]);
  const cancel = createButton(t('compose.cancel'), () => dialog.close(), { autofocus: true });
  const confirm = createButton(
    t('report.delete.confirm'),
    firstClickOnly(() => dialog.close('delete')),
    { class: 'danger' },
  );
  /** @type {HTMLDialogElement} */
  const dialog = html(
    'dialog',
    {
      class: 'confirm overlay',
      role: 'alertdialog',
      'aria-labelledby': title.id,
      'aria-describedby': warning.id,
    },
    [title, warning, html('div', { class: 'wrap-row' }, [cancel, confirm])],
  );
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(dialog.returnValue === 'delete');
    });
  });
}

/**
 * Lets this browser present a class that another one started.
 * @param {ListedClass} listed
 */
function adoptToken({ room, token, title, at, code }) {
  const storage = createReloadStorage('teach');
  if (!token || storage.token(room)) return;
  storage.saveToken(room, token);
  if (!code) return;
  rememberTaught(room, title, at, code); // The editor offers only the classes that this browser has recorded.
  rememberClaimed(room);
}

/**
 * Creates a class's row.
 * @param {ListedClass} listed
 * @param {Intl.DateTimeFormat} dates
 * @param {(room: string) => void} deleteClass Called once the teacher has confirmed.
 */
function createRow(listed, dates, deleteClass) {
  const { room, title, at, code, ended, token } = listed;
  const url = urlOf(`/room/${encodeURIComponent(room)}`);
  const status = ended ? t('teach.classes.ended') : code && t('remote.code', { code: formatJoinCode(code) });
  const details = [at && dates.format(at), status].filter(Boolean).join(' · ');

  async function askToDelete() {
    if (await confirmDeletion(`${title} · ${details}`)) deleteClass(room);
  }

  const row = html('li', { class: 'wrap-row' }, [
    html('span', { class: 'header-space', text: title }),
    html('span', { class: 'hint', text: details }),
    html('div', { class: 'wrap-row' }, [
      ended || (token && !code) ? null : html('a', { class: 'button', href: url, text: t('teach.classes.open') }),
      html('a', { class: 'button', href: `${url}?screen=report`, text: t('report.open') }),
      token ? createButton(t('teach.classes.delete'), firstClickOnly(askToDelete), { class: 'button' }) : null,
    ]),
  ]);
  // A link can also be opened in a new tab.
  for (const name of ['click', 'auxclick', 'contextmenu']) row.addEventListener(name, () => adoptToken(listed));
  return row;
}

/**
 * Creates the function that fills the list, or refreshes it.
 * @param {HTMLElement} card
 * @param {HTMLElement} list It has `data-manages` if this browser may list and delete all classes.
 * @param {HTMLElement} problem
 * @returns {() => Promise<void>}
 */
export function createClassList(card, list, problem) {
  const dates = new Intl.DateTimeFormat(language(), { dateStyle: 'medium', timeStyle: 'short' });
  /** @type {ListedClass[]} */
  let kept = [];

  function draw() {
    const rows = mergeWithOwn(kept).map((each) => createRow(each, dates, deleteClass));
    list.replaceChildren(...rows);
    hide(card, rows.length === 0 && !problem.textContent);
  }

  /** @param {unknown} error */
  const report = (error) => text(problem, messageOf(error));

  /** @param {string} room */
  async function deleteClass(room) {
    text(problem, '');
    try {
      await request(`/api/classes/${encodeURIComponent(room)}.json`, 'DELETE');
      rememberTaught(room);
      kept = kept.filter((each) => each.room !== room);
      draw();
    } catch (error) {
      report(error);
    }
  }

  /** Forgets the classes that the server is sure it no longer has. After any other failure, a class may still exist. */
  async function forgetMissing() {
    const unlisted = mergeWithOwn(kept).filter(({ token }) => !token);
    const responses = await Promise.all(
      unlisted.map(({ room }) => fetch(urlOf(`/api/rooms/${encodeURIComponent(room)}.json`)).catch(() => null)),
    );
    const missing = unlisted.filter((_, index) => responses[index]?.status === 404);
    if (missing.length === 0) return;
    for (const { room } of missing) rememberTaught(room);
    text(problem, t('teach.classes.gone', { titles: missing.map(({ title }) => title).join(' / ') }));
    draw();
  }

  return async () => {
    draw();
    if (list.hasAttribute('data-manages')) {
      await request('/api/classes.json').then(({ classes }) => (kept = classes), report);
      draw();
    }
    await forgetMissing();
  };
}
