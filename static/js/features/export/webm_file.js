/**
 * Writes a WebM file with one video track. The format consists of nested EBML elements, each with an id, a length and a
 * payload.
 *
 * This writer is about 1 KB, whereas the mediabunny library would add 23.5 KB.
 */

/**
 * @typedef {{data: Uint8Array, at: number, key: boolean}} Packet An encoded frame and its timestamp, ms. `key` marks a
 *   keyframe.
 */

/** @typedef {Uint8Array<ArrayBuffer>} Bytes */

/** The EBML element ids. */
const ID = Object.freeze({
  EBML: 0x1a45dfa3,
  EBMLVersion: 0x4286,
  EBMLReadVersion: 0x42f7,
  EBMLMaxIDLength: 0x42f2,
  EBMLMaxSizeLength: 0x42f3,
  DocType: 0x4282,
  DocTypeVersion: 0x4287,
  DocTypeReadVersion: 0x4285,
  Segment: 0x18538067,
  SeekHead: 0x114d9b74,
  Seek: 0x4dbb,
  SeekID: 0x53ab,
  SeekPosition: 0x53ac,
  Info: 0x1549a966,
  TimestampScale: 0x2ad7b1,
  Duration: 0x4489,
  MuxingApp: 0x4d80,
  WritingApp: 0x5741,
  Tracks: 0x1654ae6b,
  TrackEntry: 0xae,
  TrackNumber: 0xd7,
  TrackUID: 0x73c5,
  TrackType: 0x83,
  CodecID: 0x86,
  Video: 0xe0,
  PixelWidth: 0xb0,
  PixelHeight: 0xba,
  Cluster: 0x1f43b675,
  Timestamp: 0xe7,
  SimpleBlock: 0xa3,
  Cues: 0x1c53bb6b,
  CuePoint: 0xbb,
  CueTime: 0xb3,
  CueTrackPositions: 0xb7,
  CueTrack: 0xf7,
  CueClusterPosition: 0xf1,
});

/** @param {Uint8Array[]} parts @returns {number} Their total length in bytes. */
const totalLength = (parts) => parts.reduce((sum, { length }) => sum + length, 0);

/** @param {Uint8Array[]} parts @returns {Bytes} */
function concatBytes(parts) {
  const all = new Uint8Array(totalLength(parts));
  let at = 0;
  for (const each of parts) {
    all.set(each, at);
    at += each.length;
  }
  return all;
}

/**
 * @param {number} value A non-negative integer.
 * @param {number} [minBytes] The minimum number of bytes.
 * @returns {Bytes} The integer in big-endian order.
 */
function encodeUint(value, minBytes = 1) {
  const bytes = [];
  for (let rest = value; rest > 0 || bytes.length < minBytes; rest = Math.floor(rest / 256)) bytes.unshift(rest % 256);
  return Uint8Array.from(bytes);
}

/**
 * Encodes a number as a big-endian 64-bit float.
 * @param {number} value
 * @returns {Bytes}
 */
function encodeFloat(value) {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, value);
  return bytes;
}

/**
 * Encodes an EBML element of a WebM file: its id, payload length and payload.
 * @param {keyof typeof ID} name
 * @param {...(Uint8Array|string|number)} parts Integers, strings, or encoded child elements.
 * @returns {Bytes}
 */
function element(name, ...parts) {
  const payload = concatBytes(
    parts.map((each) =>
      typeof each === 'number' ? encodeUint(each) : typeof each === 'string' ? new TextEncoder().encode(each) : each,
    ),
  );
  const length = encodeUint(payload.length, 8);
  length[0] = 1; // This marker byte declares an eight-byte length.
  return concatBytes([encodeUint(ID[name]), length, payload]);
}

/**
 * Encodes a group of video frames as a WebM Cluster element.
 * @param {Packet[]} packets A keyframe and the frames before the next keyframe.
 * @returns {Bytes}
 */
function cluster(packets) {
  const [{ at: begins }] = packets;
  return element(
    'Cluster',
    element('Timestamp', begins),
    ...packets.map(({ data, at, key }) =>
      element('SimpleBlock', Uint8Array.of(0x81), encodeUint(at - begins, 2), Uint8Array.of(key ? 0x80 : 0), data),
    ),
  );
}

/**
 * Encodes the index through which players find the cues at the end of the file. Its length does not depend on the
 * positions, so space for it can be reserved before they are known.
 * @param {Record<'Info'|'Tracks'|'Cues', number>} positions Byte offsets from the start of the segment's payload.
 * @returns {Bytes}
 */
function seekHead(positions) {
  const entries = /** @type {const} */ (['Info', 'Tracks', 'Cues']).map((name) =>
    element('Seek', element('SeekID', ID[name]), element('SeekPosition', encodeUint(positions[name], 8))),
  );
  return element('SeekHead', ...entries);
}

/**
 * Assembles encoded video frames into a WebM file.
 * @param {{codec: 'V_VP8'|'V_VP9', width: number, height: number, duration: number, packets: Packet[]}} video The
 *   video, with its duration in ms. Keyframes must be at most 30 seconds apart.
 * @returns {Blob}
 */
export function webmFile({ codec, width, height, duration, packets }) {
  /** @type {Packet[][]} */
  const groups = [];
  for (const each of packets) {
    if (each.key) groups.push([]);
    groups[groups.length - 1].push(each);
  }
  const head = element(
    'EBML',
    element('EBMLVersion', 1),
    element('EBMLReadVersion', 1),
    element('EBMLMaxIDLength', 4),
    element('EBMLMaxSizeLength', 8),
    element('DocType', 'webm'),
    element('DocTypeVersion', 4),
    element('DocTypeReadVersion', 2),
  );
  const info = element(
    'Info',
    element('TimestampScale', 1_000_000),
    element('Duration', encodeFloat(duration)),
    element('MuxingApp', 'raftviz'),
    element('WritingApp', 'raftviz'),
  );
  const track = element(
    'TrackEntry',
    element('TrackNumber', 1),
    element('TrackUID', 1),
    element('TrackType', 1),
    element('CodecID', codec),
    element('Video', element('PixelWidth', width), element('PixelHeight', height)),
  );
  const reserved = seekHead({ Info: 0, Tracks: 0, Cues: 0 });
  const parts = [reserved, info, element('Tracks', track)];
  // Cue points let players seek to the start of each cluster.
  const cues = groups.map((group) => {
    const position = totalLength(parts);
    parts.push(cluster(group));
    return element(
      'CuePoint',
      element('CueTime', group[0].at),
      element('CueTrackPositions', element('CueTrack', 1), element('CueClusterPosition', position)),
    );
  });
  parts[0] = seekHead({ Info: reserved.length, Tracks: reserved.length + info.length, Cues: totalLength(parts) });
  return new Blob([head, element('Segment', ...parts, element('Cues', ...cues))], { type: 'video/webm' });
}
