/**
 * Draws a prerendered page's cluster. Its layout depends on the window, so this is the one part of the opening that
 * cannot be prerendered.
 */

import { acceptanceEvents } from '../../queries/cluster/chosen_value.js';
import { protocolOf } from '../../queries/cluster/protocol.js';
import { createContentsCache } from '../../stage/card/contents.js';
import { composeStage } from '../../stage/composition.js';

/** @import { Model } from '../../types.js' */

const noop = () => {};

/**
 * Creates a stage that does nothing but is laid out like the interactive one, which leaves space for the Heal button.
 * @param {HTMLElement} root
 */
export const createInertStage = (root) =>
  composeStage(root, undefined, {
    onNode: noop,
    onLink: noop,
    onClient: noop,
    onMessage: noop,
  });

/**
 * Returns the part of a model that the stage needs to draw a still picture, as plain data.
 * @param {Model} model
 */
export function stillOf(model) {
  const { view, nodes, screen, flights, time, p, seq, first, session } = model;
  return {
    view,
    nodes,
    screen,
    flights,
    time,
    p,
    seq,
    first,
    session: { kind: session.kind, timers: session.timers, cluster: { protocol: session.cluster?.protocol } },
    lesson: model.lesson && { steps: [{ html: model.lesson.steps[model.step].html }] },
    cardContents: createContentsCache()(model),
    allow: session.challenge?.allow,
    step: 0,
    roles: {},
    events: model.protocol.oneDecision ? acceptanceEvents(model.events.slice(0, seq)) : [],
    pointed: null,
  };
}

/**
 * Draws a still picture with the room's own stage.
 * @param {HTMLElement} root
 * @param {any} still The result of `stillOf`, after a round trip through JSON.
 * @returns {(size: import('../../stage/layout.js').Size) => void} A function that draws it at a given size.
 */
export function createPicture(root, still) {
  const may = (/** @type {string} */ command) => still.allow?.includes(command) ?? true;
  const model = { ...still, protocol: protocolOf(still.session), may };
  const stage = createInertStage(root);
  return (size) => void stage.draw(model, size);
}
