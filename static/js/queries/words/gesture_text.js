/**
 * Summarizes a multi-command gesture in one sentence. For example, drawing a line that cuts five links is one action,
 * so it is displayed and announced once.
 */

import { t } from '../../lib/i18n.js';

/**
 * Summarizes the commands of one user gesture, such as cutting several links, in a sentence.
 * @param {Array<Record<string, any>>} commands
 * @returns {string|null} The summary; null if the commands' own narration suffices or they are of different kinds.
 */
export function gestureText(commands) {
  if (commands.length < 2) return null;
  const kind = /** @type {const} */ (['cut', 'heal']).find((name) =>
    commands.every((each) => Array.isArray(each[name])),
  );
  if (!kind) return null;
  const links = commands.map((each) => each[kind].join('–')).join(t('comma.list'));
  return t(`gesture.did.${kind}`, { count: commands.length, links });
}
