/**
 * The client history in "Is this possible?". Its table is copied into the form's text field, which the server parses
 * and checks.
 */

import { fetchTranslations, interpolate, setLanguage } from '../../lib/i18n.js';
import { urlOf } from '../../lib/urls.js';
import { drawHistory } from '../practice/history_bars.js';

/** Servers refuse a request line of more than 8 KB. */
const MAX_URL_LENGTH = 8000;

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
/** @param {Element} element */
const inputsOf = (element) => [...element.querySelectorAll('input')];

async function drawBars() {
  const bars = document.getElementById('bars');
  if (!bars) return;
  const { lang } = document.documentElement;
  setLanguage(lang, await fetchTranslations(urlOf(`/static/words/${lang}.json`)));
  bars.append(drawHistory(JSON.parse(bars.dataset.picture ?? '')));
}

/** Activates the page's form, and draws the answer's bars. @param {(url: string) => unknown} loadAnswer */
export function setUpHistory(loadAnswer) {
  const editor = byId('history-table');
  const initial = /** @type {HTMLInputElement} */ (byId('initial'));
  const form = /** @type {HTMLFormElement} */ (editor.closest('form'));
  const table = /** @type {HTMLTableElement} */ (form.querySelector('table'));
  const textField = /** @type {HTMLTextAreaElement} */ (form.querySelector('textarea'));
  const body = table.tBodies[0];

  const formUrl = () => `${location.pathname}?${new URLSearchParams({ history: textField.value })}`;
  const isTooLong = () => textField.value.length > Number(textField.dataset.most) || formUrl().length > MAX_URL_LENGTH;

  /** Adds a row if the last one is in use, and names each cell for screen readers. */
  function updateRows() {
    const last = body.rows[body.rows.length - 1];
    if (inputsOf(last).some(({ value }) => value) && body.rows.length < Number(body.dataset.most)) {
      const added = /** @type {HTMLElement} */ (last.cloneNode(true));
      for (const input of inputsOf(added)) input.value = '';
      body.append(added);
    }
    for (const row of body.rows) {
      inputsOf(row).forEach((input, position) => {
        const column = table.rows[0].cells[position].textContent ?? '';
        input.setAttribute('aria-label', interpolate(body.dataset.label ?? '', { column, number: row.rowIndex }));
      });
    }
  }

  /** Returns one line per row, so that an error's line number is also the row's. */
  const tableLines = () =>
    [...body.rows].map((row) => {
      const cells = inputsOf(row).map(({ value }) => value.trim());
      return cells.some(Boolean) ? cells.join('\t') : '';
    });

  /** Joins `lines` and the initial values into the text that the server parses. @param {string[]} lines */
  const formatText = (lines) =>
    lines.join('\n').replace(/\n+$/, '') + (initial.value.trim() ? `\ninitial ${initial.value}` : '');

  /** Checks the form, by loading its URL. */
  function check() {
    textField.setCustomValidity(isTooLong() ? (textField.dataset.tooLong ?? '') : '');
    if (!isTooLong()) return void loadAnswer(formUrl());
    textField.closest('details')?.setAttribute('open', '');
    textField.reportValidity();
  }

  form.addEventListener('input', ({ target }) => {
    document.getElementById('answer')?.remove();
    textField.setCustomValidity('');
    // The table is out of date until the text is checked, and an edit there would overwrite the text.
    editor.toggleAttribute('inert', target === textField);
    if (target === textField) return;
    updateRows();
    textField.value = formatText(tableLines());
  });

  // The server parses pasted rows. One replaces the row that it is pasted into, and several also replace those below.
  table.addEventListener('paste', (event) => {
    // A final tab stays, because it comes before the empty end of a pending operation.
    const pasted = (event.clipboardData?.getData('text') ?? '').replace(/(?:[\r\n]\s*| +)$/, '');
    if (!/[\t\r\n]/.test(pasted)) return;
    event.preventDefault();
    const row = /** @type {HTMLTableRowElement} */ (/** @type {Element} */ (event.target).closest('tr'));
    const lines = tableLines();
    lines.splice(row.sectionRowIndex, /[\r\n]/.test(pasted) ? lines.length : 1, pasted);
    textField.value = formatText(lines);
    textField.dispatchEvent(new Event('input', { bubbles: true }));
    check();
  });

  table.addEventListener('keydown', (event) => {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!step || event.isComposing) return;
    event.preventDefault();
    const cells = inputsOf(body);
    const position = cells.indexOf(/** @type {HTMLInputElement} */ (event.target));
    cells[position + step * table.rows[0].cells.length]?.focus();
  });

  // Edits survive a reload even before they are checked.
  form.addEventListener('focusout', () => {
    if (!document.getElementById('answer') && !isTooLong()) history.replaceState(null, '', formUrl());
  });

  form.addEventListener('submit', (event) => {
    event.preventDefault();
    check();
  });

  updateRows();

  void drawBars();
}
