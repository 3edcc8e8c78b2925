/** The dialog in which the teacher sets a challenge for the class, or ends it and replays its solutions. */

import { AUTHORS_SOLUTION } from '../../queries/screen/class_activity.js';
import { createButton, firstClickOnly, hide, html, text } from '../../lib/dom.js';
import { messageOf } from '../../lib/error_text.js';
import { fetchOrExplain } from '../../lib/fetch_or_explain.js';
import { language, t } from '../../lib/i18n.js';
import { urlOf } from '../../lib/urls.js';

/** @typedef {{id: string, title: string, summary: string, needs: string[], protocol: string}} ChallengeCard */

/**
 * Orders challenges by how well they fit the class: the lesson's own, those that it teaches, then its protocol's.
 * @param {ChallengeCard[]} cards
 * @param {{id: string, challenge?: {id: string}|null}|null|undefined} lesson
 * @param {string} protocol
 * @returns {ChallengeCard[]}
 */
export function rankChallenges(cards, lesson, protocol) {
  /** @param {ChallengeCard} card */
  const rank = (card) =>
    [
      card.id === lesson?.challenge?.id,
      card.needs.includes(lesson?.id ?? ''),
      card.protocol === protocol,
      true,
    ].indexOf(true);
  return [...cards].sort((a, b) => rank(a) - rank(b));
}

/**
 * Creates the challenge dialog.
 * @param {Pick<import('../../controllers/class/parts.js').ClassSource, 'model'|'dispatch'|'ask'>} source
 * @returns {{root: HTMLElement, show: () => void}}
 */
export function createChallengePicker({ model, dispatch, ask }) {
  const title = html('h2', { id: 'class-picker-title' });
  const hint = html('p', { class: 'hint' });
  const list = html('ul', { class: 'class-picks stack' });
  const problem = html('p', { class: 'complaint', role: 'alert' });
  const end = createButton(
    t('class.challenge.end'),
    firstClickOnly(() => choose({ type: 'setChallenge', id: null })),
  );
  /** @type {HTMLDialogElement} */
  const root = html('dialog', { class: 'compose class-picker overlay', 'aria-labelledby': title.id }, [
    title,
    hint,
    list,
    problem,
    html('div', { class: 'teach-ends row' }, [createButton(t('compose.cancel'), () => root.close()), end]),
  ]);

  /** @param {import('../../types.js').Action} action */
  function choose(action) {
    root.close();
    dispatch(action);
  }

  /**
   * Creates a list item. It ignores the second half of the double-click that opened the dialog.
   * @param {string} label @param {string} detail @param {import('../../types.js').Action} action
   */
  const item = (label, detail, action) =>
    html('li', {}, [
      createButton(
        [html('strong', { text: label }), html('span', { text: detail })],
        firstClickOnly(() => choose(action)),
        {
          class: 'multiline',
        },
      ),
    ]);

  async function challengeItems() {
    const response = await fetchOrExplain(urlOf(`/api/challenges.json?lang=${language()}`));
    if (!response.ok) throw new Error(t('error.unreached'));
    const { session, protocol } = model();
    return rankChallenges((await response.json()).challenges, session.lesson, protocol.name).map((card) =>
      item(card.title, card.summary, { type: 'setChallenge', id: card.id }),
    );
  }

  /** @param {number} assignment */
  async function solutionItems(assignment) {
    /** @type {{solutions: Array<{number: number, moves: number}>}} */
    const { solutions } = await ask('solutions', { assignment });
    const items = solutions.map(({ number, moves }, index) =>
      item(t('class.challenge.replay', { number: index + 1 }), t('class.challenge.moves', { count: moves }), {
        type: 'showSolution',
        number,
      }),
    );
    return [...items, item(t('class.challenge.author'), '', { type: 'showSolution', number: AUTHORS_SOLUTION })];
  }

  return {
    root,
    show() {
      const { challenge } = model().classroom;
      text(title, challenge?.title ?? t('class.challenge.set'));
      text(hint, challenge ? t('class.challenge.solved', { count: challenge.solved }) : t('class.challenge.hint'));
      text(problem, '');
      hide(end, !challenge);
      list.replaceChildren();
      if (!root.open) root.showModal();
      (challenge ? solutionItems(challenge.id) : challengeItems())
        .then((items) => {
          list.replaceChildren(...items);
          list.querySelector('button')?.focus();
        })
        .catch((error) => text(problem, messageOf(error)));
    },
  };
}
