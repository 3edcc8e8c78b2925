/** Expands the home page's collapsed sections when a link or shortcut leads into them. */

/** Expands the section that contains an element, or the element itself. @param {Element} element */
export function unfold(element) {
  element.closest('details')?.setAttribute('open', '');
}

/**
 * Expands and scrolls to the target of the URL's fragment, now and after each link to a fragment. A target can select
 * more sections to expand in `data-unfolds`.
 */
export function unfoldAnchors() {
  /** @param {string} hash */
  function reveal(hash) {
    const target = document.getElementById(hash.slice(1));
    if (!target) return;
    unfold(target);
    if (target.dataset.unfolds) document.querySelectorAll(target.dataset.unfolds).forEach(unfold);
    target.scrollIntoView();
  }
  addEventListener('hashchange', () => reveal(location.hash));
  // Following a link to the current fragment fires no `hashchange`.
  document.addEventListener('click', ({ target }) => {
    const href = target instanceof Element && target.closest('a')?.getAttribute('href');
    if (href && href === location.hash) reveal(href);
  });
  reveal(location.hash);
}
