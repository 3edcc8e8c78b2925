/** The strip's suggestion: a question, and the move that answers it. */

import { createChosenValue } from '../../lib/chosen_value.js';
import { attr, createButton, firstClickOnly, hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { showsRules } from '../../lib/rule_editing.js';
import { readStored, tabStorage, writeStored } from '../../lib/storage.js';
import { iconButton } from '../parts/icons.js';
import { moveTexts, nextMove } from './next_move.js';
import { requestCount } from '../parts/quick_commands.js';

/** @import { Model } from '../../types.js' */

/** The storage key for whether this tab has dismissed the sandbox's suggestions. */
export const NO_SUGGESTIONS_KEY = 'raftviz:no-suggestions';

/** How long the ending ignores clicks, ms. One that comes sooner was meant for the suggestion before it. */
export const ENDING_GUARD_TIME = 1000;

/** The fields of a model on which the suggestion depends. */
const INPUTS = /** @type {const} */ (['view', 'playing', 'live', 'situation']);

/** Returns whether the user is running a single sandbox with the whole cluster in view. @param {Model} model */
const isExploring = ({ session, role, nodes, compare, guess, observer }) =>
  nodes.length > 0 &&
  role === 'presenter' &&
  !(session.lesson || session.challenge || session.program || compare || guess || observer) &&
  !('recorded' in document.body.dataset);

/**
 * Creates the strip's suggestion. The announcer reads its `data-announce` after the moments that led to it.
 * @param {HTMLElement} root
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createSuggestion(root, dispatch) {
  let isDismissed = readStored(NO_SUGGESTIONS_KEY, tabStorage) !== null;
  /** @type {import('./next_move.js').Move|null} */
  let move = null;
  /** Whether the move has been sent. The displayed state lags behind, and a second crash, say, would be rejected. */
  let isSent = false;
  /** Identifies the move. Its commands may change while it is on its way, as when a leader is elected. */
  let moveKey = '';
  let isEndingGuarded = false;
  /** The request of the lost write whose ending the user has moved on from. */
  let dismissedEnding = 0;
  /** @type {Model} */
  let shown;
  const chosenValue = createChosenValue();

  const question = html('p');
  const button = createButton('', firstClickOnly(makeMove));
  const close = iconButton(t('suggest.dismiss'), 'close', dismiss, { class: 'icon plain' });
  attr(root, 'role', 'group');
  attr(root, 'aria-label', t('suggest.title'));
  root.append(question, button, close);

  function makeMove() {
    if (!move || isSent) return;
    if (move.watches) {
      if (!shown.playing) dispatch({ type: 'play' });
    } else if (move.request) {
      if (isEndingGuarded) return;
      dismissedEnding = move.request;
      draw(shown);
    } else {
      isSent = true;
      dispatch({ type: 'move', commands: move.commands, from: move.from, pauses: move.pauses });
    }
  }

  function guardEnding() {
    isEndingGuarded = true;
    setTimeout(() => (isEndingGuarded = false), ENDING_GUARD_TIME);
  }

  /** @param {Model} model */
  function draw(model) {
    const { oneDecision, owned } = model.protocol;
    shown = model;
    move = nextMove(model, oneDecision ? chosenValue(model) : null, dismissedEnding);
    const key = [model.branch, move?.name, move?.node, requestCount(model)].join();
    if (key !== moveKey) {
      moveKey = key;
      isSent = false;
      if (move?.request) guardEnding();
    }
    // Without a move, the space is kept, so that the stage does not resize.
    attr(root, 'data-empty', move === null);
    if (!move) {
      attr(root, 'data-announce', null);
      return;
    }
    const texts = moveTexts(move, model);
    attr(root, 'data-announce', texts.question);
    attr(root, 'data-move', move.name);
    text(question, texts.question);
    attr(question, 'title', oneDecision && owned ? `${texts.question}\n${t('suggest.ballots')}` : texts.question);
    text(button, texts.label);
    // Unlike `disabled`, this keeps the keyboard focus for the next move.
    attr(button, 'aria-disabled', move.watches && model.playing ? 'true' : null);
  }

  function dismiss() {
    isDismissed = true;
    writeStored(NO_SUGGESTIONS_KEY, 'yes', tabStorage);
    hide(root, true);
  }

  return {
    update(model, previous) {
      const appears = root.hidden;
      hide(root, isDismissed || !isExploring(model) || showsRules(model) || model.screen.hidden.includes('verdicts'));
      if (root.hidden) return;
      const isRewound = model.seq < (previous?.seq ?? 0);
      if (model.error || isRewound) isSent = false;
      if (isRewound) dismissedEnding = 0;
      if (appears || INPUTS.some((name) => previous?.[name] !== model[name])) draw(model);
    },
  };
}
