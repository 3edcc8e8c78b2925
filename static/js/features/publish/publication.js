/** Turns a draft lesson into its published forms: a link, embed code and an offline page. */

import { fetchComputed } from '../../site/fetch_computed.js';
import { describeError } from '../../lib/error_text.js';
import { language, t } from '../../lib/i18n.js';
import { pagePath } from '../../lib/urls.js';
import { lessonFragment } from './lesson_link.js';

/**
 * @typedef {object} Publication
 * @property {string} id
 * @property {string} title
 * @property {boolean} challenge Whether the lesson is a challenge.
 * @property {string} fragment The URL fragment that contains the lesson, without presenter notes.
 * @property {('hints'|'solution')[]} optional The parts of a challenge that are left out unless the author includes them.
 * @property {string[]} problems The reasons why a challenge fails its checks.
 */

/** The permissions that an embedded lesson needs. They match the snippet in docs/embedding.md. */
const FRAME_SANDBOX = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox';

/**
 * Sends a POST request to the server's API.
 * @param {string} path
 * @param {string} [source] A draft lesson.
 * @returns {Promise<any>} The successful response. Rejects with a user-facing message, whose `cause` is the server's
 *   error if the server answered.
 */
export async function post(path, source = '') {
  const request = { method: 'POST', headers: { 'Content-Type': 'application/yaml' }, body: source };
  const result = await fetchComputed(path, request)
    .then((response) => response.json())
    .catch(() => Promise.reject(new Error(t('error.unreached'))));
  if (!result.ok) throw new Error(describeError({ ...result.error, where: null }), { cause: result.error });
  return result;
}

/**
 * Has the server validate a draft and remove its presenter notes.
 * @param {string} draft
 * @param {string[]} [included] The optional parts to keep.
 * @returns {Promise<Publication>} Rejects with a user-facing message.
 */
export async function createPublication(draft, included = []) {
  const query = included.map((part) => `include=${part}`).join('&');
  const response = await post(`/api/publish${query && `?${query}`}`, draft);
  const { id, title, challenge, source, optional = [], problems = [] } = response;
  const fragment = await lessonFragment(source);
  return { id, title, challenge, fragment, optional, problems: problems.map(describeError) };
}

/** @param {string} draft @returns {Promise<Blob>} The lesson as an HTML file, in the page's language. */
export async function createOfflineFile(draft) {
  const { page } = await post(`/api/publish/offline?lang=${language()}`, draft);
  return new Blob([page], { type: 'text/html' });
}

/**
 * @param {string} base For example "https://raft.example".
 * @param {string} fragment
 * @param {Record<string, string|number|null|undefined>} [parameters] The query. Empty values are omitted.
 * @returns {string} The permanent link to a lesson.
 */
export function publishedLink(base, fragment, parameters = {}) {
  const given = Object.entries(parameters).filter(([, value]) => value !== null && value !== undefined);
  const query = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
  return `${base}${pagePath('/published')}${query && `?${query}`}${fragment}`;
}

/** @param {string} value @returns {string} The value, escaped for a quoted HTML attribute. */
const escapeAttribute = (value) => value.replace(/[&<>"']/g, (each) => `&#${each.charCodeAt(0)};`);

/**
 * @param {string} base
 * @param {Pick<Publication, 'title'|'fragment'>} publication
 * @returns {string} The HTML that embeds the lesson in another page.
 */
export function embedCode(base, { title, fragment }) {
  const src = escapeAttribute(`${base}${pagePath('/embed')}?published=1${fragment}`);
  return (
    `<iframe title="${escapeAttribute(title)}" width="100%" height="520" style="border: 1px solid #8886" ` +
    `sandbox="${FRAME_SANDBOX}" src="${src}"></iframe>`
  );
}
