/** The remote's list of a challenge's shortest solutions, then the author's, to replay on the projector. */

import { AUTHORS_SOLUTION } from '../../queries/screen/class_activity.js';
import { attr, createButton, html, keyed, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** @typedef {{number: number, moves?: number}} Listed */

/**
 * Creates the list, which reloads whenever the challenge's results change.
 * @param {Pick<import('../../controllers/class/parts.js').ClassSource, 'model'|'dispatch'|'ask'|'changed'>} source
 * @returns {{root: HTMLElement, update: (model: import('../../types.js').Model) => void}}
 */
export function createSolutionList({ model, dispatch, ask, changed }) {
  const root = html('ol', { class: 'remote-solutions stack' });
  /** @type {{id: number, solutions: Listed[]}} */
  let listed = { id: 0, solutions: [] };
  /** The results for which the list was last requested. */
  let requested = '';
  let isLoading = false;

  /** @param {number} number */
  const isShown = (number) => model().classroom.challenge?.replay?.number === number;
  /** @type {number|undefined} */
  let shown;

  const draw = keyed(
    root,
    (/** @type {Listed} */ { number }) => number,
    ({ number }) =>
      html('li', { class: 'row' }, [
        html('strong'),
        createButton('', () => dispatch({ type: 'showSolution', number: isShown(number) ? null : number })),
      ]),
    ({ children: [label, button] }, { number, moves }) => {
      text(label, moves === undefined ? t('class.challenge.author') : t('report.moves', { count: moves }));
      text(button, t(number === shown ? 'remote.replay.stop' : 'remote.replay'));
      attr(button, 'aria-pressed', String(number === shown));
    },
  );

  /** @param {number} id */
  async function load(id) {
    isLoading = true;
    // After a failure, the list is requested again on the next change or reconnection.
    const response = await ask('solutions', { assignment: id }).catch(() => null);
    if (response) listed = { id, solutions: response.solutions };
    isLoading = false;
    changed();
  }

  return {
    root,
    update({ classroom: { challenge }, connection }) {
      const results = challenge?.solved && connection === 'open' ? `${challenge.id} ${challenge.revision}` : '';
      if (results !== requested && !isLoading) {
        requested = results;
        if (challenge && results) void load(challenge.id);
      }
      shown = challenge?.replay?.number;
      draw(challenge ? [...(listed.id === challenge.id ? listed.solutions : []), { number: AUTHORS_SOLUTION }] : []);
    },
  };
}
