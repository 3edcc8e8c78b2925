/** The Share popover: one link and one file for what is on screen. The other ways to share are under More. */

import { createButton, hide, html } from '../../lib/dom.js';
import { messageOf } from '../../lib/error_text.js';
import { hasEngine, isLocalOnly, isSite, sharedBaseUrl } from '../../lib/urls.js';
import { t } from '../../lib/i18n.js';
import { editionToLink } from '../../queries/lesson/lesson_editions.js';
import { createCopyRow } from './copy_row.js';
import { createPageRow, createSessionRow } from './file_row.js';
import { MAX_LINK_LENGTH, liveLink, positionLink, runLink, withVerdict, targetInSavedRun } from './links.js';
import { pack } from './packing.js';

/** @import { Model } from '../../types.js' */
/** @import { LinkTarget } from './links.js' */

/**
 * @typedef {object} DraftSharing The actions for a room whose lesson is a draft or a published one.
 * @property {string} source The lesson's YAML.
 * @property {() => void} publish Opens the Publish dialog.
 * @property {() => Promise<string>} editorLink
 * @property {(parameters: Record<string, string|number|null>) => Promise<string>} link Returns the lesson's permanent
 *   link, with the given query parameters.
 */

/** Returns what the links point to. @param {Model} model @returns {LinkTarget} */
function targetOf({ room, branch, seq, compare, lesson, step }) {
  // A lesson's own link opens a new room, which lacks the branch of such a comparison.
  const isAtStep = lesson && !compare?.startsWith('branch:');
  return {
    origin: sharedBaseUrl(),
    room,
    branch,
    event: seq,
    compare,
    lesson: isAtStep ? { id: lesson.id, step: Math.max(0, step), edition: editionToLink(lesson) } : null,
  };
}

/** Creates the row with the link to watch the room. @param {LinkTarget} target */
function createLiveRow(target) {
  const row = createCopyRow('live', t('share.live'), t('share.live.hint'));
  const url = liveLink(target);
  hide(row.root, url === null);
  row.fill(url);
  return row;
}

/**
 * Creates the row with the link to a lesson's step, or else to an event in this room.
 * @param {Model} model
 * @param {LinkTarget} target
 * @param {DraftSharing|null} draft
 */
function createPositionRow({ session }, target, draft) {
  const { lesson, event, compare = null } = target;
  const row = createCopyRow('moment', t(lesson ? 'share.step' : 'share.moment'), t('share.run.making'));
  const plain = positionLink(session.draft ? { ...target, lesson: null } : target);

  /** @param {string|null} published */
  function fill(published) {
    const url = published ?? plain;
    const opensLesson = lesson && (published !== null || !session.draft);
    hide(row.root, url === null);
    row.fill(url);
    row.describe(opensLesson ? t('share.moment.lesson', { step: lesson.step + 1 }) : t('share.moment.room', { event }));
  }

  row.fill(null);
  // If publishing fails, the link to the room still works.
  if (draft && lesson) draft.link({ step: lesson.step + 1, event, compare }).then(fill, () => fill(null));
  else fill(null);
  return row;
}

/**
 * Creates the row with the link that contains the whole run.
 * @param {Model} model
 * @param {DraftSharing|null} draft
 * @param {() => Promise<any>} saveRun
 * @param {() => void} onFilled Called once the link is there, or the reason why it is not.
 */
function createRunRow(model, draft, saveRun, onFilled) {
  const { session } = model;
  const row = createCopyRow('run', t('share.run'), t('share.run.making'));

  async function fill() {
    const saved = await saveRun();
    const packed = await pack(saved);
    const compare = targetInSavedRun(model.compare, saved);
    const plain = withVerdict(runLink(sharedBaseUrl(), packed, compare), model);
    if (plain.length > MAX_LINK_LENGTH) throw new Error(t('share.run.long'));
    const withText = draft && session.lesson ? await draft.link({ compare }).catch(() => null) : null;
    row.fill(withText ? `${withText}&s=${packed}` : plain);
    row.describe(t(session.draft && session.lesson && !withText ? 'share.run.bare' : 'share.run.hint'));
  }

  row.fill(null);
  void fill()
    .catch((error) => row.describe(messageOf(error)))
    .then(onFilled);
  return row;
}

/**
 * Creates the Share popover.
 * @param {{
 *   model: () => Model,
 *   ask: (name: 'save', request: Record<string, any>) => Promise<any>,
 *   draft: DraftSharing|null,
 *   openExport: () => void,
 * }} source
 * @returns {{show: (anchor: Element|null) => void}}
 */
export function createShare({ model, ask, draft, openExport }) {
  const root = html('div', {
    class: 'share',
    id: 'share',
    popover: 'auto',
    role: 'dialog',
    tabindex: -1,
    'aria-labelledby': 'share-title',
  });
  const heading = html('h2', { class: 'visually-hidden', id: 'share-title', text: t('header.share') });
  document.body.append(root);

  /** Creates a button that leaves the popover. @param {string} label @param {() => void} action */
  const leavingButton = (label, action) =>
    createButton(label, () => {
      root.hidePopover();
      action();
    });

  const actions = html('div', { class: 'share-row wrap-row' }, [leavingButton(t('share.more'), openExport)]);
  if (draft) {
    const edit = html('a', { class: 'button', target: '_blank', rel: 'noopener', text: t('publish.edit') });
    void draft.editorLink().then((url) => (edit.href = url));
    actions.append(leavingButton(t('publish.menu'), draft.publish), edit);
  }

  /**
   * Builds new rows at each opening, so that a slow link from an earlier one cannot reach them.
   * @param {Model} now
   * @returns {HTMLButtonElement} The button that the user most likely wants.
   */
  function fill(now) {
    const target = targetOf(now);
    const saveRun = async () => (await ask('save', { moment: { branch: now.branch, seq: now.seq } })).session;
    const position = createPositionRow(now, target, draft);
    const run = createRunRow(now, draft, saveRun, () => document.activeElement === root && first.focus());
    const session = createSessionRow(now.session.title, saveRun);
    const link = target.lesson ? position : run;
    // A website without the engine cannot make a page.
    const file = isSite() && !hasEngine() ? session : createPageRow(now, draft?.source, saveRun);
    const others = [run, createLiveRow(target), position, session].filter((row) => row !== link && row !== file);
    const notice = html('p', { class: 'share-local', role: 'note', text: t('share.local') });
    const first = (isLocalOnly() ? file : link).button;
    first.classList.add('primary');
    root.replaceChildren(
      heading,
      ...(isLocalOnly() ? [file.root, notice, link.root] : [link.root, file.root]),
      html('details', { class: 'fold' }, [
        html('summary', { text: t('fold.more') }),
        ...others.map((row) => row.root),
        actions,
      ]),
    );
    return first;
  }

  return {
    show(anchor) {
      if (root.matches(':popover-open')) {
        root.hidePopover();
        return;
      }
      const first = fill(model());
      root.showPopover();
      (first.disabled ? root : first).focus();
      root.addEventListener(
        'toggle',
        () => {
          if (anchor instanceof HTMLElement && document.activeElement === document.body) anchor.focus();
        },
        { once: true },
      );
    },
  };
}
