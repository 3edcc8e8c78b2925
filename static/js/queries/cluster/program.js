/** Finds and labels the log output, the faults and the diagnosis of the user's own program. */

import { hasTranslation, language, t } from '../../lib/i18n.js';

/** @import { Model, WireEvent } from '../../types.js' */

/** The kinds of event that give a node an input. */
const INPUTS = new Set(['message_delivered', 'timer_fired', 'client_request', 'restarted', 'command']);

/** How far after its input a step's output can be. The `start` command is the input of every node. */
const MAX_OUTPUT_DISTANCE = 200;

/**
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent} event
 * @returns {WireEvent} The input that led to the event, which may be the event itself.
 */
function inputOf(model, event) {
  const cause = INPUTS.has(event.kind) || event.cause === null ? undefined : model.event(event.cause);
  return cause ? inputOf(model, cause) : event;
}

/**
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent} input
 * @param {string|null} node The node that handled the input; null for any.
 * @returns {WireEvent|null} The log output that the input produced, if any.
 */
export function outputOf(model, input, node) {
  if (!INPUTS.has(input.kind)) return null;
  for (let seq = input.seq + 1; seq <= input.seq + MAX_OUTPUT_DISTANCE; seq += 1) {
    const each = model.event(seq);
    if (each?.kind === 'program_output' && each.cause === input.seq && (!node || each.node === node)) return each;
  }
  return null;
}

/**
 * Pairs an event with the log output of its input. Output is shown with the input that produced it, unless that is a
 * command or the output is a line of a trace that has no input.
 * @param {Pick<Model, 'event'|'seq'|'session'>} model
 * @param {WireEvent} event
 * @returns {{event: WireEvent, output: string}} The event to narrate, and the output up to the cursor to quote with it.
 */
export function withOutput(model, event) {
  if (!model.session.program) return { event, output: '' };
  const input = inputOf(model, event);
  const printed = event.kind === 'program_output' ? event : outputOf(model, input, event.node);
  const narrated = event === printed && input.kind !== 'command' ? input : event;
  const isQuoted = printed && printed !== narrated && printed.seq <= model.seq;
  return { event: narrated, output: isQuoted ? printed.data.text.trim() : '' };
}

/** @param {string} reason @returns {string} A word or two for the reason of a fault, such as "exited". */
export function faultLabel(reason) {
  const key = `lab.fault.${reason}`;
  return t(hasTranslation(key) ? key : 'lab.fault.other');
}

/**
 * Returns what the lab said about a failed run, if the branch on screen is that run and `seq` is not before that point.
 * @param {Pick<import('../../types.js').Model, 'session'|'branch'|'branches'>} model
 * @param {number} seq
 * @returns {{event: number, title: string, text: string, consequence: string}|null}
 */
export function diagnosisAt({ session: { diagnosis }, branch, branches }, seq) {
  if (!diagnosis || seq < diagnosis.event || branch !== branches[0]?.id) return null;
  const [text = '', consequence = ''] = diagnosis.paragraphs[language()] ?? diagnosis.paragraphs.en ?? [];
  const title = t(consequence ? 'lab.diagnosis.mistake' : 'lab.diagnosis.failed');
  return { event: diagnosis.event, title, text, consequence };
}
