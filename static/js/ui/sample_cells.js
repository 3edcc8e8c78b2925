/** The sample log cells of the legends under the stage and in the help dialog. */

import { html } from '../lib/dom.js';

/** @param {'solid'|'dashed'} kind @returns {HTMLElement} Two small cells from different terms. */
export const sampleCells = (kind) =>
  html(
    'span',
    { class: 'legend-cells', 'data-kind': kind, 'aria-hidden': 'true' },
    [1, 2].map((term) => html('i', { 'data-term': term })),
  );
