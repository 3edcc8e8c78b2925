/** Formats request errors in the page's language. */

import { language, t } from './i18n.js';

/**
 * @param {import('../types.js').ErrorInfo} error
 * @returns {string} A one-line message with the problem and a hint. Server errors arrive already translated; other
 *   errors are shown as they are, with the name of the affected field.
 */
export function describeError({ message, where, remedy, said }) {
  const translated = said?.[language()];
  if (translated) return translated;
  const fullMessage = remedy ? t('error.remedy', { message, remedy }) : message;
  const field = where?.split('.').slice(1).at(-1);
  return field ? t('error.field', { field, message: fullMessage }) : fullMessage;
}

/** The kind of error with which playback stops, or refuses to start, at the limit of messages in flight. */
export const FLIGHT_LIMIT = 'flight.limit';

/**
 * Returns whether that error, or that of a command canceled at its own limit, is on screen.
 * @param {Pick<import('../types.js').Model, 'error'|'refusal'>} state
 */
export const showsFlightLimit = ({ error, refusal }) =>
  (refusal?.kind === FLIGHT_LIMIT || refusal?.kind === 'flight.canceled') && refusal.message === error;

/** Returns the message of a caught value. @param {unknown} error */
export function messageOf(error) {
  if (!(error instanceof Error)) return String(error);
  return error.name === 'ChunkLoadError' ? t('error.unreached') : error.message;
}

/** Returns whether a request was never sent, because the user had moved on (net/lesson_link.js). @param {unknown} error */
export const wasAbandoned = (error) => error instanceof Error && 'code' in error && error.code === 'abandoned';

/**
 * Creates a function that shows a caught error in the page's banner.
 * @param {Pick<import('../types.js').Model, 'error'|'refusal'>} uiState
 * @param {() => void} changed Requests a redraw.
 * @returns {(error: unknown) => void}
 */
export const errorReporter = (uiState, changed) => (error) => {
  if (wasAbandoned(error)) return;
  uiState.error = messageOf(error);
  uiState.refusal = error instanceof Error && 'kind' in error ? error : null;
  changed();
};
