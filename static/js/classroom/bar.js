/**
 * The class bar below the header. It shows the teacher the join code and the number of students. It shows a student
 * whether the page is following the teacher, and how to resume following.
 *
 * @module classroom/bar
 */

import { attr, hide, html, text } from '../lib/dom.js';
import { urlOf } from '../lib/urls.js';
import { t } from '../lib/i18n.js';

/** @typedef {import('../types.js').Model} Model */

/** @param {string} code @returns {string} The join code split into two groups, for reading aloud. */
export const formatJoinCode = (code) => `${code.slice(0, 3)} ${code.slice(3)}`;

/**
 * Returns the user's status in a class, such as teaching or following the teacher, for the classroom bar to display.
 * @param {Pick<Model, 'classroom'|'role'|'connection'>} model
 * @returns {'teacher'|'own'|'ended'|'gone'|'away'|'alone'|'acts'|'with'}
 */
export function classStatus({ classroom, role, connection }) {
  if (classroom.from !== null && role === 'presenter' && !classroom.taught) return 'own';
  if (connection === 'gone') return classroom.over ? 'ended' : 'gone';
  if (role === 'presenter') return 'teacher';
  if (classroom.away) return 'away';
  if (classroom.teacherPosition && !classroom.following) return 'alone';
  return classroom.acts.length > 0 ? 'acts' : 'with';
}

/**
 * Creates the classroom bar, which shows the join code to the teacher and the follow status to a student.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createClassBar(root, dispatch) {
  const statusText = html('p', { class: 'class-words', role: 'status' });
  const code = html('button', {
    class: 'class-code',
    type: 'button',
    title: t('class.code.hint'),
    onclick: () => dispatch({ type: 'teach' }),
  });
  const people = html('span', { class: 'class-people' });
  const ask = html('button', {
    type: 'button',
    text: t('class.ask'),
    title: t('class.ask.hint'),
    'aria-haspopup': 'dialog',
    onclick: () => dispatch({ type: 'composeQuestion' }),
  });
  const back = html('button', {
    class: 'primary',
    type: 'button',
    text: t('class.back'),
    title: t('class.back.hint'),
    onclick: () => dispatch({ type: 'followClass' }),
  });
  const own = html('button', {
    class: 'class-own',
    type: 'button',
    text: t('class.try'),
    title: t('class.try.hint'),
    onclick: () => dispatch({ type: 'tryHere' }),
  });
  const home = html('a', { class: 'button primary', text: t('class.return') });
  root.append(statusText, code, people, html('span', { class: 'header-space' }), ask, own, home, back);

  return {
    update(model) {
      const { classroom } = model;
      const status = classStatus(model);
      attr(root, 'data-standing', status);
      const acts = classroom.acts.map((each) => t(/** @type {any} */ (`class.act.${each}`))).join(t('comma.list'));
      const closed = status === 'ended' || status === 'gone';
      text(statusText, closed ? t(`veil.${status}`) : t(`class.${status}`, { acts }));
      text(code, classroom.code ? formatJoinCode(classroom.code) : '');
      text(people, t('class.people', { count: classroom.people ?? 0 }));
      const isTeacher = status === 'teacher';
      hide(code, !isTeacher || !classroom.code);
      hide(people, !isTeacher);
      hide(ask, !isTeacher);
      hide(back, status !== 'alone');
      hide(own, closed || model.role === 'presenter' || model.last === 0);
      hide(home, status !== 'own');
      if (classroom.from) attr(home, 'href', urlOf(`/room/${encodeURIComponent(classroom.from)}`));
    },
  };
}
