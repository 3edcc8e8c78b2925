/** The sign-in page. Signing in claims this browser's classes, and signing out locks them. */

import { claimClasses, unclaimedClasses } from '../net/class_claims.js';
import { setUpSignOut } from '../controllers/sign_out.js';
import { urlOf } from '../lib/urls.js';

/**
 * Makes the sign-in form return to this page before it continues to its target, because only a script has the tokens.
 * @param {HTMLInputElement} target
 */
function returnToClaim(target) {
  if (unclaimedClasses().length === 0 || !target.value || target.value.startsWith('/teacher')) return;
  target.value = `/teacher?then=${encodeURIComponent(target.value)}`;
}

const target = document.querySelector('.sign-in [name=next]');
if (target instanceof HTMLInputElement) {
  target.form?.addEventListener('submit', () => returnToClaim(target));
} else {
  setUpSignOut();
  await claimClasses();
  const then = new URLSearchParams(location.search).get('then');
  // The server checks that `next` is one of its own paths.
  if (then) location.replace(urlOf(`/teacher?next=${encodeURIComponent(then)}`));
}
