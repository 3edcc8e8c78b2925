import assert from 'node:assert/strict';

import { webmFile } from '../../../../static/js/features/export/webm_file.js';
import { test } from '../../suite.js';

/**
 * Parses consecutive EBML elements with eight-byte lengths.
 * @param {Buffer} bytes
 */
function children(bytes) {
  const found = [];
  for (let at = 0; at < bytes.length;) {
    const lengthAt = at + Math.clz32(bytes[at]) - 23;
    const end = lengthAt + 8 + bytes.readUIntBE(lengthAt + 2, 6);
    found.push({ at, id: bytes.toString('hex', at, lengthAt), payload: bytes.subarray(lengthAt + 8, end) });
    at = end;
  }
  return found;
}

/** @param {{payload: Buffer}} element */
const numberIn = ({ payload }) => parseInt(payload.toString('hex'), 16);

test('a WebM file starts with an index of its cues, which point to its clusters', async () => {
  const packets = [0, 40, 80, 120].map((at) => ({ data: new Uint8Array(300), at, key: at % 80 === 0 }));
  const file = webmFile({ codec: 'V_VP8', width: 16, height: 16, duration: 160, packets });
  const segment = children(children(Buffer.from(await file.arrayBuffer()))[1].payload);
  const [seekHead, info, tracks, first, second, cues] = segment;
  assert.deepEqual([seekHead.id, first.id, second.id, cues.id], ['114d9b74', '1f43b675', '1f43b675', '1c53bb6b']);
  const index = children(seekHead.payload).map(({ payload }) => children(payload).map(numberIn));
  assert.deepEqual(
    index,
    [info, tracks, cues].map(({ id, at }) => [parseInt(id, 16), at]),
  );
  const positions = children(cues.payload).map(({ payload }) => numberIn(children(children(payload)[1].payload)[1]));
  assert.deepEqual(positions, [first.at, second.at]);
});
