/** Submits a form whose state is its URL. */

/**
 * Loads `url`, or shows an alert if the server is unreachable, since an error page would hide what was typed.
 * @param {string} url
 */
export async function loadAnswer(url) {
  const offlineAlert = /** @type {HTMLElement} */ (document.getElementById('offline'));
  offlineAlert.hidden = true;
  try {
    await fetch(location.pathname, { method: 'HEAD', cache: 'no-store' });
  } catch {
    offlineAlert.hidden = false;
    return;
  }
  location.assign(url);
}
