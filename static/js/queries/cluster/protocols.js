/** The descriptions of the server's protocols, which come with the page (raftviz/server/http/protocols.py). */

/** @type {Record<string, import('./protocol.js').Protocol>} */
export const PROTOCOLS = JSON.parse(document.querySelector('meta[name=protocols]')?.getAttribute('content') ?? '{}');
