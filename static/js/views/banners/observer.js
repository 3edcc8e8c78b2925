/**
 * The banner shown while the stage displays one node's view of the cluster. It names the node, lists what it has heard
 * from the others and when, and has a button to return to the full view.
 */

import { createButton, hide, html, keyed, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { describeHeard } from '../../queries/words/heard_text.js';
import { icon } from '../../ui/icons.js';

/** @import { Model } from '../../types.js' */

/**
 * Creates the banner that is shown while the page displays only what one node knows.
 * @param {HTMLElement} root
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createObserverBanner(root, dispatch) {
  const title = html('strong', { role: 'status' });
  const leave = createButton(
    [icon('close'), html('span', { text: t('known.leave') })],
    () => dispatch({ type: 'observe', id: null }),
    { class: 'soft' },
  );
  const list = html('ul', { class: 'observer-list' });
  const details = html('details', {}, [html('summary', { text: t('known.heard') }), list]);
  root.append(
    html('div', { class: 'observer-banner' }, [
      html('div', { class: 'observer-head wrap-row' }, [title, leave]),
      details,
    ]),
  );
  root.hidden = true;

  /** @type {Model|null} */
  let latest = null;
  const draw = keyed(
    list,
    (/** @type {string} */ id) => id,
    () => html('li'),
    (item, id) => {
      const node = latest?.view.nodes[id];
      if (latest && node) text(item, describeHeard(id, node, latest.time, latest.protocol));
    },
  );

  const drawList = () => draw((latest?.nodes ?? []).filter((id) => id !== latest?.observer));
  details.addEventListener('toggle', drawList);

  return {
    update(model) {
      const { observer } = model;
      if (observer === null && latest?.observer === null) return;
      latest = model;
      const node = observer === null ? undefined : model.view.nodes[observer];
      hide(root, !node);
      root.closest('.desk')?.toggleAttribute('data-observer', Boolean(node));
      if (!node) {
        text(title, '');
        return;
      }
      text(title, t(node.crashed ? 'known.title.down' : 'known.title', { node: String(observer) }));
      if (details.open) drawList();
    },
  };
}
