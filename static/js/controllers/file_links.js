/** Makes links and forms work in an offline file's frame, which cannot load another page by itself. */

import { openUrl } from '../lib/page_url.js';

/** @param {MouseEvent} event */
function followLink(event) {
  const url = /** @type {Element} */ (event.target).closest('a[href^="/"]')?.getAttribute('href');
  if (!url || event.defaultPrevented) return;
  event.preventDefault();
  openUrl(url);
}

/**
 * Submits a form in the browser's place. A course platform's frame may forbid forms, and the browser then does not even
 * tell their scripts. Enter in a field also clicks the form's button.
 * @param {MouseEvent} event
 */
function submitForm(event) {
  const submitter = /** @type {Element} */ (event.target).closest('button');
  const form = submitter?.type === 'submit' ? submitter.form : null;
  if (!form || event.defaultPrevented) return;
  event.preventDefault();
  if (!form.noValidate && !form.reportValidity()) return;
  const isHandled = !form.dispatchEvent(new SubmitEvent('submit', { submitter, bubbles: true, cancelable: true }));
  const action = form.getAttribute('action');
  if (isHandled) return;
  if (action) openUrl(`${action}?${new URLSearchParams(/** @type {any} */ (new FormData(form)))}`);
  else if (form.method === 'dialog') form.closest('dialog')?.close();
}

/** Sends everything that would leave the page to its file. */
export function routeThroughFile() {
  addEventListener('click', followLink);
  addEventListener('click', submitForm);
}
