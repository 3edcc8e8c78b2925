/**
 * Saves runs to session files and opens them.
 *
 * @module export/session_file
 */

import { html } from '../lib/dom.js';
import { readText } from '../lib/text_file.js';
import { urlOf } from '../lib/urls.js';
import { t } from '../lib/i18n.js';
import { LONGEST_SESSION, pack, runLink } from './links.js';

/**
 * The maximum file size, in bytes. It exceeds the session limit, because a file may contain extra whitespace.
 */
const LONGEST_FILE = 8 * LONGEST_SESSION;

/** Matches a line that occurs in lesson files but never in session files. */
const LESSON = /^(?:id|title|steps):/m;

/**
 * Starts the download of a file.
 * @param {Blob} blob
 * @param {string} name
 */
export function download(blob, name) {
  const address = URL.createObjectURL(blob);
  const link = html('a', { href: address, download: name, class: 'visually-hidden' });
  document.body.append(link);
  link.click();
  link.remove();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}

/**
 * @param {string} title
 * @param {string} more A suffix for the name, for example "event-41".
 * @param {string} ending
 * @returns {string} A file name that is valid on every operating system.
 */
export function fileName(title, more, ending) {
  const plain = title
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 60);
  return `${['raftviz', plain, more].filter(Boolean).join('-')}.${ending}`;
}

/**
 * @param {Record<string, any>} session
 * @returns {Blob} The session as a JSON file.
 */
export const sessionFile = (session) =>
  new Blob([`${JSON.stringify(session, null, 1)}\n`], { type: 'application/json' });

/**
 * Downloads a session as a JSON file.
 * @param {Record<string, any>} session
 * @param {string} title
 */
export function downloadSession(session, title) {
  download(sessionFile(session), fileName(title, '', 'json'));
}

/**
 * @param {Blob} file
 * @returns {Promise<any>} The session in the file. Rejects with a user-facing message; the server does the full
 *   validation.
 */
export async function readSession(file) {
  const large = (/** @type {number} */ bytes) =>
    new Error(t('takeaway.file.large', { size: Math.ceil(bytes / 1000), most: LONGEST_SESSION / 1000 }));
  if (file.size > LONGEST_FILE) throw large(file.size);
  const text = await readText(file);
  if (text.trim() === '') throw new Error(t('takeaway.file.empty'));
  let session;
  try {
    session = JSON.parse(text);
  } catch {
    throw new Error(t(LESSON.test(text) ? 'takeaway.file.lesson' : 'takeaway.file.json'));
  }
  if (session?.format !== 'raftviz-session') throw new Error(t('takeaway.file.format'));
  const { size } = new Blob([JSON.stringify(session)]);
  if (size > LONGEST_SESSION) throw large(size);
  return session;
}

/**
 * Opens a session file by navigating to a URL that embeds the run.
 * @param {Blob} file
 * @returns {Promise<void>} Rejects with a user-facing message.
 */
async function openFile(file) {
  const session = await readSession(file);
  location.assign(runLink(urlOf(''), await pack(session)));
}

/**
 * Creates a file picker and drop zone for session files.
 * @param {HTMLElement} [surface] The drop target; defaults to the picker itself.
 * @returns {HTMLElement}
 */
export function createOpener(surface) {
  const input = html('input', {
    type: 'file',
    accept: '.json,application/json',
    class: 'visually-hidden',
    id: 'session-file',
  });
  const complaint = html('p', { class: 'complaint', role: 'alert' });
  const root = html('div', { class: 'opener' }, [
    input,
    html('label', { for: 'session-file', class: 'button' }, [t('takeaway.open.choose')]),
    html('span', { class: 'opener-hint', text: t('takeaway.open.drop') }),
    complaint,
  ]);
  const over = surface ?? root;
  const take = async (/** @type {File|undefined} */ file) => {
    if (!file) return;
    complaint.textContent = '';
    try {
      await openFile(file);
    } catch (error) {
      complaint.textContent = error instanceof Error ? error.message : String(error);
    }
    input.value = '';
  };
  input.addEventListener('change', () => void take(input.files?.[0]));
  const held = (/** @type {DragEvent} */ event) => event.dataTransfer?.types.includes('Files') ?? false;
  for (const name of /** @type {const} */ (['dragenter', 'dragover'])) {
    over.addEventListener(name, (event) => {
      if (!held(event)) return;
      event.preventDefault();
      root.toggleAttribute('data-over', true);
    });
  }
  over.addEventListener('dragleave', (event) => {
    if (!(event.relatedTarget instanceof Node && over.contains(event.relatedTarget))) root.removeAttribute('data-over');
  });
  over.addEventListener('drop', (event) => {
    if (!held(event)) return;
    event.preventDefault();
    root.removeAttribute('data-over');
    void take(event.dataTransfer?.files[0]);
  });
  return root;
}
