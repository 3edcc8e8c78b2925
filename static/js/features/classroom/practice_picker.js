/** The buttons with which the teacher asks a fresh practice question, one for each kind. */

import { createButton, firstClickOnly, html, text } from '../../lib/dom.js';
import { fetchOptionalJson } from '../../lib/fetching.js';
import { language, t } from '../../lib/i18n.js';
import { urlOf } from '../../lib/urls.js';

/**
 * @param {(kind: string) => void} onPick
 * @returns {{root: HTMLElement, load: () => Promise<void>}} `load` fetches the kinds, unless it already has.
 */
export function createPracticePicker(onPick) {
  const legend = html('legend', { text: t('compose.practice') });
  const problem = html('p', { class: 'complaint', role: 'alert' });
  const root = html('fieldset', { class: 'compose-practice' }, [legend, problem]);

  /** @param {{id: string, title: string}} kind */
  const createKind = ({ id, title }) =>
    createButton(
      title,
      firstClickOnly(() => onPick(id)),
      { class: 'multiline', 'data-kind': id },
    );

  async function load() {
    if (root.querySelector('button')) return;
    const list = await fetchOptionalJson(urlOf(`/api/practice/kinds.${language()}.json`));
    if (list) root.replaceChildren(legend, ...list.kinds.map(createKind));
    else text(problem, t('error.unreached'));
  }

  return { root, load };
}
