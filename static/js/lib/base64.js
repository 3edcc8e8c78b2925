/** Decodes base64. `Uint8Array.fromBase64` is too new for the oldest supported browsers. */

/** @param {string} base64 @returns {Uint8Array<ArrayBuffer>} */
export function decodeBase64(base64) {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = text.charCodeAt(at);
  return bytes;
}
