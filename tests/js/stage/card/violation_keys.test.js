import assert from 'node:assert/strict';

import { VIOLATION_KEYS } from '../../../../static/js/stage/card/violation.js';
import { PHRASES } from '../../english.js';
import { test } from '../../suite.js';

test('the stage tells apart only violations that the catalog has', () => {
  assert.deepEqual(
    VIOLATION_KEYS.filter((key) => !Object.hasOwn(PHRASES.en, key)),
    [],
  );
});
