/** Shows students how to join: the address, the code and a QR code. The projector and its setup dialog show it. */

import { attr, hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { isLocalOnly, sharedBaseUrl, urlOf } from '../../lib/urls.js';
import { formatJoinCode } from './bar.js';

/** Returns the address of the join page as students would type it. */
export const joinAddress = () => `${sharedBaseUrl().replace(/^https?:\/\//, '')}/join`;

/** Returns the join address, or a warning in its place while students cannot reach it. */
export const joinNotice = () => (isLocalOnly() ? t('lan.closed') : joinAddress());

/**
 * Creates the join instructions.
 * @returns {{root: HTMLElement, update: (model: import('./panel.js').ClassModel) => void}}
 */
export function createJoinCard() {
  const where = html('p', { class: 'teach-where' });
  const warning = html('p', { class: 'teach-warning', text: t('class.projector.closed') });
  const code = html('p', { class: 'teach-code' });
  const people = html('p', { class: 'teach-people', role: 'status' });
  const qr = html('img', { class: 'teach-qr', alt: t('teach.qr') });
  const root = html('div', { class: 'class-join' }, [html('div', {}, [where, warning, code, people]), qr]);
  /** The room and address that the QR code was loaded for. */
  let shown = '';

  return {
    root,
    update({ classroom, room }) {
      text(code, classroom.code ? formatJoinCode(classroom.code) : '');
      text(people, t('class.people', { count: classroom.people ?? 0 }));
      // A loopback address would send a phone to itself.
      for (const each of [where, qr]) hide(each, isLocalOnly());
      hide(warning, !isLocalOnly());
      const address = joinAddress();
      if (isLocalOnly() || shown === `${room} ${address}`) return;
      shown = `${room} ${address}`;
      const [before, after] = t('teach.where', { address }).split(address);
      where.replaceChildren(before, html('strong', { text: address }), after);
      // The server replaces a loopback origin with its LAN address. `at` reloads the image when that changes.
      const query = new URLSearchParams({ origin: location.origin, at: address });
      attr(qr, 'src', urlOf(`/room/${encodeURIComponent(String(room))}/qr.svg?${query}`));
    },
  };
}
