/**
 * The export dialog. It previews a moment, a time range or the whole run, and saves it as an image, a video or a file.
 *
 * @module export/dialog
 */

import { attr, html, text } from '../lib/dom.js';
import { urlOf } from '../lib/urls.js';
import { t } from '../lib/i18n.js';
import { icon } from '../views/parts/icons.js';
import { createContent } from './content.js';
import { chosen, createOptions, isFigure } from './options.js';
import { fontStyle } from './raster.js';
import { createOpener, download, fileName } from './session_file.js';

/** @returns {string} The name of the selected file format, for the save button. */
function kindName() {
  if (!isFigure()) return t(`takeaway.as.${/** @type {'session'|'lesson'} */ (chosen.as)}`);
  return chosen.as === 'webm' ? 'WebM' : chosen.as.toUpperCase();
}

/** @param {number} bytes */
const sizeText = (bytes) => (bytes < 1e6 ? `${Math.ceil(bytes / 1000)} kB` : `${(bytes / 1e6).toFixed(1)} MB`);

/**
 * @param {import('./content.js').Source} source
 * @returns {{show: () => void}}
 */
export function createTakeAway(source) {
  const options = createOptions(() => void refresh());
  let model = source.model();
  let content = createContent(source, model, options.typedRange);
  /** Cancels the export in progress. @type {AbortController|null} */
  let making = null;
  /** The object URL of the preview image. */
  let shown = '';
  let previews = 0;

  const preview = html('img', { class: 'takeaway-preview', alt: '' });
  const noPreview = html('p', { class: 'takeaway-words' });
  const complaint = html('p', { class: 'complaint', role: 'alert' });
  const bar = html('progress', { max: 1, value: 0, 'aria-label': t('takeaway.progress') });
  const share = html('span', { class: 'takeaway-share' });
  const stop = html('button', { type: 'button', text: t('takeaway.cancel'), onclick: () => making?.abort() });
  const busy = html('div', { class: 'takeaway-busy', hidden: true }, [bar, share, stop]);
  const done = html('p', { class: 'takeaway-done', role: 'status' });
  const editing = html('a', {
    class: 'button quiet',
    href: urlOf('/edit'),
    target: '_blank',
    rel: 'noopener',
    hidden: true,
    text: t('takeaway.lesson.edit'),
  });
  const give = html('button', { type: 'button', class: 'primary', onclick: () => void save() });
  const form = html(
    'form',
    { class: 'takeaway-form', method: 'dialog', onsubmit: (/** @type {Event} */ event) => event.preventDefault() },
    [...options.fields, html('div', { class: 'takeaway-foot' }, [give, busy, done, editing, complaint])],
  );
  const print = html('button', {
    type: 'button',
    class: 'quiet',
    text: t('takeaway.print'),
    onclick() {
      dialog.close();
      source.print();
    },
  });
  const close = html(
    'button',
    { type: 'button', class: 'icon quiet', 'aria-label': t('takeaway.close'), onclick: () => dialog.close() },
    [icon('close')],
  );
  const dialog = html('dialog', { class: 'takeaway', 'aria-labelledby': 'takeaway-title' }, [
    html('header', { class: 'takeaway-head' }, [
      html('h2', { id: 'takeaway-title', text: t('takeaway.title') }),
      print,
      close,
    ]),
    html('div', { class: 'takeaway-body' }, [html('div', { class: 'takeaway-sheet' }, [preview, noPreview]), form]),
    html('section', { class: 'takeaway-in', 'aria-labelledby': 'takeaway-in-title' }, [
      html('h3', { id: 'takeaway-in-title', text: t('takeaway.open.title') }),
      createOpener(),
    ]),
  ]);
  dialog.addEventListener('close', () => making?.abort());
  dialog.addEventListener('click', (event) => {
    if (event.target === dialog) dialog.close();
  });
  document.body.append(dialog);

  /** @param {string} words */
  function complain(words) {
    text(complaint, words);
    give.disabled = words !== '' || making !== null;
  }

  async function refresh() {
    options.update(model, content.hasStep());
    text(give, t('takeaway.save', { kind: kindName() }));
    text(done, '');
    editing.hidden = true;
    previews += 1;
    const mine = previews;
    preview.hidden = !isFigure();
    noPreview.hidden = isFigure();
    if (!isFigure()) {
      complain('');
      const session = () => t('takeaway.session.words', { count: model.branches.length, events: model.last });
      text(noPreview, chosen.as === 'lesson' ? t('takeaway.lesson.words') : session());
      return;
    }
    const range = content.range();
    const wrong = typeof range === 'string' ? range : content.tooLong(range);
    complain(wrong);
    options.sayLength(wrong !== '' || typeof range === 'string' ? '' : content.length(range));
    if (typeof range === 'string') return;
    const { figure, words } = content.preview(range);
    attr(preview, 'alt', words);
    attr(preview, 'width', figure.width);
    attr(preview, 'height', figure.height);
    const svg = figure.svg.replace('<title', `${await fontStyle()}<title`);
    if (mine !== previews) return;
    if (shown) URL.revokeObjectURL(shown);
    shown = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
    preview.src = shown;
  }

  /** @param {boolean} on Whether an export is in progress. */
  function working(on) {
    busy.hidden = !on;
    give.hidden = on;
    form.toggleAttribute('data-busy', on);
    options.disable(on);
    if (on) {
      bar.value = 0;
      text(share, '');
      text(done, '');
      stop.focus();
    } else if (dialog.open) {
      give.focus();
    }
  }

  /** @param {number} part The completed fraction, from 0 to 1. */
  function progress(part) {
    bar.value = part;
    text(share, `${Math.round(part * 100)} %`);
  }

  async function save() {
    if (making) return;
    making = new AbortController();
    const { signal } = making;
    working(true);
    try {
      const { file, isDraft } = await content.create(signal, progress);
      if (isDraft) editing.hidden = false;
      signal.throwIfAborted();
      const ending = { session: 'json', lesson: 'yaml' }[chosen.as] ?? chosen.as;
      const name = fileName(model.session.title, content.nameEnd(), ending);
      download(file, name);
      text(done, t('takeaway.saved', { name, size: sizeText(file.size) }));
      text(complaint, '');
    } catch (error) {
      if (!signal.aborted) {
        text(complaint, t('takeaway.failed', { why: error instanceof Error ? error.message : String(error) }));
      }
    } finally {
      making = null;
      working(false);
    }
  }

  return {
    show() {
      if (dialog.open) return;
      model = source.model();
      content = createContent(source, model, options.typedRange);
      options.suggestRange(Math.floor(model.time / 1000));
      void refresh();
      dialog.showModal();
      options.focus();
    },
  };
}
