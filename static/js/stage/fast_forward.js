/** The mark that the stage shows while playback crosses an idle stretch. */

import { svg } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/** The size of the mark before scaling, px. */
const [WIDTH, HEIGHT, MARGIN] = [150, 36, 8];

/**
 * Draws or removes the mark, in the stage's top right corner.
 * @param {SVGGElement} layer
 * @param {Pick<import('../types.js').Model, 'isFastForward'>} model
 * @param {import('./layout.js').Layout} layout
 */
export function drawFastForward(layer, { isFastForward }, { width, scale }) {
  if (Boolean(isFastForward) === layer.hasChildNodes()) return;
  if (!isFastForward) {
    layer.replaceChildren();
    return;
  }
  const size = Math.max(1, scale);
  layer.append(
    svg(
      'g',
      { class: 'fast-forward', transform: `translate(${width - WIDTH * size - MARGIN} ${MARGIN}) scale(${size})` },
      [
        svg('rect', { width: WIDTH, height: HEIGHT, rx: HEIGHT / 2 }),
        svg('path', { d: 'M16 11l10 7-10 7zM26 11l10 7-10 7z' }),
        svg('text', { x: 90, y: HEIGHT / 2, dy: '.35em', 'text-anchor': 'middle', text: t('stage.fastForward') }),
      ],
    ),
  );
}
