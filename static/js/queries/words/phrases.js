/** Renders an event's `say: [key, params]` as a sentence, using the same narration catalog as the server. */

import { inflect, interpolate } from '../../lib/i18n.js';

/** @import { SayParam, Sentence, WireEvent } from '../../types.js' */

/** @typedef {Record<string, Partial<Sentence> & {text: string, holds_back?: boolean}>} Catalog */

/**
 * Returns the narration catalog's text for a key, with its placeholders filled in; empty if the catalog lacks the key.
 * @param {Catalog} catalog
 * @param {string} key
 * @param {Record<string, SayParam>} params
 * @returns {string}
 */
function phrase(catalog, key, params) {
  if (!Object.hasOwn(catalog, key)) return '';
  return interpolate(inflect(catalog[key].text, params), formatParams(catalog, params));
}

/**
 * Formats the parameters of a narration sentence as text, by placeholder name.
 * @param {Catalog} catalog
 * @param {Record<string, SayParam>} params
 * @returns {Record<string, string>}
 */
function formatParams(catalog, params) {
  return Object.fromEntries(Object.entries(params).map(([name, value]) => [name, formatParam(catalog, value)]));
}

/**
 * Formats one placeholder value. Lists are joined according to the language, and groups are separated by "|".
 * @param {Catalog} catalog
 * @param {SayParam} value
 * @returns {string}
 */
function formatParam(catalog, value) {
  if (typeof value !== 'object') return String(value);
  if (!Array.isArray(value)) return phrase(catalog, ...value.say);
  const parts = value.map((each) => formatParam(catalog, each));
  if (parts.length === 0 || value.some(Array.isArray)) return parts.join(' | ');
  const last = /** @type {string} */ (parts.pop());
  if (parts.length === 0) return last;
  const leading = parts.reduce((a, b) => phrase(catalog, 'listed.more', { a, b }));
  return phrase(catalog, 'listed.last', { a: leading, b: last });
}

/**
 * @param {Catalog} catalog
 * @param {() => string|undefined} [citedPrefix] Returns the `citedPrefix` of the run's protocol.
 * @returns {(event: WireEvent) => Sentence|null} A function that returns an event's narration, cached per event.
 */
export function createPhrases(catalog, citedPrefix = () => '') {
  /** @type {WeakMap<WireEvent, Sentence>} */
  const cache = new WeakMap();
  return (event) => {
    if (!event.say) return null;
    const known = cache.get(event);
    if (known) return known;
    const [key, params] = event.say;
    const { tone, sources, holds_back: holdsBack, momentary } = (Object.hasOwn(catalog, key) && catalog[key]) || {};
    const text = phrase(catalog, key, params) || event.kind.replaceAll('_', ' ');
    const sentence = {
      text,
      tone: tone ?? 'info',
      sources: sources && key.startsWith(citedPrefix() ?? '') ? sources : [],
      ...(holdsBack && { holdsBack }),
      ...(momentary && { momentary }),
      placeholders: formatParams(catalog, params),
    };
    cache.set(event, sentence);
    return sentence;
  };
}
