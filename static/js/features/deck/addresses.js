/** Recognizes raftviz's addresses, in links and in a page's text. An address is only read, so its host does not matter. */

/**
 * What an address shows. A `lesson` has an `id`. A `published` lesson and a whole `run` are in the URL's fragment.
 * @typedef {{kind: 'lesson'|'published'|'run'|'sandbox'|'room', url: URL, id?: string}} Target
 */

/** Matches the start of an address, with or without its scheme: a host name, a port and the rest of the word. */
const WRITTEN = /^(?:https?:\/\/[\w.-]+|localhost|[\w-]+(?:\.[\w-]+)+)(?::\d+)?(?:\/.*)?$/i;

/** Separates an address from the words around it. Chinese has no spaces, so any other script does too. */
const SEPARATORS = /[^\x21-\x7e]+|[<>"(]/;

const TRAILING_PUNCTUATION = /[.,;:!?)\]']+$/;

/**
 * Returns what an address shows, or null if it is not one of raftviz.
 * @param {string} address
 * @returns {Target|null}
 */
export function parseAddress(address) {
  let url;
  try {
    // Some programs escape the `#` of a link.
    const repaired = address.replace(/%23(?=(lesson|yaml|s)=)/, '#');
    url = new URL(WRITTEN.test(repaired) && !/^https?:/i.test(repaired) ? `https://${repaired}` : repaired);
  } catch {
    return null;
  }
  if (!/^https?:$/.test(url.protocol)) return null;
  const [parent, name] = url.pathname.replace(/\/$/, '').split('/').slice(-2);
  const embedded = name === 'embed' && url.searchParams.get('lesson');
  if (parent === 'lesson' || embedded) return { kind: 'lesson', url, id: embedded || name };
  if (parent === 'room') return { kind: 'room', url };
  if (name === 'embed' && url.searchParams.has('published')) return { kind: 'published', url };
  return name === 'published' || name === 'run' || name === 'sandbox' ? { kind: name, url } : null;
}

/**
 * Returns whether the first word of a line is the rest of the address that ends the line before.
 * @param {string} address
 * @param {string} word
 * @param {(id: string) => boolean} isOffered
 */
function continuesAddress(address, word, isOffered) {
  const endsInQuery = /(&\w*|\?\w+|=)$/.test(address) || (address.endsWith('?') && word.includes('='));
  if (endsInQuery || /^([&#=]|[\w-]*\/?\?\w|[\w-]+&\w+=)/.test(word)) return true;
  /** @param {string} text */
  function isWhole(text) {
    const target = parseAddress(text.replace(TRAILING_PUNCTUATION, ''));
    return target !== null && (target.id === undefined || isOffered(target.id));
  }
  // Both "paxos" and "paxos-gaps" may be lessons, and a list's dash is followed by a space.
  return (!isWhole(address) || /^-\w/.test(word)) && isWhole(address + word);
}

/**
 * Finds raftviz's addresses in a page's text, also those that wrap to the next line.
 * @param {string} text
 * @param {(id: string) => boolean} isOffered Whether a lesson exists.
 * @returns {string[]}
 */
export function findWrittenAddresses(text, isOffered) {
  const lines = text.split('\n').map((line) => line.trim().split(SEPARATORS));
  const found = [];
  for (const [row, words] of lines.entries()) {
    for (const [column, word] of words.entries()) {
      // A label may touch the address, as in "Demo:https://…".
      let address = word.replace(/^.+?(?=https?:\/\/)/, '');
      if (!WRITTEN.test(address)) continue;
      let endsLine = column === words.length - 1;
      for (let next = row + 1; endsLine && lines[next]?.[0]; next += 1) {
        if (!continuesAddress(address, lines[next][0], isOffered)) break;
        address += lines[next][0];
        endsLine = lines[next].length === 1;
      }
      found.push(address.replace(TRAILING_PUNCTUATION, ''));
    }
  }
  return found.filter(parseAddress);
}

/**
 * Returns a page's addresses of raftviz: its links, and the written ones that are not the text of a link.
 * @param {{text: string, links: {url: string}[]}} page
 * @param {(id: string) => boolean} isOffered
 * @returns {{address: string, isWritten: boolean}[]}
 */
export function addressesOn({ text, links }, isOffered) {
  const linked = [...new Set(links.map(({ url }) => url))].filter(parseAddress);
  /** @param {string} address */
  function withoutHost(address) {
    const { pathname, search } = /** @type {Target} */ (parseAddress(address)).url;
    return pathname.replace(/\/$/, '') + search;
  }
  const written = [...new Set(findWrittenAddresses(text, isOffered))].filter(
    (address) => !linked.some((link) => withoutHost(link).startsWith(withoutHost(address))),
  );
  return [...linked, ...written].map((address) => ({ address, isWritten: !linked.includes(address) }));
}
