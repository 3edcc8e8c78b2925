/** The space-time diagram's messages as a table, for users who cannot see the arrows or prefer text. */

import { createButton, html } from '../../../lib/dom.js';
import { milliseconds } from '../../../queries/words/format.js';
import { t } from '../../../lib/i18n.js';

/** @import { Arrow, Model } from '../../../types.js' */

/** Maximum number of rows. Only the latest messages are listed. */
const MAX_ROWS = 300;

/**
 * @param {Model} model
 * @param {Arrow} arrow
 * @param {number} revealedSeq The last revealed event.
 * @returns {string} Text stating whether the message arrived, was lost, or is still in flight.
 */
function outcomeText(model, arrow, revealedSeq) {
  const end = arrow.endSeq !== null && arrow.endSeq <= revealedSeq ? model.event(arrow.endSeq) : null;
  if (!end) return t('diagram.list.flies');
  if (arrow.why === 'unseen') return t('lost.unseen');
  return t(arrow.end === 'dropped' ? 'diagram.list.lost' : 'diagram.list.arrives', { time: milliseconds(end.time) });
}

/**
 * Creates the dialog that lists the space-time diagram's messages as a table.
 * @param {(arrow: Arrow) => void} onSelect Called when the user selects a message.
 * @param {(arrow: Arrow) => string} describe
 * @returns {{show: (model: Model, arrows: Arrow[], revealedSeq: number) => void}}
 */
export function createMessageList(onSelect, describe) {
  const title = html('h2', { id: 'message-list-title' });
  const more = html('p', {});
  const body = html('tbody', {});
  const close = createButton(t('keys.close'), () => dialog.close(), { class: 'button' });
  const dialog = html('dialog', { class: 'help message-list overlay', 'aria-labelledby': 'message-list-title' }, [
    title,
    more,
    html('table', {}, [
      html('thead', {}, [
        html(
          'tr',
          {},
          /** @type {const} */ (['sent', 'message', 'fate']).map((name) =>
            html('th', { scope: 'col', text: t(`diagram.list.${name}`) }),
          ),
        ),
      ]),
      body,
    ]),
    html('div', { class: 'help-foot wrap-row' }, [html('span', { class: 'header-space' }), close]),
  ]);
  document.body.append(dialog);

  return {
    show(model, arrows, revealedSeq) {
      const listed = arrows.slice(-MAX_ROWS);
      title.textContent = t('diagram.list.title', { count: arrows.length });
      more.textContent =
        listed.length < arrows.length ? t('diagram.list.latest', { count: listed.length }) : t('diagram.list.hint');
      more.hidden = listed.length === 0;
      body.replaceChildren(
        ...listed.map((arrow) =>
          html('tr', {}, [
            html('td', { text: milliseconds(arrow.message.sent) }),
            html('td', {}, [
              createButton(
                describe(arrow),
                () => {
                  dialog.close();
                  onSelect(arrow);
                },
                { class: 'quiet multiline' },
              ),
            ]),
            html('td', { text: outcomeText(model, arrow, revealedSeq) }),
          ]),
        ),
      );
      dialog.showModal();
      dialog.scrollTop = 0;
    },
  };
}
