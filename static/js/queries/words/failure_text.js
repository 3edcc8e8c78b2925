/** Formats the message for a failed lesson expectation. */

import { t } from '../../lib/i18n.js';

/** @param {Pick<import('../../types.js').Failure, 'node'|'field'|'expected'|'got'|'needs_timer'>} failure */
export const failureText = ({ node, field, expected, got, needs_timer: needsTimer }) =>
  t(needsTimer ? 'failure.what.timer' : 'failure.what', { field: node ? `${node} ${field}` : field, expected, got });
