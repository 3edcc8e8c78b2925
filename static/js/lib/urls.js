/**
 * Builds URLs for this server, which may be mounted at the root of a host or under a path prefix behind a proxy.
 *
 * @module lib/urls
 */

/** @param {'base'|'shared'} name @returns {string} The URL setting that the server rendered into the page. */
const told = (name) => globalThis.document?.documentElement?.dataset?.[name] ?? '';

/**
 * @param {string} path A server-relative path, such as "/edit".
 * @returns {string} The path with the base prefix, such as "/raft/edit".
 */
export const urlOf = (path) => `${told('base')}${path}`;

/** Matches loopback host names, which other machines cannot reach. */
const LOCAL = /^(localhost|127\.[\d.]+|\[::1\])$/;

/** @returns {string} The origin to use in shared links. */
const sharedOrigin = () => (LOCAL.test(location.hostname) && told('shared')) || location.origin;

/** @returns {boolean} Whether the page is on a loopback host and the server has no shareable URL. */
export const isOnlyHere = () => LOCAL.test(location.hostname) && !told('shared');

/** @returns {string} The base URL for shared links. */
export const sharedHome = () => `${sharedOrigin()}${told('base')}`;

/** @returns {string} The shareable URL of the current page. */
export const sharedPage = () => location.href.replace(location.origin, sharedOrigin());
