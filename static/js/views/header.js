/**
 * The page header: the lesson or sandbox title, the connection status, and buttons for sharing, export, projector mode,
 * theme and help.
 *
 * @module views/header
 */

import { attr, hide, html, style, text } from '../lib/dom.js';
import { languageLinks } from '../lib/languages.js';
import { sandboxTitle } from '../lib/protocol.js';
import { readStored, writeStored } from '../lib/storage.js';
import { urlOf } from '../lib/urls.js';
import { t } from '../lib/i18n.js';
import { icon } from './parts/icons.js';

/** @typedef {import('../types.js').Model} Model */

/** Browser storage key for projector mode. */
const PROJECTOR_STORAGE_KEY = 'raftviz:projector';

/**
 * Creates the page header with the title, connection status and page-wide buttons.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createHeader(root, dispatch) {
  const title = html('h1', { class: 'header-title', text: root.dataset.title ?? '' });
  const number = html('p', { class: 'header-number' });
  const connection = html('span', { class: 'pill connection', 'data-state': 'connecting' }, [
    html('span', { class: 'dot' }),
    html('span', { class: 'connection-word', text: t('connection.connecting') }),
  ]);
  const share = html(
    'button',
    {
      type: 'button',
      class: 'wordy',
      hidden: true,
      id: 'share-button',
      'aria-haspopup': 'dialog',
      title: t('header.share.hint'),
      onclick: () => dispatch({ type: 'share' }),
    },
    [icon('share'), html('span', { text: t('header.share') })],
  );
  const teach = html(
    'button',
    {
      type: 'button',
      class: 'wordy wide-only',
      hidden: true,
      'aria-haspopup': 'dialog',
      title: t('teach.button.hint'),
      onclick: () => dispatch({ type: 'teach' }),
    },
    [icon('teach'), html('span', { text: t('teach.button') })],
  );
  const exportButton = html(
    'button',
    {
      type: 'button',
      class: 'wordy',
      hidden: true,
      'aria-haspopup': 'dialog',
      title: t('header.takeaway.hint'),
      onclick: () => dispatch({ type: 'openExport' }),
    },
    [icon('download'), html('span', { text: t('header.takeaway') })],
  );
  const projector = html(
    'button',
    {
      type: 'button',
      class: 'wide-only wordy',
      'aria-pressed': 'false',
      title: t('header.projector.hint'),
      onclick: () => setProjectorMode(!document.documentElement.hasAttribute('data-projector')),
    },
    [icon('projector'), html('span', { text: t('header.projector') })],
  );
  const theme = html(
    'button',
    {
      type: 'button',
      class: 'icon',
      'aria-label': t('header.theme'),
      title: t('header.theme.hint'),
      onclick: () => dispatch({ type: 'theme' }),
    },
    [icon('theme')],
  );
  const help = html('button', {
    type: 'button',
    class: 'icon',
    'aria-label': t('header.keyboard'),
    title: t('header.keyboard.hint'),
    text: '?',
    onclick: () => dispatch({ type: 'help' }),
  });
  /** An exported page has no links to other pages. */
  const recorded = 'recorded' in document.body.dataset;
  root.append(
    recorded
      ? html('span', { class: 'brand', text: 'raftviz' })
      : html('a', { class: 'brand', href: urlOf('/'), text: 'raftviz', title: t('header.home') }),
    title,
    number,
    html('span', { class: 'header-space' }),
    html('div', { class: 'header-actions' }, [
      connection,
      teach,
      share,
      exportButton,
      projector,
      ...(recorded ? [] : [languageLinks('header-languages')]),
      theme,
      help,
    ]),
  );

  // Status banners start after the title (css/status.css).
  new ResizeObserver(() => {
    style(document.documentElement, '--title-end', `${title.offsetLeft + title.offsetWidth}px`);
  }).observe(title);

  /** @param {boolean} on */
  function setProjectorMode(on) {
    document.documentElement.toggleAttribute('data-projector', on);
    attr(projector, 'aria-pressed', on ? 'true' : 'false');
    writeStored(PROJECTOR_STORAGE_KEY, on ? 'on' : 'off');
  }
  if (readStored(PROJECTOR_STORAGE_KEY) === 'on') setProjectorMode(true);

  /** @type {Model|null} */
  let lastModel = null;
  return {
    update(model) {
      if (lastModel?.connection !== model.connection || lastModel.role !== model.role) {
        attr(connection, 'data-state', model.connection);
        const watching = model.connection === 'open' && model.role === 'viewer';
        text(
          connection.children[1],
          t(recorded ? 'connection.recorded' : watching ? 'connection.watching' : `connection.${model.connection}`),
        );
      }
      if (lastModel?.room !== model.room) {
        share.hidden = !model.room || recorded;
        exportButton.hidden = !model.room;
      }
      hide(teach, !model.room || recorded || model.role === 'viewer' || model.classroom.taught);
      if (lastModel?.session !== model.session) {
        const { lesson } = model.session;
        text(
          title,
          model.session.kind === 'sandbox' && model.session.nodes.length > 0
            ? sandboxTitle(model.session.nodes.length, model.protocol)
            : model.session.title,
        );
        text(number, lesson && !recorded ? t('header.lesson', { number: lesson.number, of: lesson.of }) : '');
      }
      if (!model.session.lesson && (lastModel?.nodes !== model.nodes || lastModel.session !== model.session)) {
        text(
          number,
          model.nodes.length > 0 ? t('header.sandbox', { count: model.nodes.length, seed: model.session.seed }) : '',
        );
      }
      lastModel = model;
    },
  };
}
