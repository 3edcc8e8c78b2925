/** Loads the room page if the inline script has not run, because a proxy replaced the Content Security Policy. */

import { loadStylesheet } from '../lib/stylesheet.js';
import { loadAssets } from '../features/opening/assets.js';

const assets = document.querySelector('#assets:not([data-claimed])');
if (assets) {
  // The inline styles are blocked too.
  void loadStylesheet(assets.getAttribute('data-base-sheet') ?? '');
  loadAssets();
}
