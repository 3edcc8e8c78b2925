/** The worker in which pdf.js parses a PDF. It also tells the page when pdf.js leaves something out of a page. */

import 'pdfjs-dist/legacy/build/pdf.worker.mjs';

/** The warnings with which pdf.js skips a picture, a font or the rest of a page. It reports these in no other way. */
const OMISSION = new RegExp(
  [
    'Unable to decode',
    'Image dimensions are missing',
    'ignoring the rest of the image data',
    'ignoring (XObject|pattern|shading|errors during|sub-stream)',
    'Invalid stream',
    'Font failed',
  ].join('|'),
  'i',
);

// The other warnings are about flaws that pdf.js repairs, which most real decks have.
console.warn = (message) => {
  if (OMISSION.test(message)) postMessage({ isOmission: true });
};
