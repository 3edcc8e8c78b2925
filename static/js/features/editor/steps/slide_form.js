/** The picture of a slide in the Steps view, which the author chooses, pastes or drops. */

import { createButton, hide, html, text } from '../../../lib/dom.js';
import { messageOf } from '../../../lib/error_text.js';
import { t } from '../../../lib/i18n.js';
import { decodePicture, encodeToFit } from './picture_encoding.js';
import { setSlidePicture } from './slide_edits.js';

/** @param {DataTransfer|null} transfer */
const pictureIn = (transfer) => [...(transfer?.files ?? [])].find(({ type }) => type.startsWith('image/'));

/**
 * Calls `take` with each picture that is pasted into the page or dropped on it, while the Steps view is shown.
 * @param {HTMLElement} list The view's list of steps.
 * @param {(file: File) => void} take
 */
export function watchForPictures(list, take) {
  /** @param {Event} event @param {File|undefined} file */
  function handle(event, file) {
    if (!file || list.hidden || list.inert || document.querySelector('dialog[open]')) return;
    event.preventDefault();
    event.stopPropagation(); // The page would open a dropped file as a lesson.
    take(file);
  }
  document.addEventListener('drop', (event) => handle(event, pictureIn(event.dataTransfer)));
  document.addEventListener('paste', (event) => {
    // Office programs add a picture of the text that was copied.
    const isText = ['text/plain', 'text/html'].every((type) => event.clipboardData?.types.includes(type));
    if (!isText) handle(event, pictureIn(event.clipboardData));
  });
}

/**
 * Says how far a picture was scaled down, because only its author can tell whether its smallest text still matters.
 * @param {import('./picture_encoding.js').Picture} picture
 * @param {{width: number, height: number}} stored
 * @returns {string} Empty if it kept its size.
 */
function describeReduction({ image }, { width, height }) {
  if (width >= image.naturalWidth) return '';
  return t('edit.slide.reduced', { from: `${image.naturalWidth}×${image.naturalHeight}`, to: `${width}×${height}` });
}

/**
 * Creates the buttons that set and remove a slide's picture.
 * @param {import('./fields.js').Writer} writer
 * @param {() => import('./lesson_source.js').Outline} outline Returns the current lesson.
 * @param {number} index
 */
export function createPictureForm(writer, outline, index) {
  const input = html('input', { type: 'file', accept: 'image/*', hidden: true });
  const choose = createButton('', () => input.click());
  const remove = createButton(t('edit.slide.remove'), () => {
    writer.write((source) => setSlidePicture(source, index, null));
    choose.focus();
  });
  const refusal = html('p', { class: 'steps-refusal', role: 'alert' });
  const reduction = html('p', { class: 'hint', role: 'status' });
  const hint = html('span', { class: 'hint', text: t('edit.slide.paste') });
  const root = html('div', {}, [
    html('div', { class: 'steps-buttons wrap-row' }, [choose, remove, hint, input]),
    reduction,
    refusal,
  ]);

  function update() {
    const hasPicture = !/^true$/i.test(outline().steps[index]?.data.slide);
    text(choose, t(hasPicture ? 'edit.slide.replace' : 'edit.slide.choose'));
    hide(remove, !hasPicture);
    text(refusal, '');
    text(reduction, '');
  }

  /** Makes a file the slide's picture, or says why it cannot be. @param {File} file */
  async function take(file) {
    try {
      const picture = await decodePicture(file);
      if (!root.isConnected) return; // Another step may have this index by now.
      let note = '';
      writer.write((source) => {
        const encoded = encodeToFit(picture, setSlidePicture(source, index, null));
        note = describeReduction(picture, encoded);
        return setSlidePicture(source, index, encoded.url);
      });
      text(reduction, note);
    } catch (error) {
      text(refusal, messageOf(error));
    }
  }

  input.addEventListener('change', () => {
    const [file] = input.files ?? [];
    input.value = '';
    if (file) void take(file);
  });
  update();
  return { root, update, take };
}
