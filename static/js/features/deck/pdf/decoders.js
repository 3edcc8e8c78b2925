/**
 * pdf.js's JavaScript decoders for JPEG 2000, JBIG2 and fax images. pdf.js imports one by appending its file name to a
 * folder's URL. A built file's name has a hash, so library.js passes this module's URL, and the name becomes its query.
 */

import jbig2 from 'pdfjs-dist/wasm/jbig2_nowasm_fallback.js';
import openjpeg from 'pdfjs-dist/wasm/openjpeg_nowasm_fallback.js';

export default new URL(import.meta.url).search.includes('jbig2') ? jbig2 : openjpeg;
