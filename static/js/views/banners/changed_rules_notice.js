/** A notice for a run with changed rules, so that users do not take the cluster's behavior for Raft's. */

import { changedRulesLabel } from '../../queries/run/changed_rules.js';
import { hide, html, text } from '../../lib/dom.js';

/**
 * Creates the notice that names the changed rules, and expands to show their expressions.
 * @param {HTMLElement} root
 * @returns {import('../../types.js').ViewPart}
 */
export function createChangedRulesNotice(root) {
  const label = html('summary');
  const list = html('ul');
  const notice = html('details', { class: 'changed-rules', hidden: true }, [label, list]);
  root.append(notice);

  /** @type {Record<string, string>|undefined} */
  let shown;
  return {
    update({ view: { options } }) {
      if (options.rules === shown) return;
      shown = options.rules;
      hide(notice, !shown);
      if (!shown) return;
      root.hidden = false;
      text(label, changedRulesLabel(options));
      list.replaceChildren(
        ...Object.entries(shown).map(([name, rule]) => html('li', {}, [html('code', { text: `${name}: ${rule}` })])),
      );
    },
  };
}
