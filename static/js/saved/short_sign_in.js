/** Tells whether this browser is signed in only until it closes. It reads a cookie, and so works while the server is down. */

/**
 * Returns the random id of the short sign-in that is in effect, or null if there is none. An id never comes back once its
 * sign-in has ended. `raftviz/server/http/teacher_key.py` sets the cookie.
 * @returns {string|null}
 */
export function currentShortSignIn() {
  // All ports of a host share its cookies, but not its storage.
  const prefix = `raftviz_short_sign_in_${globalThis.location?.port ?? ''}=`;
  try {
    const cookie = document.cookie.split('; ').find((each) => each.startsWith(prefix));
    return cookie?.slice(prefix.length) || null;
  } catch {
    return null; // A sandboxed frame may not read cookies.
  }
}
