/** Says where *Random faults* is offered. views/parts/random_faults.js runs it. */

import { canNarrate } from './protocol.js';

/** @param {import('../types.js').Model} model */
export const offersRandomFaults = ({ session, role, compare }) =>
  role === 'presenter' && session.kind === 'sandbox' && session.timers === 'auto' && canNarrate(session) && !compare;
