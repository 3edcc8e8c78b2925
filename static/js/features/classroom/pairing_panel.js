/**
 * The controls of the "Start a class" dialog that set up a remote. A pairing code grants control of the class, so it is
 * drawn only on request and never on a page that is set up for a projector.
 */

import { createButton, hide, html, text } from '../../lib/dom.js';
import { messageOf } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { isProjectorMode } from '../../ui/projector_mode.js';
import { isLocalOnly } from '../../lib/urls.js';
import { copy } from '../../ui/clipboard.js';
import { remoteUrl, requestPairing } from './pairing.js';

/** The `window.open` features of the remote's window. */
const WINDOW_FEATURES = 'popup,width=420,height=800';

/**
 * Creates the controls that pair a phone or open the remote in a second window.
 * @param {Pick<import('./panel.js').PanelSource, 'model'|'ask'|'changed'>} source
 */
export function createPairingPanel({ model, ask, changed }) {
  const hint = html('p');
  const code = html('div', { class: 'teach-pairing' });
  const status = html('p', { role: 'status' });
  const pair = createButton(t('teach.remote.pair'), () => void showCode().catch(showProblem));
  const unpair = createButton(t('teach.remote.unpair'), () => void ask('unpair').then(clear, showProblem));
  const root = html('div', { class: 'teach-text' }, [hint, code, status]);
  let expiry = 0;
  let remotes = 0;
  /** Counts calls of `clear`, so that a code that arrives after one is dropped. */
  let generation = 0;

  /** @param {unknown} error */
  function showProblem(error) {
    text(status, messageOf(error));
  }

  function clear() {
    generation += 1;
    clearTimeout(expiry);
    code.replaceChildren();
    text(status, '');
    changed();
  }

  async function showCode() {
    clear();
    const requested = generation;
    const { url, qr, seconds } = await requestPairing(ask, String(model().room));
    if (requested !== generation || isProjectorMode()) return;
    const copyLink = async () => text(status, (await copy(url)) ? t('teach.handed') : url);
    code.append(
      ...(isLocalOnly() ? [] : [html('img', { src: qr, alt: t('teach.remote.qr') })]),
      html('div', { class: 'stack' }, [
        html('p', { text: t(isLocalOnly() ? 'teach.remote.local' : 'teach.remote.scan') }),
        createButton(t('teach.remote.copy'), copyLink),
      ]),
    );
    code.scrollIntoView({ block: 'nearest' });
    expiry = window.setTimeout(() => {
      clear();
      text(status, t('teach.remote.expired'));
    }, seconds * 1000);
  }

  function openWindow() {
    const opened = window.open(remoteUrl(String(model().room)), 'raftviz-remote', WINDOW_FEATURES);
    text(status, t(opened ? 'teach.remote.opened' : 'teach.remote.blocked'));
  }

  return {
    root,
    buttons: [pair, unpair],
    secondWindow: createButton(t('teach.remote.window'), openWindow),
    /** Removes the pairing code from the page. */
    clear,
    /** @param {import('./panel.js').ClassModel} model */
    update({ classroom }) {
      const count = classroom.remotes ?? 0;
      const isProjected = isProjectorMode();
      if (code.hasChildNodes() && (isProjected || count > remotes)) clear();
      remotes = count;
      const state = isProjected ? 'teach.remote.projected' : count > 0 ? 'teach.remote.paired' : 'teach.remote.hint';
      text(hint, t(state));
      hide(pair, isProjected);
      hide(unpair, count === 0);
    },
  };
}
