import assert from 'node:assert/strict';

import { decodeBase64 } from '../../../static/js/lib/base64.js';
import { test } from '../suite.js';

const BYTES = Uint8Array.from({ length: 256 }, (_, at) => at);

test('base64 decodes natively where the browser can', (t) => {
  const atob = t.mock.method(globalThis, 'atob');
  assert.deepEqual(decodeBase64(BYTES.toBase64()), BYTES);
  assert.equal(atob.mock.callCount(), 0);
});

test('base64 decodes in a browser without the native method', (t) => {
  t.mock.method(Uint8Array, 'fromBase64', () => assert.fail('The browser lacks this method.'));
  assert.deepEqual(decodeBase64(BYTES.toBase64()), BYTES);
});

test('invalid base64 is not a SyntaxError, which stands for an unsupported browser', () => {
  assert.throws(() => decodeBase64('<'), { name: 'InvalidCharacterError' });
});
