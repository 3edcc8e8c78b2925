/**
 * The one-line legend under the stage, which explains the cells of a log.
 *
 * @module views/legend
 */

import { hide, html } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { sampleCells } from '../lib/sample_cells.js';

/** @typedef {import('../lib/protocol.js').Protocol} Protocol */

/**
 * @param {Protocol} protocol
 * @returns {{solid: string, dashed: string, color: string}} The legend's entries in the protocol's terminology.
 */
export function legendTexts({ owned, term }) {
  const decided = owned ? 'chosen' : 'committed';
  return {
    solid: t(`legend.solid.${decided}`),
    dashed: t(`legend.dashed.${decided}`),
    color: t(`legend.color.${term}`),
  };
}

/**
 * Creates the legend.
 * @param {HTMLElement} root
 * @returns {import('../types.js').ViewPart}
 */
export function createLegend(root) {
  /** @type {Protocol|null} */
  let shown = null;
  return {
    update({ protocol, screen }) {
      hide(root, screen.hidden.includes('signs') || screen.hidden.includes('logs'));
      if (protocol === shown) return;
      shown = protocol;
      const { solid, dashed, color } = legendTexts(protocol);
      root.replaceChildren(
        html('span', {}, [sampleCells('solid'), solid]),
        html('span', {}, [sampleCells('dashed'), dashed]),
        html('span', { text: color }),
      );
    },
  };
}
