/** The banner that says why the user's program failed, or why a changed rule stopped a node. */

import { createButton, hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { sourceEvent } from '../../queries/why/why_question.js';
import { faultMessage } from '../inspect/why/program_output.js';

/** The faults whose message already quotes the program's last words. */
const SELF_EXPLAINING = new Set(['panic', 'deadlock', 'unbuilt']);

/**
 * Creates the banner that is shown from a program fault until its node restarts.
 * @param {HTMLElement} root
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createFault(root, dispatch) {
  /** @type {import('../../types.js').WireEvent|null} */
  let shown = null;
  /** @type {import('../../types.js').NodeView|null} */
  let failed = null;
  const title = html('strong');
  const sentence = html('span');
  const lastLine = html('samp');
  const showDetails = () => shown && dispatch({ type: 'why', question: { kind: 'event', seq: shown.seq } });
  const banner = html('div', { class: 'violation-banner fault-banner' }, [
    html('p', { role: 'alert' }, [title, ' ', sentence, lastLine]),
    createButton(t('lab.fault.details'), showDetails),
  ]);

  return {
    update(model) {
      const id = model.nodes.find((each) => model.view.nodes[each]?.fault);
      const node = id ? model.view.nodes[id] : null;
      if (node === failed) return;
      failed = node;
      shown = id ? sourceEvent(model, { kind: 'field', node: id, field: 'fault', at: model.seq }) : null;
      hide(root, !shown);
      root.replaceChildren(...(shown ? [banner] : []));
      if (!shown) return;
      const { reason, answer, output } = shown.data;
      const message = faultMessage(shown);
      text(title, t(reason === 'rule' ? 'changed.fault' : 'lab.fault'));
      // A failed build concerns every node.
      text(sentence, reason === 'unbuilt' ? message : t('lab.fault.at', { node: String(shown.node), message }));
      // A Python traceback ends with its error, and so do most other programs' last words.
      text(lastLine, SELF_EXPLAINING.has(reason) ? '' : (answer ?? output?.trim().split('\n').at(-1) ?? ''));
    },
  };
}
