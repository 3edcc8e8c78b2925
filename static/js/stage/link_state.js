/** Describes a link's state as text. */

import { t } from '../lib/i18n.js';
import { isCut } from '../queries/cluster/links.js';

/** @import { Model } from '../types.js' */

/**
 * @param {Model} model
 * @param {string} a
 * @param {string} b
 * @returns {string} Localized text stating whether the link is cut, and in which direction.
 */
export function linkState(model, a, b) {
  const forward = isCut(model.view.links, a, b);
  const backward = isCut(model.view.links, b, a);
  if (forward && backward) return t('link.cut');
  if (forward) return t('link.cut.way', { from: a, to: b });
  return backward ? t('link.cut.way', { from: b, to: a }) : t('link.open');
}
