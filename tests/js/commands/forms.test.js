import assert from 'node:assert/strict';
import { describeError } from '../../../static/js/lib/error_text.js';
import { validateField } from '../../../static/js/commands/forms.js';
import { test } from '../suite.js';

test("forms enforce the server's length limits for keys and values", () => {
  assert.equal(validateField('key', 'k'.repeat(200)), null);
  assert.match(validateField('key', 'k'.repeat(201)) ?? '', /201 characters; maximum is 200/);
  assert.equal(validateField('value', '😀'.repeat(1000)), null);
  assert.match(validateField('value', 'v'.repeat(1001)) ?? '', /maximum is 1000/);
});

test('an error names the field instead of its full path', () => {
  const error = { code: 'bad_command', message: 'is too long', remedy: 'use fewer' };
  assert.equal(describeError({ ...error, where: 'write.value' }), 'value: is too long; use fewer');
  assert.equal(describeError({ ...error, where: 'write' }), 'is too long; use fewer');
  assert.equal(describeError({ ...error, where: null }), 'is too long; use fewer');
});
