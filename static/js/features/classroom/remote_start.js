/** What the remote shows before the start: the lesson's length, how to join, and whether students can. */

import { hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { isLocalOnly } from '../../lib/urls.js';
import { formatJoinCode } from './bar.js';
import { joinNotice } from './join_card.js';

/** @param {import('../../types.js').LessonInfo} lesson @returns {string} */
const lengthOf = ({ steps, minutes }) =>
  [
    t('remote.steps', { count: steps.length }),
    t('remote.questions', { count: steps.filter(({ ask, predict }) => ask ?? predict).length }),
    ...(minutes ? [t('remote.minutes', { count: minutes })] : []),
  ].join(' · ');

/** @param {string} label */
const createCheck = (label) => html('p', { class: 'row' }, [html('span', { class: 'mark-correct' }), label]);

/**
 * Creates the remote's start screen.
 * @returns {{root: HTMLElement, update: (model: import('../../types.js').Model) => void}}
 */
export function createRemoteStart() {
  const length = html('p', { class: 'remote-script' });
  const prompt = html('span', { text: t('remote.address') });
  const address = html('strong');
  const code = html('p', { class: 'remote-code' });
  const reachable = createCheck(t('remote.reachable'));
  const root = html('div', { class: 'remote-start stack' }, [
    length,
    html('div', { class: 'remote-notes' }, [html('p', {}, [prompt, ' ', address]), code]),
    reachable,
    createCheck(t('remote.joining')),
  ]);
  return {
    root,
    update({ session: { lesson }, classroom }) {
      text(length, lesson ? lengthOf(lesson) : '');
      text(address, joinNotice());
      text(code, formatJoinCode(classroom.code ?? ''));
      for (const each of [prompt, reachable]) hide(each, isLocalOnly());
    },
  };
}
