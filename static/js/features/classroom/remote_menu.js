/** The remote's menu, with the join code, the students' permissions and the less frequent actions. */

import { attr, createButton, hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { hasOnlySlides } from '../../queries/lesson/lesson_ending.js';
import { offersSummary } from './skipped_pages.js';
import { closeButton } from '../../ui/icons.js';
import { formatJoinCode } from './bar.js';
import { STUDENT_COMMANDS, createPermissions } from './permissions.js';

/**
 * Creates the menu as a dialog.
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {{root: HTMLDialogElement, update: (model: import('../../types.js').Model) => void}}
 */
export function createRemoteMenu(dispatch) {
  /** @param {import('../../lib/i18n.js').TranslationKey} label @param {import('../../types.js').Action} action */
  const createItem = (label, action) =>
    createButton(t(label), () => {
      root.close();
      dispatch(action);
    });
  const title = html('h2', { id: 'remote-menu-title', class: 'header-space' });
  const permissions = createPermissions(dispatch);
  const replay = createItem('remote.step.replay', { type: 'replay' });
  const pictureOnly = createItem('class.projector.picture', { type: 'pictureOnly' });
  const slide = createItem('slide.title', { type: 'showSlide' });
  const summary = createItem('lesson.end', { type: 'toEnd' });
  const act = createItem('remote.act', { type: 'allowClass', acts: [...STUDENT_COMMANDS] });
  /** @type {HTMLDialogElement} */
  const root = html('dialog', { class: 'remote-menu overlay', 'aria-labelledby': title.id }, [
    html('div', { class: 'row' }, [title, closeButton(() => root.close())]),
    createItem('remote.join', { type: 'showJoin', on: true }),
    replay,
    pictureOnly,
    slide,
    summary,
    createItem('class.goto', { type: 'chooseLesson' }),
    createItem('class.ask', { type: 'composeQuestion' }),
    createItem('remote.challenge.set', { type: 'chooseChallenge' }),
    act,
    permissions.root,
    createItem('report.open', { type: 'showReport' }),
    createItem('report.end', { type: 'endClass' }),
  ]);
  return {
    root,
    update(model) {
      const { code, acts } = model.classroom;
      text(title, code ? t('remote.code', { code: formatJoinCode(code) }) : t('remote.title'));
      hide(replay, !model.lesson);
      hide(pictureOnly, !model.lesson);
      attr(pictureOnly, 'aria-pressed', String(model.pictureOnly));
      hide(slide, hasOnlySlides(model.lesson, model.event));
      hide(summary, !offersSummary(model));
      hide(act, acts.length > 0);
      permissions.update(model);
    },
  };
}
