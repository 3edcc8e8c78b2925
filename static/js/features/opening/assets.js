/** Starts loading the room page's scripts, styles and data, which a prerendered page holds back. */

/** Requests the assets. Later calls do nothing. */
export function loadAssets() {
  const template = /** @type {HTMLTemplateElement} */ (document.getElementById('assets'));
  // Without its script, the prerendered page would look usable but ignore all input.
  template.content
    .querySelector('script[type=module]')
    ?.addEventListener('error', () => document.getElementById('load-failed')?.removeAttribute('hidden'));
  document.head.append(template.content);
}
