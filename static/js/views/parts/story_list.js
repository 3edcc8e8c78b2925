/** The story so far, in the Events tab: one line per moment. Unlike an event's row, a line is never cut off. */

import { firstAtLeast } from '../../geometry/time_scale.js';
import { attr, createButton, hide, html, keyed, text } from '../../lib/dom.js';
import { milliseconds } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { momentsAt, momentText } from '../../lib/moments.js';
import { whyTopic } from '../../lib/why_topic.js';
import { revealLimit } from './reveal_limit.js';

/** @import { Dispatch, Model, StoryMoment } from '../../types.js' */

/** The maximum number of lines. A longer story shows those around the cursor. */
export const MAX_LINES = 200;

/**
 * Creates the list of moments. A click on a line moves the cursor there.
 * @param {Dispatch} dispatch
 * @returns {{root: HTMLElement, draw: (model: Model) => void}}
 */
export function createStoryList(dispatch) {
  const note = html('p', { class: 'empty' });
  const list = html('ol', { class: 'story-lines' });
  const root = html('div', { class: 'event-scroller story', hidden: true }, [note, list]);
  /** @type {Model} */
  let shown;
  /** @type {StoryMoment|undefined} */
  let current;
  /** The values on which the lines depend. @type {unknown[]} */
  let lastInputs = [];

  const drawLines = keyed(
    list,
    (/** @type {StoryMoment} */ { seq }) => seq,
    ({ seq }) =>
      html('li', { class: 'why-link' }, [
        createButton(
          [html('span', { class: 'event-time' }), html('span', { class: 'why-text' })],
          () => dispatch({ type: 'seekSeq', seq }),
          { class: 'event-button multiline' },
        ),
      ]),
    (line, moment) => {
      const [time, words] = line.children[0].children;
      text(time, milliseconds(moment.time));
      text(words, momentText(shown, moment.say));
      attr(line, 'data-ask', whyTopic('event', moment.about));
      attr(line, 'aria-current', moment === current && 'true');
    },
  );

  return {
    root,
    draw(model) {
      const { observer } = model;
      // The lines after the cursor stay, so that a click on an earlier one does not remove them.
      const story = momentsAt({ ...model, seq: revealLimit(model) }).filter(
        ({ seq, nodes }) => seq >= model.first && (!observer || nodes.includes(observer)),
      );
      const passed = firstAtLeast(story, model.seq + 1, ({ seq }) => seq);
      const previous = current;
      current = story[passed - 1];
      const inputs = [current, story.length, story.at(-1), observer];
      if (inputs.every((each, i) => each === lastInputs[i])) return;
      lastInputs = inputs;
      shown = model;
      const start = Math.max(0, Math.min(passed - MAX_LINES / 2, story.length - MAX_LINES));
      const isPartial = start > 0 || model.first > 1;
      text(note, t(isPartial ? 'events.story.earlier' : 'events.story.none'));
      hide(note, !isPartial && story.length > 0);
      drawLines(story.slice(start, start + MAX_LINES));
      const line = list.children[passed - 1 - start];
      if (!(line instanceof HTMLElement) || current === previous) return;
      const lowest = line.offsetTop + line.offsetHeight - root.clientHeight;
      root.scrollTop = Math.min(line.offsetTop, Math.max(root.scrollTop, lowest));
    },
  };
}
