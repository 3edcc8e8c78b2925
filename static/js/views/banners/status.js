/**
 * Error and connection status: a banner for errors and notices, a banner for a lost connection, a bar for a lasting
 * warning, and an overlay that covers the page when the room is unavailable.
 */

import { isTypedLesson } from '../../lib/typed_lesson.js';
import { attr, createButton, hide, html, text } from '../../lib/dom.js';
import { showsFlightLimit } from '../../lib/error_text.js';
import { createWhenIdle } from '../../lib/idle.js';
import { hasEngine, urlOf } from '../../lib/urls.js';
import { isLiveFile, runsInBrowser } from '../../lib/lecture_frame.js';
import { openUrl, pageLocation } from '../../lib/page_url.js';
import { t } from '../../lib/i18n.js';
import { fitIntoHeader } from './header_gap.js';
import { canRetry, overlayFor, terminalState } from './overlay_content.js';
import { closeButton } from '../../ui/icons.js';
import { createSignInLink, needsKey } from '../../ui/sign_in_link.js';
import { createNeededWrite } from '../../commands/needed_write.js';

/** @import { Model } from '../../types.js' */

/** How long an error or notice stays visible, ms. One that offers an action stays until the user acts. */
const BANNER_DURATION = 8000;

/**
 * @param {Model} model
 * @returns {string} The label of the button that continues the run in a new room. A viewer gets a copy.
 */
const continueLabel = ({ savedRunKind }) => t(savedRunKind === 'copy' ? 'veil.copy' : 'veil.carry');

/** Returns whether the command form is open, in which case it displays errors itself. */
const isFormOpen = () => document.querySelector('.acts:not([hidden])') !== null;

/**
 * Retries the same room if that may work. Otherwise discards the saved run, and loads a page that starts afresh.
 * @param {Model|null} model
 * @param {import('../../types.js').Dispatch} dispatch
 */
function startAgain(model, dispatch) {
  if (canRetry(model?.connection)) {
    dispatch({ type: 'retry' });
    return;
  }
  dispatch({ type: 'discardRun' });
  const { kind, lesson } = document.body.dataset;
  if (kind === 'published') {
    location.reload(); // Assigning a URL with the same fragment would do nothing.
    return;
  }
  // On a static site, an invalid query can cause the error, so drop it. A server would not have served the page.
  const ownUrl = runsInBrowser() && model?.connection === 'error' ? pageLocation().pathname : pageLocation().href;
  const fallbackUrl = kind === 'draft' ? urlOf('/edit') : kind === 'room' || kind === 'run' ? urlOf('/') : ownUrl;
  const step = model && model.step > 0 ? `?step=${model.step + 1}` : '';
  openUrl(kind === 'lesson' && lesson ? urlOf(`/lesson/${encodeURIComponent(lesson)}${step}`) : fallbackUrl);
}

/**
 * Creates the banners and overlay that report errors, notices and connection problems.
 * @param {HTMLElement} root
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createStatus(root, dispatch) {
  const title = html('h2', { id: 'veil-title' });
  const bodyText = html('p', { id: 'veil-words' });
  const reasonText = html('p', { class: 'hint' });
  const continueButton = createButton('', () => dispatch({ type: 'resumeRun' }), { class: 'primary' });
  const save = createButton(t('veil.save'), () => dispatch({ type: 'saveRun' }));
  const startAgainButton = createButton('', () => startAgain(lastModel, dispatch));
  const editLink = html('a', { class: 'button primary', href: urlOf('/edit') + location.hash, hidden: true });
  text(editLink, t('published.typed.edit'));
  const inspectButton = createButton(t('veil.look'), () => dismissOverlay());
  const overlay = html(
    'div',
    {
      class: 'veil',
      hidden: true,
      role: 'alertdialog',
      'aria-modal': 'false',
      'aria-labelledby': 'veil-title',
      'aria-describedby': 'veil-words',
    },
    [
      title,
      bodyText,
      reasonText,
      html('div', { class: 'veil-actions wrap-row' }, [
        continueButton,
        save,
        startAgainButton,
        editLink,
        html('a', { class: 'button', href: urlOf('/'), text: t('header.home') }),
        inspectButton,
      ]),
    ],
  );
  const connectionText = html('p');
  const restart = createButton(
    '',
    () => (lastModel?.savedRunKind ? dispatch({ type: 'resumeRun' }) : startAgain(lastModel, dispatch)),
    {
      hidden: true,
    },
  );
  const dismissButton = closeButton(() => hide(connectionBanner, true), t('banner.dismiss'));
  const connectionBanner = html(
    'div',
    { class: 'banner overlay row', 'data-tone': 'warn', hidden: true, role: 'status' },
    [connectionText, restart, dismissButton],
  );
  const message = html('p');
  const neededWrite = createNeededWrite((commands) => dispatch({ type: 'gesture', commands }));
  const signIn = createSignInLink();
  const banner = html('div', { class: 'banner overlay row', hidden: true, role: 'alert' }, [
    message,
    neededWrite.root,
    signIn,
    closeButton(() => dispatch({ type: 'dismissError' }), t('banner.dismiss')),
  ]);
  const warningText = html('p');
  const warningBar = html('div', { class: 'warning-bar row', hidden: true, role: 'alert' }, [
    warningText,
    closeButton(() => dispatch({ type: 'dismissWarning' }), t('banner.dismiss')),
  ]);
  root.append(connectionBanner, banner, overlay);
  document.querySelector('.desk')?.before(warningBar);
  const restoreTiming = createWhenIdle(async () => {
    const bar = (await import('./restore_timing.js')).createRestoreTiming(dispatch);
    warningBar.after(bar.root);
    return bar;
  }, showsFlightLimit);
  overlay.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' || inspectButton.hidden) return;
    event.stopPropagation();
    dismissOverlay();
  });

  /** Hides the overlay so that the user can inspect the page. A banner remains. */
  function dismissOverlay() {
    hide(overlay, true);
    if (lastModel) drawConnectionBanner(lastModel);
  }

  /** @param {Model} model */
  function drawOverlay(model) {
    const content = overlayFor(model, {
      kind: document.body.dataset.kind,
      isSite: runsInBrowser(),
      hasEngine: hasEngine() || isLiveFile(),
      isTypedLesson: isTypedLesson(location.hash),
    });
    const wasHidden = overlay.hidden;
    overlay.hidden = !content;
    if (!content) return;

    const canContinue = content.buttons.includes('continue');
    const hasRun = model.last > 0;
    overlay.toggleAttribute('data-beside', canContinue && hasRun);
    text(title, content.title);
    text(bodyText, content.text);
    text(reasonText, content.reason ?? '');
    reasonText.hidden = !content.reason;

    text(continueButton, continueLabel(model));
    continueButton.hidden = save.hidden = !canContinue;
    text(startAgainButton, t(canRetry(model.connection) ? 'veil.retry' : 'veil.again'));
    startAgainButton.hidden = !content.buttons.includes('again');
    startAgainButton.classList.toggle('primary', !canContinue);
    editLink.hidden = !content.buttons.includes('edit');
    inspectButton.hidden = !hasRun;
    if (wasHidden) [continueButton, editLink, startAgainButton].find((each) => !each.hidden)?.focus();
  }

  /** @param {Model} model */
  function drawConnectionBanner(model) {
    const terminal = terminalState(model);
    const isDismissed = terminal !== null && overlay.hidden;
    // If the page already shows events while its room opens, report the connection only if it fails.
    const isUsable = model.last > 0 && !model.room && !model.reason;
    const isConnecting =
      (model.connection === 'reconnecting' && !model.notice) || (model.connection === 'connecting' && !isUsable);
    const waiting = isConnecting && !runsInBrowser(); // The engine shows its own progress.
    connectionBanner.hidden = !waiting && !isDismissed && !model.awaitsInput;
    restart.hidden = !isDismissed;
    dismissButton.hidden = isDismissed;
    if (isDismissed) {
      text(connectionText, t(terminal === 'error' ? 'error.title' : `banner.${terminal}`));
      text(restart, model.savedRunKind ? continueLabel(model) : t(canRetry(terminal) ? 'veil.retry' : 'veil.again'));
    } else if (model.awaitsInput) {
      text(connectionText, t('banner.inactive'));
    } else if (waiting) {
      text(
        connectionText,
        model.connection === 'reconnecting' ? t('banner.reconnecting') : (model.reason ?? t('banner.connecting')),
      );
    }
  }

  function placeBanners() {
    if (!banner.hidden || !connectionBanner.hidden) fitIntoHeader(root);
  }
  window.addEventListener('resize', placeBanners);

  let timer = 0;
  /** @type {Model|null} */
  let lastModel = null;
  return {
    update(model) {
      const previous = lastModel;
      lastModel = model;
      if (previous?.connection !== model.connection || previous.reason !== model.reason) {
        drawOverlay(model);
        drawConnectionBanner(model);
      } else if (model.connection === 'reconnecting' && previous.notice !== model.notice) {
        drawConnectionBanner(model);
      }
      if (previous?.awaitsInput !== model.awaitsInput) drawConnectionBanner(model);
      hide(warningBar, !model.warning);
      text(warningText, model.warning ?? '');
      neededWrite.update(model);
      hide(signIn, !needsKey(model.refusal) || model.refusal?.message !== model.error);
      restoreTiming.update(model);
      if (previous?.error !== model.error || previous.notice !== model.notice) {
        clearTimeout(timer);
        const offersAction = !neededWrite.root.hidden || !signIn.hidden || showsFlightLimit(model);
        if ((model.error || model.notice) && !offersAction)
          timer = window.setTimeout(() => dispatch({ type: 'dismissError' }), BANNER_DURATION);
        const isShownElsewhere = model.error && (isFormOpen() || showsFlightLimit(model));
        const bodyText = isShownElsewhere ? null : (model.error ?? model.notice);
        banner.hidden = !bodyText;
        attr(banner, 'data-tone', model.error ? 'bad' : 'info');
        text(message, bodyText ?? '');
      }
      placeBanners();
    },
  };
}
