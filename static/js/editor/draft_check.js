/**
 * Sends the draft lesson to the server for validation shortly after the last edit. Only one request runs at a time, and
 * responses for outdated text are ignored.
 *
 * @module editor/draft_check
 */

import { LONGEST_DRAFT } from '../lib/draft.js';
import { failureText } from '../lib/failure_text.js';
import { describe } from '../lib/error_text.js';
import { urlOf } from '../lib/urls.js';
import { t } from '../lib/i18n.js';

/** The debounce delay before validation, ms. */
const PAUSE = 450;

/** The retry delay if the server is busy or unreachable, ms. */
const AGAIN = 3000;

/** The error kinds for per-client and global rate limits, which say nothing about the draft. */
const CROWDED = ['drafts.fast', 'drafts.busy'];

/** @typedef {import('./code_editor.js').Problem} Problem */

/**
 * @typedef {object} Outcome
 * @property {'empty'|'good'|'failing'|'wrong'|'away'|'crowded'} state `failing` means that the lesson runs but one of
 *   its expectations fails.
 * @property {Problem[]} problems
 * @property {any} run The lesson's run; null if there is none.
 */

/**
 * @param {any} answer The server's response.
 * @returns {Outcome}
 */
export function outcomeOf(answer) {
  if (!answer.ok && CROWDED.includes(answer.error.kind)) return { state: 'crowded', problems: [], run: null };
  if (!answer.ok) {
    const { line, ...error } = answer.error;
    return {
      state: 'wrong',
      problems: [{ line: line ?? null, message: describe({ ...error, where: null }), severity: 'error' }],
      run: null,
    };
  }
  /** @type {Problem[]} */
  const problems = answer.failures.map((/** @type {import('../types.js').Failure} */ failure) => ({
    line: failure.line,
    message: failureText(failure),
    severity: 'warning',
  }));
  const state = problems.length > 0 ? 'failing' : 'good';
  for (const { line, ...warning } of answer.warnings) {
    problems.push({ line, message: describe({ ...warning, where: null }), severity: 'warning' });
  }
  return { state, problems, run: answer };
}

/**
 * @param {{told: (outcome: Outcome) => void}} face
 * @returns {{take: (text: string) => void}}
 */
export function createDraftCheck({ told }) {
  let timer = 0;
  let wanted = '';
  let busy = false;

  /** @param {string} text @returns {Promise<Outcome>} */
  async function attempt(text) {
    if (text.trim() === '') return { state: 'empty', problems: [], run: null };
    const size = new TextEncoder().encode(text).length;
    if (size > LONGEST_DRAFT) {
      const message = t('edit.large', { size: Math.ceil(size / 1000), most: LONGEST_DRAFT / 1000 });
      return { state: 'wrong', problems: [{ line: null, message, severity: 'error' }], run: null };
    }
    try {
      const answer = await fetch(urlOf('/api/draft'), {
        method: 'POST',
        headers: { 'Content-Type': 'application/yaml' },
        body: text,
      });
      return outcomeOf(await answer.json());
    } catch {
      return { state: 'away', problems: [], run: null };
    }
  }

  async function next() {
    if (busy) return;
    busy = true;
    const text = wanted;
    const outcome = await attempt(text);
    busy = false;
    if (text !== wanted) {
      void next();
      return;
    }
    told(outcome);
    if (outcome.state === 'away' || outcome.state === 'crowded') timer = window.setTimeout(() => void next(), AGAIN);
  }

  return {
    take(text) {
      wanted = text;
      clearTimeout(timer);
      timer = window.setTimeout(() => void next(), PAUSE);
    },
  };
}
