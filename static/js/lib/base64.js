/** Decodes base64. */

/** @param {string} base64 @returns {Uint8Array<ArrayBuffer>} */
export function decodeBase64(base64) {
  try {
    return /** @type {any} */ (Uint8Array).fromBase64(base64);
  } catch {
    // The oldest supported browsers lack the faster method. Invalid text also ends up here, because the engine's worker
    // would take the method's SyntaxError for a sign of an unsupported browser.
    return decodeWithAtob(base64);
  }
}

/** @param {string} base64 */
function decodeWithAtob(base64) {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = text.charCodeAt(at);
  return bytes;
}
