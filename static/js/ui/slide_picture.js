/** Shows the picture of a lesson's slide. */

import { html } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/** The pictures that the loader accepts. An address would tell its host who is reading. */
const DATA_URL = /^data:image\/(png|jpeg|webp);base64,/;

/**
 * Creates the image of a slide; null if it has no picture. On a phone, a tap shows it at its own size.
 * @param {{title: string, picture?: string}} step
 * @returns {HTMLElement|null}
 */
export function createSlidePicture({ title, picture = '' }) {
  if (!DATA_URL.test(picture)) return null;
  const image = html('img', { class: 'slide-picture', src: picture, alt: title || t('lesson.picture') });
  image.addEventListener('click', () => image.classList.toggle('enlarged'));
  return image;
}
