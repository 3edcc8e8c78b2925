/** Decides where the rules pane is offered and shown. The pane itself is in `rules/`. */

/** @import { Model } from '../types.js' */

/** The value of the URL's `edit` parameter that opens the list of rules. */
export const RULE_LIST = 'rules';

/**
 * Returns whether the run is a sandbox whose rules can be changed. An exported page has no server to start a cluster.
 * @param {Pick<Model, 'protocol'|'session'>} model
 */
export const hasRulesPane = ({ protocol, session }) =>
  Boolean(protocol.rulebook) &&
  session.nodes.length > 0 &&
  !session.lesson &&
  !session.challenge &&
  !session.program &&
  !('recorded' in (globalThis.document?.body?.dataset ?? {}));

/** Returns whether the rules pane is visible. @param {Model} model */
export const showsRules = (model) => model.editing !== null && hasRulesPane(model);
