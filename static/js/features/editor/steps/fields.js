/** The text fields of the Steps view, and the delay between typing in one and writing to the draft. */

import { attr, hide, html } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';

/** The quiet time before typed text is written, ms. */
const WRITE_DELAY = 300;

/** The height beyond which a long text scrolls, in lines. */
const MAX_ROWS = 8;

/** The placeholders that the lesson's template.py fills in. */
const PLACEHOLDERS = /\{([A-Za-z][\w-]*\.[A-Za-z][\w-]*(\.[\w-]+)?|leader)\}/g;
const BRACES = /[{}｛｝]/;
const BRACE_EXAMPLES = { field: '{node1.term}', leader: '{leader}', spaced: '{ a.b }' };

/** @typedef {(source: string) => string} Edit */
/** @typedef {ReturnType<typeof createWriter>} Writer */

/**
 * Creates a debouncer for the edits of fields. It holds at most one, so `flush` it before making any other.
 * @param {(edit: Edit) => void} apply
 */
export function createWriter(apply) {
  /** @type {Edit|null} */
  let pending = null;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;

  function flush() {
    const edit = pending;
    pending = null;
    clearTimeout(timer);
    if (edit) apply(edit);
  }

  /** @param {Edit} edit @param {boolean} [isComposing] Whether an input method has not finished the text yet. */
  function schedule(edit, isComposing = false) {
    if (pending !== edit) flush();
    pending = edit;
    clearTimeout(timer);
    if (!isComposing) timer = setTimeout(flush, WRITE_DELAY);
  }

  return { flush, schedule };
}

let fieldCount = 0;

/**
 * Creates a field that writes its text to the draft.
 * @param {Writer} writer
 * @param {object} options
 * @param {string} options.label
 * @param {string} options.value
 * @param {(source: string, text: string) => string} options.edit
 * @param {number} [options.rows] Allows line breaks, and sets the minimum height.
 * @param {boolean} [options.hasPlaceholders]
 */
export function createField(writer, { label, value, edit, rows, hasPlaceholders = false }) {
  const attributes = { 'aria-label': label, placeholder: label, autocomplete: 'off' };
  // An input would drop the line breaks of a text that was written in YAML.
  const input =
    rows || value.includes('\n')
      ? html('textarea', { ...attributes, rows: Math.min(MAX_ROWS, Math.max(rows ?? 0, value.split('\n').length + 1)) })
      : html('input', { ...attributes, type: 'text' });
  input.value = value;
  const id = `steps-hint-${(fieldCount += 1)}`;
  const hint = html('p', { id, class: 'hint', text: t('edit.steps.braces', BRACE_EXAMPLES) });
  let hasUnknownPlaceholder = false;

  function updateHint() {
    const suspect = hasUnknownPlaceholder ? input.value : input.value.replace(PLACEHOLDERS, '');
    hide(hint, !hasPlaceholders || !BRACES.test(suspect));
    attr(input, 'aria-describedby', hint.hidden ? null : id);
  }

  /** @type {Edit} */
  const write = (source) => edit(source, input.value);
  input.addEventListener('input', (event) => {
    writer.schedule(write, /** @type {InputEvent} */ (event).isComposing);
    updateHint();
  });
  input.addEventListener('compositionend', () => writer.schedule(write));
  input.addEventListener('blur', writer.flush);
  updateHint();

  return {
    root: html('div', { class: 'steps-field' }, [input, hint]),
    input,
    /**
     * Shows the hint if one of the server's error messages names a placeholder in this field.
     * @param {string[]} errors
     */
    showErrors(errors) {
      const names = [...input.value.matchAll(PLACEHOLDERS)].flatMap(([, name]) => name.split('.'));
      hasUnknownPlaceholder = errors.some((error) => names.some((name) => error.includes(name)));
      updateHint();
    },
  };
}
