/** Keeps the banners in the free part of the header, so that they cover none of its controls. */

/** The narrowest gap that can hold a banner, px. */
const MIN_GAP = 320;

/**
 * Finds the widest gap between boxes in a row.
 * @param {Array<{left: number, right: number}>} boxes
 * @returns {{left: number, right: number}|null} Null if no gap can hold a banner.
 */
export function widestGap(boxes) {
  const sorted = [...boxes].sort((a, b) => a.left - b.left);
  const gaps = sorted.slice(1).map((box, i) => ({ left: sorted[i].right, right: box.left }));
  const [widest] = gaps.sort((a, b) => b.right - b.left - (a.right - a.left));
  return widest && widest.right - widest.left >= MIN_GAP ? widest : null;
}

/**
 * Limits the banners to the header's gap. Without one, they cover all of the header but *Back to lesson*, which is a phone's
 * only way out of an experiment.
 * @param {HTMLElement} root
 */
export function fitIntoHeader(root) {
  const boxes = [...document.querySelectorAll('#header :is(a, button, summary)')].map((each) =>
    each.getBoundingClientRect(),
  );
  const bottom = document.getElementById('header')?.getBoundingClientRect().bottom ?? 0;
  const gap = widestGap(boxes.filter((box) => box.width > 0 && box.top < bottom));
  const left = gap?.left ?? document.querySelector('#header .header-return')?.getBoundingClientRect().right;
  root.style.left = left ? `${left}px` : '';
  root.style.width = gap ? `${gap.right - gap.left}px` : '';
}
