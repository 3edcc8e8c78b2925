/** The entry point of a worksheet. It prints the address that the browser used, which a proxy can hide from the server. */

import { flagOf } from '../lib/page_query.js';
import { isSite, sharedBaseUrl } from '../lib/urls.js';

/** Applies the `answers` parameter, which a static site has no server to read. */
function applyAnswers() {
  const answers = flagOf(new URLSearchParams(location.search).get('answers') ?? '0');
  const link = document.querySelector('a#answers');
  if (answers && link instanceof HTMLAnchorElement) location.replace(link.href + location.search);
  if (answers === null) document.getElementById('bad-answers')?.removeAttribute('hidden');
}

if (isSite()) applyAnswers();
const address = document.getElementById('address');
if (address) address.textContent = `${sharedBaseUrl()}${address.dataset.path}`;
