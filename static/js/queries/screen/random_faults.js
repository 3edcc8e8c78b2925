/** Says where *Random faults* is offered. views/tools/random_faults.js runs it. */

import { canNarrate } from '../cluster/protocol.js';
import { playStartsTimers, timersRun } from '../cluster/timers.js';

/** @param {import('../../types.js').Model} model */
export function offersRandomFaults(model) {
  const { session, lesson, role, compare, protocol } = model;
  const isFreePlay = session.kind === 'sandbox' || Boolean(session.lesson && !lesson && !session.challenge);
  const recovers = timersRun(model) || playStartsTimers(model);
  return role === 'presenter' && isFreePlay && recovers && canNarrate(session) && !protocol.oneDecision && !compare;
}
