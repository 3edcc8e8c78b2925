/** The field in which a rule is typed, with the server's error below it. */

import { attr, hide, html, text } from '../../lib/dom.js';
import { messageOf } from '../../lib/error_text.js';
import { RequestError } from '../../net/protocol.js';

/** Matches the word or sign at the start of a text. */
const FIRST_TOKEN = /^(?:[\p{L}\p{N}_]+|.)/u;

/**
 * Splits an expression around the token at which the server found an error.
 * @param {string} expression
 * @param {number} column Counts characters from 1, not UTF-16 units.
 * @returns {[before: string, token: string, after: string]} The token is empty at the end of the expression.
 */
export function splitAt(expression, column) {
  const before = [...expression].slice(0, column - 1).join('');
  const rest = expression.slice(before.length);
  const token = FIRST_TOKEN.exec(rest)?.[0] ?? '';
  return [before, token, rest.slice(token.length)];
}

/**
 * Creates an expression field that wraps and grows. A copy of the text behind it sets its height and marks errors.
 * @param {string} labelId
 * @param {{edited: () => void, submit: () => void}} listeners
 */
export function createRuleField(labelId, { edited, submit }) {
  const copy = html('div', { 'aria-hidden': 'true' });
  const problem = html('p', { id: 'rule-problem', class: 'rule-problem', role: 'alert', hidden: true });
  const input = html('textarea', {
    rows: 1,
    autocapitalize: 'off',
    autocomplete: 'off',
    autocorrect: 'off',
    spellcheck: 'false',
    enterkeyhint: 'go',
    'aria-labelledby': labelId,
    'aria-describedby': problem.id,
  });

  function clearError() {
    copy.replaceChildren(`${input.value} `);
    attr(input, 'aria-invalid', null);
    text(problem, '');
    hide(problem, true);
  }

  input.addEventListener('input', () => {
    clearError();
    edited();
  });
  input.addEventListener('keydown', (event) => {
    // Safari ends a composition before the Enter that confirms it, which then has this key code.
    if (event.key !== 'Enter' || event.isComposing || event.keyCode === 229) return;
    event.preventDefault();
    submit();
  });

  return {
    root: html('div', { class: 'rule-field' }, [copy, input]),
    input,
    problem,
    /** @param {string} expression */
    set(expression) {
      if (input.value !== expression) input.value = expression;
      clearError();
    },
    /** Shows why the expression was not applied, and moves the caret to the place, if any. @param {unknown} error */
    showError(error) {
      hide(problem, false);
      text(problem, messageOf(error));
      const column = error instanceof RequestError && error.facts.column;
      if (typeof column !== 'number') return;
      const [before, token, after] = splitAt(input.value, column);
      copy.replaceChildren(before, html('mark', { text: token || ' ' }), `${after} `);
      attr(input, 'aria-invalid', 'true');
      input.focus();
      input.setSelectionRange(before.length + token.length, before.length + token.length);
    },
  };
}
