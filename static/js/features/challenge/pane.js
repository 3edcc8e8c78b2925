/** The challenge pane: progress, the task, the goals or the open decision, the move count, hints and the result. */

import { attr, createButton, hide, html, text } from '../../lib/dom.js';
import { keepTextFitted } from '../../ui/fit_text.js';
import { t } from '../../lib/i18n.js';
import { createLinkedWords } from '../../views/lesson/linked_words.js';
import { choicesFor, createButtons } from './buttons.js';
import { createChecklist } from './checklist.js';
import { decidedList, decisionParts, feedbackPart, textBlock } from './decision.js';
import { awaitsHeartbeat, commandName, localized } from './progress.js';
import { storedPart, successPart } from './success.js';

/** @import { Attempt } from './attempt.js' */
/** @import { Challenge } from './progress.js' */
/** @typedef {() => import('../../saved/challenge_progress.js').Solved|null} StoredBest Reads the solution to offer. */
/** @typedef {{isFramed: boolean, isProjector: boolean, isReplay: boolean, isListed: boolean, isPublished: boolean}} PageMode */

/**
 * @typedef {ReturnType<Attempt['state']> & {
 *   model: import('../../types.js').Model,
 *   progress: import('./progress.js').Progress,
 *   hints: number,
 * }} PaneState `hints` is the number of hints that the student has asked for.
 */

/** Creates a container that is filled again only when its key changes. */
function createSlot() {
  const root = html('div', { class: 'challenge-slot' });
  let shown = '';
  return {
    root,
    /**
     * @param {string} key Empty to show nothing.
     * @param {() => Element[]} create
     * @returns {boolean} Whether there is new content.
     */
    show(key, create) {
      if (key === shown) return false;
      shown = key;
      root.replaceChildren(...(key ? create() : []));
      return key !== '';
    },
  };
}

/** Lists the allowed moves in a sentence. @param {Challenge} challenge */
function allowedText({ allow }) {
  const names = allow.filter((name) => name !== 'split').map(commandName);
  return t('challenge.allowed', { moves: names.join(t('comma.list')) });
}

/** Marks the student's node and the message that it must answer. @param {string|null} node @param {number} [message] */
function markStage(node, message) {
  for (const element of document.querySelectorAll('#stage :is(.node, .message)')) {
    const isYours = element.getAttribute('data-node') === node || element.getAttribute('data-message') === `${message}`;
    attr(element, 'data-yours', isYours);
  }
}

/**
 * Creates the challenge pane.
 * @param {HTMLElement} root The lesson pane, whose own parts the style sheet hides.
 * @param {Challenge} challenge
 * @param {{attempt: Attempt, changed: () => void, showHint: () => void, storedBest: StoredBest, page: PageMode}} options
 * @returns {{update: (state: PaneState) => void}}
 */
export function createPane(root, challenge, { attempt, changed, showHint, storedBest, page }) {
  const texts = localized(challenge.texts);
  const hasDecisions = challenge.kind === 'node';
  const count = html('p', { class: 'lesson-count hint', role: 'status' });
  const segments = Array.from({ length: challenge.count }, () => html('span'));
  const bar = html(
    'div',
    {
      class: 'lesson-progress',
      role: 'progressbar',
      'aria-label': t('challenge.goals'),
      'aria-valuemax': challenge.count,
    },
    segments,
  );
  const task = textBlock(texts.html, true);
  const linkedWords = createLinkedWords(task);
  const allowed = html('p', { class: 'lesson-facts', text: hasDecisions ? '' : allowedText(challenge) });
  const checklist = createChecklist(texts.goals);
  const [decision, feedback, success, decided, hints, advice, stored] = Array.from({ length: 7 }, createSlot);
  const exhausted = html('p', { class: 'complaint', role: 'alert', hidden: true, text: t('challenge.exhausted') });
  const body = html('div', { class: 'lesson-body', tabindex: 0, role: 'group', 'aria-label': t('challenge.title') }, [
    html('h2', { class: 'lesson-title', text: texts.title }),
    page.isReplay ? html('p', { class: 'eyebrow', text: t('challenge.replaying') }) : null,
    success.root,
    stored.root,
    task,
    hasDecisions ? decision.root : checklist.root,
    feedback.root,
    html('div', { 'aria-live': 'polite' }, [advice.root]),
    decided.root,
    allowed,
    exhausted,
    hints.root,
  ]);
  const question = html('h2', { class: 'challenge-question', id: 'challenge-question', 'aria-live': 'polite' });
  const [moves, movesLabel] = [html('b'), html('strong')];
  const hintButton = createButton('', () => {
    showHint();
    changed();
  });
  const moveCount = html('p', { class: 'challenge-moves' }, [
    moves,
    ' ',
    movesLabel,
    ' ',
    html('small', { text: t('challenge.best', { count: challenge.best }) }),
  ]);
  const resetButton = createButton(t('challenge.reset'), () => {
    void attempt.reset();
    changed();
  });
  const score = html('div', { class: 'challenge-score row' }, [hasDecisions ? resetButton : moveCount, hintButton]);
  const buttons = createButtons(changed);
  const foot = html('div', { class: 'challenge-foot' }, [score]);
  const pane = html('div', { class: 'challenge' }, [
    html('div', { class: 'lesson-head stack' }, [count, bar]),
    ...(hasDecisions ? [body, question, buttons.root, foot] : [body, foot, buttons.root]),
  ]);
  root.append(pane);
  attr(root, 'aria-label', t('challenge.title'));

  /** @type {number|null} */
  let metBefore = null;
  let isFirstDraw = true;

  if (page.isProjector) keepTextFitted(body);

  /** @param {Element|null} element */
  function reveal(element) {
    if (!element || page.isProjector) return;
    // Unlike scrollIntoView, this never scrolls the page that frames the challenge.
    const [box, frame] = [element, body].map((each) => each.getBoundingClientRect());
    const toTop = box.top - frame.top - 8;
    body.scrollTop += toTop < 0 ? toTop : Math.min(toTop, Math.max(0, box.bottom - frame.bottom + 8));
  }

  /** @param {PaneState} state */
  function drawDecision({ model, status, progress, feedback: response }) {
    const open = progress.solved || page.isReplay ? null : (response?.decision ?? status?.decision ?? null);
    const isReady = open !== null && open.seq <= model.last;
    const isNew = decision.show(isReady ? `${open.index} ${open.seq}` : '', () =>
      open ? decisionParts(model, open) : [],
    );
    const key = response ? `${response.decision.index} ${response.answer}` : '';
    const isNewFeedback = feedback.show(key, () => (response ? [feedbackPart(response)] : []));
    const made = progress.solved || page.isReplay ? (status?.decided.slice(0, progress.goals.length) ?? []) : [];
    decided.show(made.length > 0 ? String(made.length) : '', () => [decidedList(made)]);
    text(question, open?.question ?? '');
    hide(resetButton, page.isReplay || model.role !== 'presenter');
    attr(pane, 'data-asking', open !== null);
    attr(buttons.root, 'role', open && 'group');
    attr(buttons.root, 'aria-labelledby', open && question.id);
    markStage(challenge.node, open?.message.id);
    if (isNew) body.scrollTop = 0;
    if (isNewFeedback) reveal(feedback.root);
    else if (isNew && open?.index) reveal(decision.root); // The premise has been read by the second decision.
    return open;
  }

  /** @param {PaneState} state */
  function drawHints({ hints: asked, progress }) {
    const all = texts.hints;
    const shown = progress.solved ? [] : all.slice(0, asked);
    const hadFocus = document.activeElement === hintButton;
    text(hintButton, t(asked > 0 ? 'challenge.hint.next' : 'challenge.hint'));
    hide(hintButton, asked >= all.length || page.isProjector || page.isReplay);
    const isNew = hints.show(shown.length > 0 ? String(shown.length) : '', () =>
      shown.map((markup, index) =>
        html('div', { class: 'challenge-note', tabindex: -1 }, [
          html('strong', { text: t('challenge.hint.number', { number: index + 1, of: all.length }) }),
          textBlock(markup),
        ]),
      ),
    );
    const latest = hints.root.lastElementChild;
    if (!isNew || !hadFocus || !(latest instanceof HTMLElement)) return;
    latest.focus({ preventScroll: true }); // Screen readers read the hint, and Tab leads back to the button.
    reveal(latest);
  }

  /** Explains why the attempt is stuck, if it is. @param {PaneState} state */
  function drawAdvice({ model, progress: { deadEnd, solved, moves: made }, isBusy }) {
    const isIdle = made > 0 && !solved && !isBusy && model.seq === model.last;
    const isWaiting = isIdle && model.may('heartbeat') && awaitsHeartbeat(model.view);
    const reason = deadEnd?.text ?? (isWaiting ? t('challenge.heartbeat') : '');
    const create = () => [
      html('div', { class: 'challenge-note', 'data-right': deadEnd && 'false' }, [
        deadEnd ? html('strong', { text: t('challenge.dead_end') }) : null,
        html('p', { text: reason }),
      ]),
    ];
    if (!reason && advice.root.firstElementChild) body.scrollTop = 0;
    if (advice.show(reason, create)) reveal(advice.root);
  }

  /** @param {PaneState} state */
  function drawSuccess({ status, progress }) {
    const solved = progress.solved ? status : null;
    if (!success.show(solved?.link ?? '', () => (solved ? [successPart(challenge, solved, page)] : []))) return;
    if (!page.isReplay) /** @type {HTMLElement} */ (success.root.firstElementChild).focus({ preventScroll: true });
    body.scrollTop = 0;
  }

  /** Offers an earlier solution until the first move. The title's menu always has it. @param {PaneState} state */
  function drawStored({ status, progress }) {
    stored.show(status?.moves || progress.solved ? '' : 'start', () => {
      const best = storedBest();
      return best ? [storedPart(challenge.id, best, page)] : [];
    });
  }

  return {
    update(state) {
      const { model, progress, status } = state;
      const met = progress.goals.length;
      if (isFirstDraw) linkedWords.mark(model);
      isFirstDraw = false;
      linkedWords.update(model);
      attr(pane, 'data-busy', state.isBusy || model.playing || !model.room || status?.seq !== model.last);
      attr(pane, 'data-begun', progress.moves > 0);
      attr(pane, 'data-solved', progress.solved);
      hide(score, progress.solved || (page.isReplay ? hasDecisions : page.isProjector));
      hide(allowed, hasDecisions || progress.solved || page.isReplay || page.isProjector);
      hide(task, progress.solved); // The result needs its space.
      hide(exhausted, !status?.exhausted);
      text(moves, progress.moves);
      text(movesLabel, t('challenge.moves', { count: progress.moves }));
      attr(bar, 'aria-valuenow', met);
      segments.forEach((segment, index) => attr(segment, 'data-done', index < met));
      buttons.update(choicesFor(challenge, state, attempt, page));

      const open = hasDecisions ? drawDecision(state) : null;
      const key = hasDecisions ? 'challenge.count.decided' : 'challenge.count';
      const of = challenge.count;
      text(count, open ? t('challenge.count.decision', { number: open.index + 1, of }) : t(key, { met, of }));
      checklist.update(progress.goals);
      if (met !== (metBefore ?? met) && !progress.deadEnd) reveal(checklist.root.querySelector('[aria-current]'));
      metBefore = met;
      drawAdvice(state);
      drawHints(state);
      drawStored(state);
      drawSuccess(state);
    },
  };
}
