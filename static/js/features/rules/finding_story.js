/** A failure's story: a numbered list whose lines move the timeline. */

import { attr, createButton, firstClickOnly, hide, html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** @import { Model } from '../../types.js' */
/** @import { Failure, Say } from './finding_search.js' */

/** Returns a sentence of a verdict in the page's language. @param {Model} model @param {Say} say */
export const sayText = (model, say) => model.explain(/** @type {any} */ ({ say, kind: '' }))?.text ?? '';

/**
 * Returns the lines of a story. A link without one has a line for each stop of its replay.
 * @param {Model} model
 * @param {Failure} failure
 * @param {boolean} isShown Whether the page shows the failure's run.
 * @returns {Array<{event: number, text: string}>}
 */
function linesOf(model, { story, difference, event, harm }, isShown) {
  if (story?.length) return story.map((line) => ({ event: line.event, text: sayText(model, line.say) }));
  const used = isShown && difference !== null && model.event(difference);
  const decision = used && model.explain(used)?.text;
  const result = { event, text: sayText(model, harm) };
  return decision ? [{ event: difference, text: t('finding.difference', { decision }) }, result] : [result];
}

/**
 * Creates the list. During a replay, it marks the latest line that has happened and keeps it in view.
 * @param {(event: number) => void} seek
 */
export function createStory(seek) {
  const list = html('ol', { class: 'finding-story' });
  const announcement = html('p', { class: 'visually-hidden', role: 'status' });
  const root = html('div', {}, [list, announcement]);
  let drawn = '';
  /** @type {HTMLElement[]} */
  let buttons = [];
  /** @type {HTMLElement|undefined} */
  let current;

  /** @param {{event: number, text: string}} line */
  const createLine = ({ event, text }) =>
    createButton(
      text,
      firstClickOnly(() => seek(event)),
      { class: 'plain multiline' },
    );

  return {
    root,
    focus: () => current?.focus(),
    /** @param {Model} model @param {Failure|undefined} failure @param {boolean} isShown */
    update(model, failure, isShown) {
      hide(root, !failure);
      const lines = failure ? linesOf(model, failure, isShown) : [];
      if (drawn !== JSON.stringify(lines)) {
        drawn = JSON.stringify(lines);
        buttons = lines.map(createLine);
        list.replaceChildren(...buttons.map((button) => html('li', {}, [button])));
      }
      const reached = buttons.findLast((_, index) => isShown && lines[index].event <= model.seq);
      if (reached === current) return;
      current = reached;
      for (const button of buttons) attr(button, 'aria-current', button === current && 'step');
      announcement.textContent = current?.textContent ?? '';
      if (current) for (const part of [list, current]) part.scrollIntoView({ block: 'nearest' });
    },
  };
}
