/**
 * Unpacks the frames of a room. The server packs each frame once for everybody, with a dictionary of typical events
 * that this page fetches once. So a frame takes few bytes and can still be read without the ones before it.
 *
 * @module net/packed_frames
 */

/** @typedef {import('../types.js').Frame} Frame */
/** @typedef {import('../types.js').WireEvent} WireEvent */

/** A frame begins with the id of its dictionary. */
const ID_BYTES = 4;

/** The most bytes in a block of the deflate format that is not compressed. */
const BLOCK = 0xffff;

/**
 * @param {Uint8Array} dictionary
 * @returns {Uint8Array} The dictionary as the beginning of a deflate stream. Browsers cannot be given a dictionary, but
 *   what comes after this beginning can refer to it.
 */
function asBeginning(dictionary) {
  if (dictionary.length > BLOCK) throw new Error('the dictionary is too long');
  const head = new DataView(new ArrayBuffer(5));
  head.setUint8(0, 0); // Not the last block, and not compressed.
  head.setUint16(1, dictionary.length, true);
  head.setUint16(3, ~dictionary.length & BLOCK, true);
  const whole = new Uint8Array(5 + dictionary.length);
  whole.set(new Uint8Array(head.buffer));
  whole.set(dictionary, 5);
  return whole;
}

/**
 * @param {Array<[number, string, string|null, number|null, any, any, any?]>} events As raftviz/server/wire/frames.py
 *   writes them.
 * @param {number} first The number of the first one.
 * @returns {WireEvent[]}
 */
export function wholeEvents(events, first) {
  let time = 0;
  return events.map(([since, kind, node, back, data, changes, say], place) => {
    time += since;
    const seq = first + place;
    const cause = back === null ? null : seq - back;
    return { seq, time, kind, node, cause, data, changes, ...(say !== undefined && { say }) };
  });
}

/**
 * Every part is handed over at once. A Blob or a Response would come back to the event loop several times for each
 * frame. On a slow page each time waits for a picture to be drawn, so frames would come in faster than they are read.
 * @param {Uint8Array[]} parts Of a deflate stream.
 * @param {number} skipped How many bytes of its content to leave out.
 * @returns {Promise<string>}
 */
async function inflated(parts, skipped) {
  const { readable, writable } = new DecompressionStream('deflate-raw');
  const writer = writable.getWriter();
  const written = Promise.all([...parts.map((part) => writer.write(/** @type {any} */ (part))), writer.close()]);
  written.catch(() => {}); // Reading fails as well.
  const decoder = new TextDecoder();
  const reader = readable.getReader();
  let text = '';
  let left = skipped;
  for (;;) {
    const { value, done } = await reader.read();
    if (done) return text + decoder.decode();
    text += decoder.decode(value.subarray(left), { stream: true });
    left = Math.max(0, left - value.length);
  }
}

/**
 * @param {(id: string) => Promise<Uint8Array>} fetchDictionary
 * @returns {(packed: ArrayBuffer) => Promise<Frame>}
 */
export function createUnpacker(fetchDictionary) {
  /** @type {Map<string, Promise<{beginning: Uint8Array, length: number}>>} */
  const known = new Map();

  /** @param {string} id */
  function dictionaryOf(id) {
    let found = known.get(id);
    if (!found) {
      found = fetchDictionary(id).then((text) => ({ beginning: asBeginning(text), length: text.length }));
      known.set(id, found);
      found.catch(() => known.delete(id)); // The next frame tries again.
    }
    return found;
  }

  return async (packed) => {
    const bytes = new Uint8Array(packed);
    const id = [...bytes.subarray(0, ID_BYTES)].map((each) => each.toString(16).padStart(2, '0')).join('');
    const { beginning, length } = await dictionaryOf(id);
    const text = await inflated([beginning, bytes.subarray(ID_BYTES)], length);
    const frame = JSON.parse(text);
    return { ...frame, events: wholeEvents(frame.events, frame.first) };
  };
}
