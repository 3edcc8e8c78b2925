/** Builds URLs for this server, which may be mounted at the root of a host or under a path prefix behind a proxy. */

/**
 * @param {'base'|'shared'|'assets'|'site'|'catalogs'} name
 * @returns {string} The URL setting that the server rendered into the page.
 */
const pageSetting = (name) => globalThis.document?.documentElement?.dataset?.[name] ?? '';

/** @returns {boolean} Whether the page is part of a static website, which has no server. */
export const isSite = () => pageSetting('site') !== '';

/** @returns {boolean} Whether the page is part of a static website that can run Python in the browser. */
export const hasEngine = () => pageSetting('site') === 'engine';

/** Matches the paths that a static website keeps in its assets folder. */
const ASSET_PATH = /^\/(api|static|engine)\//;

/** Matches the catalogs, whose URLs get a version so that a page never reads an older one from the cache. */
const CATALOG_PATH = /^\/(static\/words|api\/phrases)\//;

/** @param {string} path @returns {string} The path of a page, which on a static website is a folder. */
export const pagePath = (path) => (isSite() ? path.replace(/\/?(?=[?#]|$)/, '/') : path);

/**
 * @param {string} path A server-relative path, such as "/edit", or '' for the prefix alone.
 * @returns {string} The path with the base prefix, such as "/raft/edit".
 */
export function urlOf(path) {
  const query = CATALOG_PATH.test(path) ? pageSetting('catalogs') : '';
  if (!isSite() || !path) return `${pageSetting('base')}${path}${query}`;
  if (ASSET_PATH.test(path)) return `${pageSetting('assets')}${path}`;
  return `${pageSetting('base')}${pagePath(path)}`;
}

/**
 * Removes the base prefix by counting segments, because a link may spell it differently, as in "/%7Eann" for "/~ann".
 * @param {string} pathname The path of a URL of this site, such as "/raft/edit/".
 * @returns {string} The path below the prefix, such as "/edit/".
 */
export function withoutBase(pathname) {
  const depth = pageSetting('base').split('/').length - 1;
  return pathname.replace(new RegExp(`^(/+[^/]+){${depth}}`), '');
}

/** @param {string} id @returns {string} The URL of a lesson's run. A static site packs it with its outcomes. */
export const lessonRunUrl = (id) => urlOf(`/api/lessons/${encodeURIComponent(id)}/run.${isSite() ? 'bin' : 'json'}`);

/** Matches loopback host names, which other machines cannot reach. */
const LOOPBACK_HOST = /^(localhost|127\.[\d.]+|\[::1\])$/;

/** @returns {boolean} Whether the page was opened through a loopback host name. */
export const isOnLoopback = () => LOOPBACK_HOST.test(location.hostname);

/** @param {string} url The server's current URL on the local network, or '' if it has none. */
export function setNetworkUrl(url) {
  document.documentElement.dataset.shared = url;
}

/** @returns {string} The origin to use in shared links. */
const sharedOrigin = () => (isOnLoopback() && pageSetting('shared')) || location.origin;

/** Matches the other host names that every machine resolves to itself. */
const OWN_HOST = /^(0\.0\.0\.0|\[::\]|.*\.localhost)$/;

/** @returns {boolean} Whether shared links would work only on this computer. */
export const isLocalOnly = () => (isOnLoopback() ? !pageSetting('shared') : OWN_HOST.test(location.hostname));

/** Matches host names and addresses that are reserved for local networks. */
const PRIVATE_HOST =
  /^((10|127|192\.168|169\.254|172\.(1[6-9]|2\d|3[01]))\.[\d.]+|\[(::1|f[cde]\w\w:.*)\]|localhost|.*\.local)$/;

/** @returns {boolean} Whether shared links use this computer's current address, or another one on a local network. */
export const isTemporaryAddress = () => !isLocalOnly() && (isOnLoopback() || PRIVATE_HOST.test(location.hostname));

/**
 * @param {string} url
 * @returns {'http'|'private'|null} What keeps a public HTTPS page from framing this URL, as far as the URL shows.
 */
export function framingObstacle(url) {
  const { protocol, hostname } = new URL(url);
  if (protocol !== 'https:') return 'http';
  return PRIVATE_HOST.test(hostname) ? 'private' : null;
}

/** @returns {string} The base URL for shared links. */
export const sharedBaseUrl = () => `${sharedOrigin()}${pageSetting('base')}`;

/** @returns {string} The shareable URL of the current page. */
export const sharedPageUrl = () => location.href.replace(location.origin, sharedOrigin());
