/**
 * The banner that explains a safety violation in one sentence.
 *
 * @module views/violation
 */

import { hide, html, text } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/**
 * Creates the banner that is shown from a safety violation onward.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createViolation(root, dispatch) {
  /** @type {import('../types.js').WireEvent|null} */
  let shown = null;
  const sentence = html('span');
  root.append(
    html('div', { class: 'violation-banner' }, [
      html('p', { role: 'alert' }, [html('strong', { text: t('violation.title') }), ' ', sentence]),
      html('button', {
        type: 'button',
        text: t('tab.why'),
        onclick: () => shown && dispatch({ type: 'why', question: { kind: 'event', seq: shown.seq } }),
      }),
    ]),
  );
  root.hidden = true;

  return {
    update({ violation, explain }) {
      shown = violation;
      hide(root, !violation);
      text(sentence, (violation && explain(violation)?.text) ?? '');
    },
  };
}
