/** Reads a lesson's file that the user has chosen. */

import { refuseForeignSlides } from '../lib/foreign_slides.js';
import { t } from '../lib/i18n.js';
import { readText } from '../lib/text_file.js';
import { MAX_DRAFT_BYTES } from './draft.js';

/**
 * Returns a lesson's source. Rejects with a user-facing message if the file is a deck, too large or not text.
 * @param {File} file
 */
export async function readLessonFile(file) {
  await refuseForeignSlides(file);
  // UTF-16 takes twice the space.
  if (file.size > 2 * MAX_DRAFT_BYTES) {
    throw new Error(t('edit.large', { size: Math.ceil(file.size / 1000), most: MAX_DRAFT_BYTES / 1000 }));
  }
  return readText(file);
}
