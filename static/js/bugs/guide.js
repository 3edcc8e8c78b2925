/** Guides a bug's run from above the stage. It captions the two stops, and offers the same run without the bug. */

import { NO_BUGS } from '../compare/targets.js';
import { FAILURE_BRANCH } from '../export/links.js';
import { linkedBug } from '../lib/bug_runs.js';
import { createButton, firstClickOnly, hide, html, text } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { propertyName, propertyText } from '../lib/property_names.js';
import { isTeaching } from '../lib/teaching.js';
import { createReplay } from '../rules/finding_replay.js';
import { createPreviousRunButton } from '../rules/previous_run.js';
import { bugDescription, propertyViolatedBy } from '../views/parts/options.js';

/** @import { Model } from '../types.js' */

/** @typedef {Pick<import('../rules/pane.js').PaneContext, 'uiState'|'room'|'changed'|'dispatch'|'runHistory'>} GuideContext */

/**
 * Creates the guide, which is shown while the page's URL or the class's detour names a bug's run.
 * @param {HTMLElement} notes The notices above the stage.
 * @param {GuideContext} context
 * @returns {import('../types.js').ViewPart}
 */
export function createBugGuide(notes, context) {
  /** @type {(NonNullable<ReturnType<typeof linkedBug>> & {replay: ReturnType<typeof createReplay>})|null} */
  let shown = null;
  /** @type {string|null} */
  let room = null;

  const [title, detail] = [html('strong'), html('span')];
  const caption = html('p', { role: 'status' }, [title, ' ', detail]);
  /** @param {string} label @param {'watch'|'compare'} action */
  const replayButton = (label, action) =>
    createButton(
      label,
      firstClickOnly(() => {
        shown?.replay[action]();
        context.changed();
      }),
    );
  const [again, compare] = [replayButton(t('bug.run.again'), 'watch'), replayButton(t('bug.run.compare'), 'compare')];
  const back = createPreviousRunButton();
  const buttons = html('div', { class: 'bug-guide-buttons' }, [again, compare, back]);
  const root = html('div', { class: 'bug-guide', hidden: true }, [caption, buttons]);
  notes.prepend(root);

  /** @param {Model} model */
  function enterRoom(model) {
    shown?.replay.root.remove();
    const linked = linkedBug(model);
    const replay = linked && createReplay(context, { stops: linked.stops, target: NO_BUGS }, () => compare.focus());
    shown = linked && replay && { ...linked, replay };
    if (!replay) return;
    replay.root.removeAttribute('class'); // It would be styled as the footer of a pane.
    buttons.prepend(replay.root);
  }

  /** @param {Model} model @param {NonNullable<typeof shown>} run @returns {[title: string, detail: string]} */
  function captionOf({ seq, protocol, violation }, { name, stops: [cause, harm] }) {
    const what = bugDescription(name, protocol);
    if (seq < cause) return [t('bug.run.start', { name }), t('bug.run.start.detail')];
    if (seq < harm) return [t('bug.run.cause', { name }), what];
    const broken = propertyViolatedBy(protocol, name);
    const property = propertyName(broken);
    // A violation explains itself, but no check reports a stall or a flood.
    const statement = violation ? '' : propertyText({ name: broken, text: '' });
    // The two stops may be one event, so the description stays.
    return [t('bug.run.harm', { name, property }), statement ? t('bug.run.harm.detail', { what, statement }) : what];
  }

  return {
    update(model) {
      if (model.room !== room) enterRoom(model);
      room = model.room;
      hide(root, !shown);
      if (!shown) return;
      notes.hidden = false;
      const [heading, sentence] = captionOf(model, shown);
      // On the user's own branch, the stops no longer apply.
      hide(caption, model.branch !== FAILURE_BRANCH);
      text(title, heading);
      text(detail, sentence);
      hide(back, !context.runHistory.hasPrevious() || isTeaching(model));
      hide(compare, Boolean(model.compare));
      if (model.connection === 'open') shown.replay.update(model);
      hide(again, model.branch === FAILURE_BRANCH && model.seq < shown.stops[1]);
    },
  };
}
