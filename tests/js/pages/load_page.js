/** Runs a page's entry point as a new page load does, without the state that earlier tests have left in its modules. */

import { registerHooks } from 'node:module';

/** The folders whose modules keep a page's state. The others stay shared with the test, as the catalog must. */
const STATEFUL = /\/static\/js\/(controllers|features|net|saved)\//;

registerHooks({
  resolve(specifier, context, nextResolve) {
    const resolved = nextResolve(specifier, context);
    const [query] = context.parentURL?.match(/\?load=\d+$/) ?? [];
    return query && STATEFUL.test(resolved.url) ? { ...resolved, url: resolved.url + query } : resolved;
  },
});

let loadCount = 0;

/** @param {string} name A file in static/js/pages. Node runs a module again for each new query. */
export const loadPage = (name) => import(`../../../static/js/pages/${name}?load=${(loadCount += 1)}`);
