/** A side-by-side table of the nodes' key-value stores, showing the applied values and which nodes lag behind. */

import { attr, html, keyed, text, toggle } from '../../lib/dom.js';
import { value as printed, withThousands } from '../../queries/words/format.js';
import { whyTopic } from '../../queries/run/why_topic.js';
import { t } from '../../lib/i18n.js';
import { hasLog, protocolText } from '../../queries/cluster/protocol.js';
import { whenVisible } from '../../ui/when_visible.js';

/** @import { Model } from '../../types.js' */

/** Maximum number of rows. */
const MAX_ROWS = 200;

/**
 * Creates the table that shows the nodes' key-value stores side by side.
 * @param {HTMLElement} root
 * @returns {import('../../types.js').ViewPart}
 */
export function createKeyValue(root) {
  const head = html('tr', {}, []);
  const body = html('tbody');
  const table = html('table', { class: 'store' }, [html('thead', {}, [head]), body]);
  const empty = html('p', { class: 'empty' });
  const more = html('p', { class: 'empty' });
  root.append(
    html('div', { class: 'panel-scroll', tabindex: 0, role: 'group', 'aria-label': t('store.title') }, [
      table,
      more,
      empty,
    ]),
  );

  /** @type {Model|null} */
  let lastModel = null;
  /** @type {WeakMap<Element, (ids: string[]) => void>} */
  const rowRenderers = new WeakMap();

  const drawRows = keyed(
    body,
    (/** @type {string} */ key) => key,
    (key) => {
      const row = html('tr', {}, [html('th', { scope: 'row', text: key, title: key })]);
      const values = html('td', { hidden: true });
      row.append(values);
      rowRenderers.set(row, (ids) => {
        while (row.cells.length < ids.length + 2) {
          row.append(html('td', {}, [html('span', { class: 'ask', role: 'button', tabindex: 0 })]));
        }
        while (row.cells.length > ids.length + 2) row.deleteCell(-1);
        const view = lastModel?.view;
        const latest = ids
          .map((id) => view?.nodes[id])
          .reduce((best, node) => (node && (!best || node.lastApplied > best.lastApplied) ? node : best));
        // Only a log tells which store is the most recent.
        const isOrdered = lastModel !== null && hasLog(lastModel.protocol);
        ids.forEach((id, i) => {
          const store = view?.nodes[id]?.stateMachine ?? {};
          const has = Object.hasOwn(store, key);
          const cell = row.cells[i + 2];
          const valueElement = cell.children[0];
          const unknown = view?.nodes[id]?.heard !== undefined;
          text(valueElement, unknown ? '?' : has ? printed(store[key]) : '–');
          attr(valueElement, 'data-ask', whyTopic('pair', id, key));
          attr(
            valueElement,
            'aria-label',
            has
              ? t('store.says', { node: id, key, value: printed(store[key]) })
              : t('store.says.none', { node: id, key }),
          );
          toggle(cell, 'absent', !has);
          toggle(
            cell,
            'lagging',
            isOrdered &&
              !unknown &&
              (has !== Object.hasOwn(latest?.stateMachine ?? {}, key) ||
                (has && store[key] !== latest?.stateMachine[key])),
          );
          attr(cell, 'title', has ? printed(store[key]) : null);
        });
      });
      return row;
    },
    (row) => rowRenderers.get(row)?.(lastModel?.nodes ?? []),
  );

  return whenVisible(root, (model) => {
    if (lastModel && lastModel.view.nodes === model.view.nodes) return;
    const nodesChanged = lastModel?.nodes !== model.nodes;
    lastModel = model;
    const ids = model.nodes;
    if (nodesChanged) {
      head.replaceChildren(
        html('th', { scope: 'col', text: t('store.key') }),
        html('td', { hidden: true }),
        ...ids.map((id) => html('th', { scope: 'col', text: id, title: id })),
      );
    }
    const keys = new Set(ids.flatMap((id) => Object.keys(model.view.nodes[id]?.stateMachine ?? {})));
    const all = [...keys];
    drawRows(all.slice(0, MAX_ROWS));
    text(
      more,
      all.length > MAX_ROWS
        ? t('store.more', { count: all.length - MAX_ROWS, keys: withThousands(all.length - MAX_ROWS) })
        : '',
    );
    table.hidden = all.length === 0;
    text(empty, protocolText(model.protocol, 'store.empty'));
    empty.hidden = all.length > 0;
  });
}
