/** Sets the size of the printed page for slides. */

import { style } from '../../lib/dom.js';

/** The width and height of a slide's page, mm. */
export const PAPERS = Object.freeze({ wide: [338.67, 190.5], a4: [297, 210], letter: [279.4, 215.9] });

/** @typedef {keyof typeof PAPERS} Paper */

/** Returns whether the browser prints on its own paper, in portrait and with its own margins, as WebKit does. */
export const ignoresPageSize = () => navigator.vendor.startsWith('Apple');

/** The greatest height, for a width of 1, at which a slide fits between such margins on A4 in landscape. */
const MAX_ASPECT = 0.62;

/** A slide as tall as its page could spill over by rounding, mm. */
const SLACK = 1;

/** Gives the slides in a container their size. @param {HTMLElement} pages @param {Paper} paper */
export function sizeSlides(pages, paper) {
  const [width, height] = PAPERS[paper];
  style(pages, '--slide-width', `${width}mm`);
  style(pages, '--slide-height', `${Math.min(height - SLACK, ignoresPageSize() ? width * MAX_ASPECT : height)}mm`);
}

/**
 * Creates the style sheet of the printed page. A named page would be simpler, but Firefox drops it after two pages.
 * @returns {(paper: Paper|'notes'|null) => void} A function that sets the page; null for the browser's own.
 */
export function createPageRule() {
  const sheet = new CSSStyleSheet();
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  return (paper) => {
    if (paper === null) sheet.replaceSync('');
    else if (paper === 'notes')
      sheet.replaceSync('@page { @bottom-center { content: counter(page); font-size: 9pt } }');
    else sheet.replaceSync(`@page { size: ${PAPERS[paper].join('mm ')}mm; margin: 0 }`);
  };
}
