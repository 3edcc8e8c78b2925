/** The address in the manual's install command. */

/** Completes the package's path with the origin, which only the browser knows. */
export function showWheelAddress() {
  const address = document.getElementById('wheel-address');
  if (address) address.textContent = `${location.origin}${address.dataset.path}`;
}
