/** Keeps the screen awake while the page presents. Browsers allow that only over HTTPS or on localhost. */

/**
 * Creates the part that holds the lock. A browser releases it when the page is hidden, so it is renewed on return.
 * @returns {{update: (model: {classroom: {projecting: boolean}}) => void}}
 */
export function createWakeLock() {
  let isWanted = false;
  /** @type {Promise<WakeLockSentinel|null>|undefined} */
  let lock;

  function renew() {
    lock?.then((held) => held?.release()).catch(() => {});
    // A browser may refuse, as on a low battery.
    lock = isWanted && !document.hidden ? navigator.wakeLock?.request('screen').catch(() => null) : undefined;
  }

  document.addEventListener('visibilitychange', renew);
  return {
    update({ classroom }) {
      if (isWanted === classroom.projecting) return;
      isWanted = classroom.projecting;
      renew();
    },
  };
}
