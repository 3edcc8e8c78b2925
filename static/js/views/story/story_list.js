/** The story so far, in the story panel and the Events tab: one line per moment. A line is never cut off. */

import { firstAtLeast } from '../inspect/timeline/time_scale.js';
import { attr, createButton, hide, html, keyed, text } from '../../lib/dom.js';
import { milliseconds } from '../../queries/words/format.js';
import { t } from '../../lib/i18n.js';
import { momentsAt, momentText, toldMoments } from '../../queries/run/moments.js';
import { whyTopic } from '../../queries/run/why_topic.js';
import { withBoldNames } from '../../ui/bold_names.js';
import { storyLimit } from '../../queries/lesson/reveal_limit.js';
import { createForkLine, findForks } from './story_forks.js';

/** @import { Dispatch, Model, StoryMoment } from '../../types.js' */

/** @typedef {{text: string, seq: number, moment?: StoryMoment}} Words The current line. `seq` is what Why? explains. */

/**
 * @typedef {object} Narrator What the story panel adds to the list, because it has no strip beside it.
 * @property {(model: Model) => Words|null} lastWords Tells the current moment, or the step that the user has taken.
 * @property {(model: Model) => string} hintText The text of an empty list.
 * @property {HTMLElement} footer Ends the current line.
 */

/**
 * @typedef {object} Line
 * @property {StoryMoment} [moment] A step between two moments has none.
 * @property {Words|null} [words] They replace the moment's own.
 * @property {boolean} [isAction]
 * @property {import('./story_forks.js').Fork} [fork] Makes the line lead to another branch.
 */

/** The maximum number of moments. A longer story shows those around the cursor. */
export const MAX_LINES = 200;

/** The space that scrolling leaves around the current line, px. */
const MARGIN = 20;

/**
 * Returns whether a moment tells of the user's action: it is the first after that action, and no time has passed.
 * @param {Model} model
 * @param {StoryMoment} moment
 * @param {StoryMoment|undefined} before
 */
function tellsAction({ actions, event }, moment, before) {
  const action = actions.findLast((seq) => seq <= moment.seq) ?? 0;
  return !moment.direction && action > (before?.seq ?? 0) && event(action)?.time === moment.time;
}

/** @param {Line} line */
const keyOf = ({ moment, fork }) => (fork ? JSON.stringify(fork) : (moment?.seq ?? 'step'));

/**
 * Inserts each fork after the last line that its branches share.
 * @param {Line[]} lines
 * @param {import('./story_forks.js').Fork[]} forks
 * @param {number} cursor The event of a line that has no moment.
 */
function withForks(lines, forks, cursor) {
  /** @param {Line} line */
  const seqOf = ({ moment, fork }) => (moment ?? fork)?.seq ?? cursor;
  return [...lines, ...forks.map((fork) => ({ fork }))].sort((a, b) => seqOf(a) - seqOf(b));
}

/**
 * Creates the function that keeps the current line in view, unless the reader has scrolled away from it.
 * @param {HTMLElement} root
 * @returns {(resumes: boolean) => void} `resumes` brings such a reader back.
 */
function createFollower(root) {
  const currentLine = () => /** @type {HTMLElement|null} */ (root.querySelector('[aria-current]'));
  let isFollowing = true;

  function follow(resumes = false) {
    isFollowing ||= resumes;
    const line = currentLine();
    if (!isFollowing || !line) return;
    // A fork right below the current line stays in view too.
    const fork = /** @type {HTMLElement|null} */ (root.querySelector('[aria-current] + .story-fork'));
    const lowest = line.offsetTop + line.offsetHeight + (fork?.offsetHeight ?? 0) + MARGIN - root.clientHeight;
    root.scrollTop = Math.min(line.offsetTop, Math.max(lowest, Math.min(root.scrollTop, line.offsetTop - MARGIN)));
  }

  root.addEventListener('scroll', () => {
    const line = currentLine();
    if (!line || root.clientHeight === 0) return;
    const top = line.offsetTop - root.scrollTop;
    isFollowing = top + line.offsetHeight > 0 && top + MARGIN < root.clientHeight;
  });
  new ResizeObserver(() => follow(root.clientHeight === 0)).observe(root);
  return follow;
}

/**
 * Creates the list of moments. A click on a line moves the cursor there. The list is one tab stop, in which Up and Down
 * move between the moments and Enter asks why.
 * @param {Dispatch} dispatch
 * @param {Narrator} [narrator]
 * @returns {{root: HTMLElement, draw: (model: Model) => void}}
 */
export function createStoryList(dispatch, narrator) {
  const note = html('p', { class: 'story-note' });
  const list = html('ol', { class: 'story-lines' });
  const why = createButton(t('tab.why'), askWhy, { class: 'story-why', tabindex: -1 });
  const labels = { role: 'group', 'aria-label': t('story.moments'), 'aria-description': t('story.keys') };
  const root = html('div', { class: 'story', hidden: true, tabindex: 0, onkeydown: onKey, ...labels }, [note, list]);
  const follow = createFollower(root);
  /** @type {Model} */
  let shown;
  /** @type {Line[]} */
  let lines = [];
  /** The index of the current line; -1 before the first. */
  let current = -1;
  let lastAction = 0;
  /** The values on which the lines depend. @type {unknown[]} */
  let lastInputs = [];
  /** What each element shows, so that a new moment redraws only its neighbors. @type {WeakMap<Element, unknown>} */
  let contents = new WeakMap();

  function askWhy() {
    if (root.dataset.ask) dispatch({ type: 'ask', about: root.dataset.ask });
  }

  /** Moves the cursor to a moment, unless it is from a recap, which has no events. @param {StoryMoment} [moment] */
  function goTo(moment) {
    if (moment && moment.seq >= shown.first) dispatch({ type: 'seekSeq', seq: moment.seq });
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (step) goTo(lines[current + step]?.moment);
    else if (event.key === 'Enter' && !(/** @type {Element} */ (event.target).closest('.story-fork'))) askWhy();
    else return;
    event.preventDefault();
  }

  /** Keeps the focus in the list, because a switch removes the pressed button. @type {Dispatch} */
  function takeFork(action) {
    root.focus({ preventScroll: true });
    dispatch(action);
  }

  /** @param {Line} line */
  function createLine({ moment, fork }) {
    if (fork) return createForkLine(fork, takeFork);
    const element = html('li', {}, [html('span', { class: 'story-text', role: moment && 'button' }), ' ']);
    element.addEventListener('click', ({ target }) => {
      if (!(/** @type {Element} */ (target).closest('button'))) goTo(moment);
    });
    return element;
  }

  /** @param {HTMLElement} element @param {Line} line */
  function drawLine(element, line) {
    const { moment, words, isAction, fork } = line;
    if (fork) return;
    const index = lines.indexOf(line);
    if (contents.get(element) !== (words ?? moment)) {
      contents.set(element, words ?? moment);
      const sentence = words?.text ?? (moment ? momentText(shown, moment.say) : '');
      element.children[0].replaceChildren(...withBoldNames(sentence, shown.nodes));
      element.children[0].normalize();
      attr(element, 'data-ask', whyTopic('event', words?.seq ?? moment?.about ?? 0));
      attr(element, 'data-time', moment && milliseconds(moment.time));
      attr(element, 'data-action', isAction);
      attr(element, 'data-loss', Boolean(moment?.loss));
    }
    attr(element, 'aria-current', index === current && 'true');
    attr(element, 'data-later', index > current);
  }

  const drawLines = keyed(list, keyOf, createLine, drawLine);

  /** Moves "Why?" and the footer to the current line. */
  function drawControls() {
    const element = list.querySelector('[aria-current]');
    const controls = narrator ? [why, narrator.footer] : [why];
    attr(root, 'data-ask', element?.getAttribute('data-ask'));
    if (element === why.parentElement) return;
    if (document.activeElement === why) root.focus({ preventScroll: true });
    if (element) element.append(...controls);
    else for (const each of controls) each.remove();
  }

  /** Returns the moments to list, including those after the cursor that the reader has seen. @param {Model} model */
  function listedMoments(model) {
    const moments = (narrator ? toldMoments : momentsAt)({ ...model, seq: storyLimit(model) });
    // A scripted run has many stage directions, which would push its elections and crashes out of view.
    const latest = moments.findLast(({ seq }) => seq <= model.seq);
    return moments
      .filter((moment) => !moment.direction || moment === latest)
      .filter(({ nodes }) => !model.observer || nodes.includes(model.observer));
  }

  return {
    root,
    draw(model) {
      const story = listedMoments(model);
      const passed = firstAtLeast(story, model.seq + 1, ({ seq }) => seq);
      const words = narrator?.lastWords(model);
      const hint = narrator?.hintText(model) ?? t('events.story.none');
      const start = Math.max(0, Math.min(passed - MAX_LINES / 2, story.length - MAX_LINES));
      const [from, to] = [story[start - 1]?.seq ?? 0, story[start + MAX_LINES]?.seq ?? storyLimit(model)];
      const forks = findForks(model).filter(({ seq }) => from <= seq && seq <= to);
      const inputs = [
        JSON.stringify(forks),
        story[passed - 1],
        story.length,
        story.at(-1),
        model.observer,
        model.explain,
        words?.text,
        words?.seq,
        hint,
      ];
      if (shown?.explain !== model.explain) contents = new WeakMap(); // The phrases may arrive after the run.
      shown = model;
      if (inputs.every((each, i) => each === lastInputs[i])) return;
      lastInputs = inputs;

      lines = story
        .slice(start, start + MAX_LINES)
        .map((moment, i) => ({ moment, isAction: tellsAction(model, moment, story[start + i - 1]) }));
      current = passed - 1 - start;
      if (words?.text && !words.moment) lines.splice((current += 1), 0, { words });
      else if (words?.moment && words.moment === lines[current]?.moment) lines[current].words = words;

      const isPartial = start > 0 || model.first > 1;
      text(note, isPartial ? t('events.story.earlier') : hint);
      hide(note, !isPartial && (narrator ? current >= 0 : lines.length > 0));
      drawLines(withForks(lines, forks, model.seq));
      drawControls();
      // Fast playback can pass an action's line between two frames.
      const action = model.actions.findLast((seq) => seq <= model.seq) ?? 0;
      follow(!model.playing || action !== lastAction);
      lastAction = action;
    },
  };
}
