/** Looks up the facts about a run that the answers to "why?" share. */

import { entryLabel } from '../words/format.js';
import { isVoter } from '../cluster/quorums.js';
import { isCut } from '../cluster/links.js';

/** @import { Entry, View, WireEvent } from '../../types.js' */
/** @import { Run } from './answers.js' */

const FAULTS = new Set(['crashed', 'paused', 'link_changed']);

/** @param {View} view @param {string} from @param {string} to @returns {boolean} Whether `to` cannot hear `from`. */
export const isSilenced = ({ nodes, links }, from, to) =>
  Boolean(nodes[from]?.crashed || nodes[from]?.paused || isCut(links, from, to));

/**
 * Lists the voters of a configuration, by default the latest one that the node `id` knows.
 * @param {Run} run
 * @param {View} view
 * @param {string} id
 * @param {string[]} [members]
 */
export const electorateOf = ({ protocol }, { nodes, options }, id, members = nodes[id].members ?? Object.keys(nodes)) =>
  members.filter((each) => isVoter(protocol, options, each));

/**
 * Returns whether two entries are copies. In Paxos, a value stays the same when a later ballot proposes it again.
 * @param {Run} run
 * @param {Entry} entry
 * @param {Entry|null} other
 */
export function isCopy({ protocol }, entry, other) {
  if (other?.index !== entry.index || entryLabel(other) !== entryLabel(entry)) return false;
  return protocol.agreement === 'promises' || other.term === entry.term;
}

/**
 * Finds the latest stored event that matches, up to the event `seq` and later than the event `after`.
 * @param {Run} run
 * @param {number} seq
 * @param {(event: WireEvent) => boolean} matches
 * @param {number} [after]
 */
export function latestEvent(run, seq, matches, after = run.first - 1) {
  for (let at = seq; at > after; at -= 1) {
    const each = run.event(at);
    if (each && matches(each)) return each;
  }
  return null;
}

/** @param {Run} run @param {WireEvent} event @returns {WireEvent} The command that caused it, or else the event. */
export function commandBehind(run, event) {
  const cause = run.event(event.cause ?? 0);
  return cause?.kind === 'command' ? cause : event;
}

/**
 * Finds the command since which `to` could not hear `from`, as of the event `seq`.
 * @param {Run} run
 * @param {number} seq
 * @param {string} from
 * @param {string} to
 * @returns {WireEvent[]} Empty if there is no fault, or if it is no longer stored.
 */
export function faultBehind(run, seq, from, to) {
  if (!isSilenced(run.viewAt(seq), from, to)) return [];
  const fault = latestEvent(
    run,
    seq,
    (each) => FAULTS.has(each.kind) && !isSilenced(run.viewAt(each.seq - 1), from, to),
    run.first,
  );
  return fault ? [commandBehind(run, fault)] : [];
}
