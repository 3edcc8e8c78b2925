/** The challenge's title in the header, with a menu that leads to its lessons and to other challenges. */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { urlOf } from '../../lib/urls.js';
import { attachDropdown, dropdownGroup, dropdownItem } from '../../ui/dropdown.js';
import { icon } from '../../ui/icons.js';
import { localized } from './progress.js';
import { saveSolution } from './success.js';

/**
 * Adds the title to the header. The style sheet hides the sandbox's title.
 * @param {import('./progress.js').Challenge} challenge
 * @param {() => void} openSolution
 * @param {import('./pane.js').StoredBest} storedBest
 */
export function createTitle(challenge, openSolution, storedBest) {
  const { texts, needs, next } = challenge;
  function saveItem() {
    const best = storedBest();
    return best && dropdownItem(t('challenge.save'), () => saveSolution(challenge.id, best.solution));
  }
  const button = html('button', { id: 'challenge-button', type: 'button', class: 'plain' }, [
    html('span', { text: localized(texts).title }),
    icon('down'),
  ]);
  attachDropdown(button, t('challenge.menu'), () => [
    dropdownGroup([
      ...needs.map(({ id, title }) =>
        dropdownItem(t('challenge.lesson', { title: localized(title) }), urlOf(`/lesson/${encodeURIComponent(id)}`)),
      ),
      next &&
        dropdownItem(
          t('challenge.next.title', { title: localized(next.title) }),
          urlOf(`/challenge/${encodeURIComponent(next.id)}`),
        ),
    ]),
    dropdownGroup([saveItem(), dropdownItem(t('challenge.open'), openSolution)]),
    dropdownGroup([
      dropdownItem(t('challenge.all'), urlOf('/#challenges')),
      dropdownItem(t('glossary.title'), urlOf('/glossary')),
    ]),
  ]);
  document
    .querySelector('#header .brand')
    ?.after(
      html('h1', { class: 'header-title challenge-only' }, [button]),
      html('p', { class: 'header-number challenge-only wide-only hint', text: t('challenge.title') }),
    );
}
