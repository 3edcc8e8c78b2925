/** The list of a challenge's goals, each with the move that met it. */

import { attr, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { moveText } from './progress.js';

/**
 * Creates the checklist.
 * @param {string[]} goals
 * @returns {{root: HTMLElement, update: (met: import('./progress.js').MetGoal[]) => void}}
 */
export function createChecklist(goals) {
  const rows = goals.map((goal) => {
    const [state, move] = [html('span', { class: 'visually-hidden' }), html('small')];
    const check = html('span');
    return { item: html('li', {}, [check, html('p', {}, [state, goal, move])]), check, state, move };
  });
  return {
    root: html(
      'ol',
      { class: 'challenge-goals', role: 'list', 'aria-label': t('challenge.goals') },
      rows.map(({ item }) => item),
    ),
    update(met) {
      rows.forEach(({ item, check, state, move }, index) => {
        const goal = met.at(index);
        attr(item, 'data-met', Boolean(goal));
        attr(check, 'class', goal ? 'mark-correct' : 'challenge-check');
        attr(item, 'aria-current', index === met.length && 'step');
        text(state, goal ? t('challenge.met') : '');
        text(move, goal?.command ? t('challenge.move', { number: goal.move, move: moveText(goal.command) }) : '');
      });
    },
  };
}
