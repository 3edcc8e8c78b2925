/** Takes a class to the cluster that a URL describes, on a detour that suspends its session. */

import { readStored, tabStorage, writeStored } from '../../lib/storage.js';
import { pageLocation } from '../../lib/page_url.js';
import { urlOf } from '../../lib/urls.js';

/** @import { ClassDetour, ClassState } from '../../store/classroom.js' */

/** The storage key of the detour that this tab asked for. It must outlast the replacement of the page. */
const REQUESTED_KEY = 'raftviz:detour';

/**
 * Asks the room for a detour. Once the room agrees, all of its pages are replaced.
 * @param {(name: 'detour', request: Record<string, any>) => Promise<unknown>} ask
 * @param {ClassState} classroom
 * @param {string} url The URL of a sandbox, or of `session`.
 * @param {Record<string, any>} [session] A saved run.
 */
export function startDetour(ask, { detours = 0 }, url, session) {
  const { search, hash } = new URL(url, location.origin);
  const number = detours + 1;
  const cluster = session ? { session } : { sandbox: { query: search.slice(1) } };
  writeStored(REQUESTED_KEY, String(number), tabStorage);
  return ask('detour', { number, query: search + hash, ...cluster });
}

/** Returns true once, in the tab that asked for a detour. Only that tab starts playing it. @param {ClassDetour} detour */
export function claimDetour({ number }) {
  const isOwn = readStored(REQUESTED_KEY, tabStorage) === String(number);
  writeStored(REQUESTED_KEY, null, tabStorage);
  return isOwn;
}

/**
 * Returns the query and fragment that describe the displayed cluster. On a detour, the page's own URL has neither.
 * @param {Pick<ClassState, 'detour'>} classroom
 * @returns {Pick<URL, 'search'|'hash'>}
 */
export const clusterAddress = ({ detour }) => (detour ? new URL(detour.query, location.origin) : pageLocation());

/** Returns whether a URL opens a new sandbox on this server. @param {Pick<URL, 'origin'|'pathname'>} url */
export const isSandboxUrl = ({ origin, pathname }) => origin === location.origin && pathname === urlOf('/sandbox');

/** Returns the label of the action that ends a detour. @param {Pick<ClassState, 'detour'>} classroom */
export const returnLabel = ({ detour }) => (detour?.lesson ? 'remote.resume' : 'class.detour.return');
