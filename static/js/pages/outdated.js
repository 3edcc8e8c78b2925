/** The script that is inlined in every page of a static website. */

import { reloadWhenOutdated } from '../site/outdated.js';
import { explainAddress } from '../site/wrong_address.js';

const assets = document.documentElement.dataset.assets ?? '';
const explanation = explainAddress(location, assets, document.currentScript?.dataset ?? {});

/** Replaces the page, which has neither styles nor scripts, with the explanation. */
function explain() {
  if (document.readyState === 'loading') addEventListener('DOMContentLoaded', explain);
  else if (explanation) document.body.textContent = explanation;
}

if (location.protocol === 'file:') explain();
else reloadWhenOutdated(assets, explain);
