/**
 * Tells the user of a browser that is too old which versions work. Every page loads this script. It is written in ES5,
 * which the build enforces, and styles its notice itself, because such a browser may misread the style sheets.
 */

/** Each of the oldest supported versions is the first to have all three features. */
var isSupported = 'DecompressionStream' in window && 'toSorted' in Array.prototype && 'registerProperty' in CSS;

if (!isSupported) {
  var meta = /** @type {HTMLMetaElement} */ (document.querySelector('meta[name="old-browser"]'));
  var notice = document.createElement('p');
  notice.id = 'old-browser';
  notice.setAttribute('role', 'alert');
  notice.textContent = meta.content.replace(/\{(\w+)\}/g, function (_, browser) {
    return OLDEST_BROWSERS[browser];
  });
  notice.style.cssText = 'margin: 0; padding: 24px; background: #fff; color: #000; font: 18px/1.5 sans-serif';
  // An offline file then shows the text that it has for viewers without scripts.
  document.documentElement.removeAttribute('data-scripts');
  var body = document.body;
  var showNotice = function () {
    if (notice.parentNode !== body) body.insertBefore(notice, body.firstChild);
    if (meta.hasAttribute('data-readable')) return;
    body.style.setProperty('display', 'block', 'important');
    Array.prototype.forEach.call(body.children, function (/** @type {HTMLElement} */ child) {
      if (child !== notice) child.style.setProperty('display', 'none', 'important');
    });
  };
  showNotice();
  // The page's own scripts may still replace the body's contents, or report another cause.
  new MutationObserver(showNotice).observe(body, { childList: true });
}
