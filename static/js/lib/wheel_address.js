/** The address in a static site's install command. */

/** Completes the package's path with the origin, which the site's build does not know. */
export function showWheelAddress() {
  const address = document.getElementById('wheel-address');
  if (address) address.textContent = `${location.origin}${address.dataset.path}`;
}
