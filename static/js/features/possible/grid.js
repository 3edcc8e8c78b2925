/**
 * The grid of logs in "Is this possible?". It behaves like a spreadsheet and is copied into the form's text field, which
 * the server parses and analyzes.
 */

import { firstClickOnly } from '../../lib/dom.js';
import { fetchWhenIdle } from '../../lib/idle.js';

/** Characters that end a cell, including those of a Chinese keyboard. */
const SEPARATORS = /[\s,;:=|│，、；：]+/;

/** @param {Element} element */
const inputsOf = (element) => [...element.querySelectorAll('input')].filter(({ type }) => type === 'text');

/** Returns a row's checkboxes. @param {Element} element */
const rolesOf = (element) => [...element.querySelectorAll('input')].filter(({ type }) => type === 'checkbox');

/** @param {HTMLInputElement} input */
const rowOf = (input) => /** @type {HTMLTableRowElement} */ (input.closest('tr'));

/** @param {Element} row */
const entryCells = (row) => [...row.querySelectorAll('[data-entry]')];

/** Formats a row in the notation that the server parses. @param {HTMLTableRowElement} row */
function formatRow(row) {
  const [name, ...cells] = inputsOf(row);
  const log = cells.filter(({ dataset }) => !dataset.field).map(({ value }) => value || '_');
  while (log.at(-1) === '_') log.pop();
  const named = cells.filter(({ dataset, value }) => dataset.field && value);
  const boxes = rolesOf(row);
  const roles = boxes.flatMap(({ checked, dataset }) => (checked && dataset.role) || []);
  // The name alone would make it a leader.
  if (/^leader$/i.test(name.value) && boxes[0]?.checked === false) roles.unshift('follower');
  const note = roles.length > 0 ? ` (${roles.join(', ')})` : '';
  return [`${name.value}${note}:`, ...log, ...named.map(({ dataset, value }) => `${dataset.field}=${value}`)].join(' ');
}

/**
 * Returns a copy of a row or cell with empty inputs.
 * @template {Element} T
 * @param {T} element
 */
function emptyCopy(element) {
  const copy = /** @type {T} */ (element.cloneNode(true));
  for (const input of inputsOf(copy)) input.value = '';
  for (const box of rolesOf(copy)) box.checked = false;
  return copy;
}

/** @param {HTMLInputElement|undefined} input */
function focusCell(input) {
  input?.focus();
  input?.select();
}

/** Activates the answer's *Watch it* button, if it has one. */
function setUpWatch() {
  const button = document.getElementById('watch');
  const failure = document.getElementById('watch-failure');
  if (!button || !failure) return;
  const loadPlayer = fetchWhenIdle(() => import('./watch.js'));
  button.addEventListener('click', () => {
    failure.hidden = true;
    loadPlayer()
      .then(({ watchRun }) => watchRun(button))
      .catch(() => (failure.hidden = false));
  });
}

/** Activates the page's form. @param {(url: string) => unknown} loadAnswer */
export function setUpGrid(loadAnswer) {
  const form = /** @type {HTMLFormElement} */ (document.querySelector('form'));
  const table = /** @type {HTMLTableElement} */ (form.querySelector('table'));
  const textField = /** @type {HTMLTextAreaElement} */ (form.querySelector('textarea'));
  const addButton = /** @type {HTMLButtonElement} */ (document.getElementById('add-node'));
  const removeButton = /** @type {HTMLButtonElement} */ (document.getElementById('remove-node'));
  const body = table.tBodies[0];
  /** Returns the nodes' rows. A row in doubt is followed by one with its original text. */
  const nodeRows = () => [...body.rows].filter((row) => !('doubt' in row.dataset));
  /** Whether the user has been asked to confirm the grid, and has not edited or pasted text since. */
  let confirms = 'confirms' in form.dataset;
  let wasEdited = false;

  /** Returns the URL of the form's current contents. @param {Record<string, string>} [extra] More parameters. */
  function formUrl(extra) {
    const query = new URLSearchParams(extra);
    for (const [name, value] of new FormData(form)) {
      const text = String(value);
      if (name === 'logs' && confirms) query.set('rows', nodeRows().map(formatRow).join(';'));
      else if (text) query.set(name, text.includes(';') ? text : text.replace(/\r?\n/g, ';'));
    }
    return `${location.pathname}?${String(query).replace(/%3A|%3B|%2C/g, decodeURIComponent)}`;
  }

  /** Names each cell for screen readers, and disables the buttons that would exceed a limit. */
  function updateControls() {
    const headers = [...table.rows[0].cells];
    for (const row of nodeRows()) {
      const [name, ...cells] = inputsOf(row);
      [...cells, ...rolesOf(row)].forEach((cell, position) => {
        const pattern = body.dataset[cell.closest('[data-entry]') ? 'entryLabel' : 'label'] ?? '';
        const column = headers[position + 1].textContent ?? '';
        cell.setAttribute(
          'aria-label',
          pattern.replace('{column}', column).replace('{node}', () => name.value),
        );
      });
    }
    addButton.disabled = nodeRows().length >= Number(form.dataset.most);
    removeButton.disabled = nodeRows().length <= Number(form.dataset.fewest);
  }

  /** Removes the answer, which no longer applies to the form. */
  function clearAnswer() {
    wasEdited = true;
    // Removing a request to confirm would move the grid under the pointer.
    document.querySelector('.possible-answer')?.remove();
    for (const input of inputsOf(table)) {
      for (const name of ['data-term', 'data-verdict', 'aria-invalid']) input.removeAttribute(name);
    }
  }

  function onGridChanged() {
    clearAnswer();
    updateControls();
    textField.value = nodeRows().map(formatRow).join('\n');
    confirms = 'confirms' in form.dataset;
    textField.setCustomValidity('');
  }

  /** Adds a column if `input` is in the last one, so that a log can always grow. @param {HTMLInputElement} input */
  function growAfter(input) {
    const cells = entryCells(rowOf(input));
    if (!cells.at(-1)?.contains(input) || cells.length >= Number(form.dataset.entries)) return;
    for (const row of [table.rows[0], ...nodeRows()]) {
      const last = entryCells(row)[cells.length - 1];
      const added = emptyCopy(last);
      if (row === table.rows[0]) added.textContent = String(cells.length + 1);
      last.after(added);
    }
  }

  /** Spreads a value such as "1 1 2" over the cells from `input` on. @param {HTMLInputElement} input */
  function spread(input) {
    const parts = input.value.trimStart().split(SEPARATORS);
    let cell = input;
    for (const [position, part] of parts.entries()) {
      if (position > 0) cell = inputsOf(rowOf(cell))[inputsOf(rowOf(cell)).indexOf(cell) + 1] ?? cell;
      if (part || position === 0) cell.value = part;
      if (part) growAfter(cell);
    }
    if (cell !== input) focusCell(cell);
  }

  /** Checks the form, by loading its URL. @param {Record<string, string>} [extra] More parameters. */
  function check(extra) {
    const isTooLong = !confirms && textField.value.length > Number(textField.dataset.most);
    textField.setCustomValidity(isTooLong ? (textField.dataset.tooLong ?? '') : '');
    if (!isTooLong) return void loadAnswer(formUrl(extra));
    textField.closest('details')?.setAttribute('open', '');
    textField.reportValidity();
  }

  table.addEventListener('input', (event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    if (input.type === 'text' && !(/** @type {InputEvent} */ (event).isComposing)) spread(input);
    onGridChanged();
  });

  // The server parses pasted rows. Several replace the grid, and a single one replaces the row that it is pasted into.
  table.addEventListener('paste', (event) => {
    const pasted = (event.clipboardData?.getData('text') ?? '').trimEnd();
    if (!SEPARATORS.test(pasted.trim())) return;
    event.preventDefault();
    const target = rowOf(/** @type {HTMLInputElement} */ (event.target));
    const before = { text: textField.value, confirms };
    textField.value = pasted;
    confirms = false;
    check({ into: nodeRows().map(formatRow).join(';'), at: String(nodeRows().indexOf(target)) });
    // If the answer fails to load, the text must still match the grid.
    if (textField.validity.valid) [textField.value, confirms] = [before.text, before.confirms];
  });

  table.addEventListener('keydown', (event) => {
    if (event.isComposing || event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return;
    const input = /** @type {HTMLInputElement} */ (event.target);
    if (input.type !== 'text') return;
    const row = rowOf(input);
    const [above, below] = [-1, 1].map((offset) => nodeRows()[nodeRows().indexOf(row) + offset]);
    const cells = inputsOf(row);
    const column = cells.indexOf(input);
    /** @param {Element|undefined} other */
    const cellIn = (other) => (other ? inputsOf(other)[column] : undefined);
    /** @type {Record<string, HTMLInputElement|undefined>} */
    const moves = {
      ArrowUp: cellIn(above),
      ArrowDown: cellIn(below),
      ArrowLeft: input.selectionStart === 0 ? cells[column - 1] : undefined,
      ArrowRight: input.selectionEnd === input.value.length ? cells[column + 1] : undefined,
      Backspace: input.value === '' && column > 1 ? cells[column - 1] : undefined,
      ' ': cells[column + 1],
      Enter: below ? inputsOf(below)[1] : undefined,
    };
    if (!moves[event.key]) return;
    event.preventDefault();
    focusCell(moves[event.key]);
  });

  addButton.addEventListener('click', () => {
    const names = nodeRows().map((row) => inputsOf(row)[0].value);
    const row = emptyCopy(body.rows[0]);
    let number = names.length + 1;
    while (names.includes(`S${number}`)) number += 1;
    inputsOf(row)[0].value = `S${number}`;
    body.append(row);
    onGridChanged();
    if (addButton.disabled) removeButton.focus();
  });

  /** Removes a node's row, with its original text. @param {Element|null|undefined} row */
  function removeRow(row) {
    if (row?.nextElementSibling?.matches('[data-doubt]')) row.nextElementSibling.remove();
    row?.remove();
    onGridChanged();
  }

  removeButton.addEventListener('click', () => {
    removeRow(nodeRows().at(-1));
    if (removeButton.disabled) addButton.focus();
  });

  for (const button of body.querySelectorAll('[data-doubt] button')) {
    const remove = () => {
      if (nodeRows().length > 1) removeRow(button.closest('tr')?.previousElementSibling);
      /** @type {HTMLElement} */ (form.querySelector('[type=submit]')).focus();
    };
    /** @type {HTMLElement} */ (button).addEventListener('click', firstClickOnly(remove));
  }

  textField.addEventListener('input', () => (confirms = false));

  form.addEventListener('input', () => {
    clearAnswer();
    textField.setCustomValidity('');
  });

  // Edits survive a reload even before they are checked.
  form.addEventListener('focusout', () => {
    const isEdited = wasEdited && !document.querySelector('.possible-answer') && textField.value;
    if (isEdited && textField.value.length <= Number(textField.dataset.most)) history.replaceState(null, '', formUrl());
  });

  form.addEventListener('submit', (event) => {
    event.preventDefault();
    check();
  });

  updateControls();
  setUpWatch();
}
