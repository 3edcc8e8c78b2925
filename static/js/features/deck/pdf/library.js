/** pdf.js, as a bundle that loads only for a deck. Its `legacy` build has the polyfills that older browsers need. */

import { getDocument, PDFWorker } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { decodeBase64 } from '../../../lib/base64.js';

/** Gives pdf.js a character map or a symbol font that a PDF does not embed. Most decks never load this archive. */
class ArchivedFiles {
  /** @param {{filename: string}} request */
  async fetch({ filename }) {
    const { default: files } = await import('pdfjs-resources');
    if (!Object.hasOwn(files, filename)) throw new Error(`pdf.js has no file ${filename}`);
    return decodeBase64(files[filename]);
  }
}

/**
 * Starts to parse a PDF. Its scripts and actions never run, because only pdf.js's viewer would run them.
 * @param {ArrayBuffer} data
 * @param {Worker} port A worker that runs worker.js.
 * @param {string} decodersUrl The URL of decoders.js.
 */
export const openPdf = (data, port, decodersUrl) =>
  getDocument({
    data,
    worker: PDFWorker.create({ port }),
    BinaryDataFactory: ArchivedFiles,
    useWasm: false, // The content security policy forbids it.
    wasmUrl: `${decodersUrl}?/`,
  });
