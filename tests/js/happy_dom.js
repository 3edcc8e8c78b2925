// A DOM with selectors, events and forms, for views that need more than fake_dom.js. It has no layout and no CSS.

import { GlobalWindow } from 'happy-dom';

const never = () => 0;

/** Returns a popover method that only sends its event. */
const announceToggle = (newState) =>
  function () {
    this.dispatchEvent(Object.assign(new window.Event('beforetoggle'), { newState }));
  };

/** The result of the media query for reduced motion. A test may change it. */
export const reducedMotion = { matches: false };

const openWindows = [];

/** Closes every page. happy-dom keeps an open window in a static map, and with it the page's views and its run. */
export const closeWindows = () => Promise.all(openWindows.splice(0).map((window) => window.happyDOM.close()));

/** Installs an empty page as the globals, in which every observed element is 1000 by 700 px. */
export function useHappyDom() {
  // A plain `Window` would create a V8 context for its page's scripts, which no test runs.
  const window = new GlobalWindow({ url: 'http://localhost/' });
  openWindows.push(window);
  const names = 'document location innerWidth innerHeight CSS MutationObserver Node Element HTMLElement PointerEvent';
  for (const name of `${names} HTMLInputElement SVGElement SVGGElement SVGRectElement`.split(' ')) {
    globalThis[name] = window[name];
  }
  Object.assign(globalThis, {
    window,
    matchMedia: (query) => (query.includes('motion') ? reducedMotion : { matches: false, addEventListener() {} }),
    getComputedStyle: () => ({}),
    addEventListener: never,
    requestIdleCallback: never,
    requestAnimationFrame: never,
    ResizeObserver: class {
      constructor(callback) {
        this.observe = (target) => callback([{ target, contentRect: { width: 1000, height: 700 } }]);
      }
      unobserve() {}
      disconnect() {}
    },
  });
  Object.assign(window.Element.prototype, {
    showPopover: announceToggle('open'),
    hidePopover: announceToggle('closed'),
    /** Records an element's motion in its markup. */
    animate(frames) {
      const record = (at) => this.setAttribute('data-motion', `${JSON.stringify(frames)} ${at}`);
      return Object.defineProperty({ pause: never, cancel: never }, 'currentTime', { set: record });
    },
  });
}
