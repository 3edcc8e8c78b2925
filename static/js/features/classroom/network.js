/** Whether students can reach the server, and the buttons that open it to the network and close it again. */

import { createButton, hide, html, text } from '../../lib/dom.js';
import { describeError } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { writeStored } from '../../lib/storage.js';
import { isLocalOnly, isOnLoopback, setNetworkUrl, urlOf } from '../../lib/urls.js';

/**
 * @typedef {object} NetworkStatus
 * @property {'unavailable'|'locked'|'ready'} state `locked` means that this browser lacks the owner's token.
 * @property {string} [url] The server's URL on the network, or '' while it is closed.
 * @property {string} [address] The IP address that is open.
 * @property {string[]} [addresses] The IP addresses that can be opened, most likely first.
 */

/** Written after each change, so that the browser's other windows, such as the projector, get a storage event. */
const CHANGED_KEY = 'raftviz:network';

/** The interval between checks that the computer still has its address, ms. */
const REFRESH_INTERVAL = 10_000;

/**
 * Decides what to show for a status.
 * @param {NetworkStatus} status
 * @param {string} address The address that the button would open.
 * @returns {{url: string, warning: string, details: string, canOpen: boolean, canClose: boolean}} `url` is where other
 *   devices reach the server, or '' if they cannot.
 */
export function describeNetwork({ state, url = '', address: opened = '', addresses = [] }, address) {
  const canClose = state === 'ready' && url !== '';
  const closed = { url: '', warning: t(url ? 'lan.moved' : 'lan.closed'), canOpen: false, canClose };
  if (state === 'unavailable') return { ...closed, details: t(isOnLoopback() ? 'teach.local' : 'teach.local.name') };
  if (url && (state === 'locked' || addresses.includes(opened))) return { ...closed, url, warning: '', details: '' };
  if (state === 'locked') return { ...closed, details: t('lan.locked') };
  if (!addresses.length) return { ...closed, details: t('lan.offline') };
  return { ...closed, details: t('lan.closed.details', { address }), canOpen: true };
}

/**
 * @param {{open: boolean, address?: string}} [change]
 * @returns {Promise<NetworkStatus>} The status after the change, if any. Rejects with a user-facing message.
 */
async function requestStatus(change) {
  const post = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(change) };
  const body = await fetch(urlOf('/api/network'), change && post)
    .then((response) => response.json())
    .catch(() => Promise.reject(new Error(t('error.unreached'))));
  if (body.error) throw new Error(describeError(body.error));
  return body;
}

/**
 * Creates the network controls of the "Start a class" dialog.
 * @param {{changed: () => void, report: (request: Promise<unknown>) => Promise<void>}} source `changed` is called when
 *   `sharedBaseUrl()` may have changed, and `report` shows the error of a request.
 */
export function createNetworkAccess({ changed, report }) {
  const details = html('p', { id: 'network-details' });
  const warning = html('p', { class: 'teach-warning', role: 'status' });
  const choice = html('select', { 'aria-label': t('lan.address'), hidden: true, onchange: draw });
  const allow = createButton(t('lan.allow'), (event) => void change(event, { open: true, address: choice.value }), {
    class: 'primary',
    'aria-describedby': details.id,
    hidden: true,
  });
  const stop = createButton(t('lan.stop'), (event) => void change(event, { open: false }), { hidden: true });
  const root = html('div', { class: 'stack' }, [details, choice, warning]);

  /** @type {NetworkStatus} */
  let status = { state: 'unavailable' };
  let requests = 0;
  let changing = false;
  let connected = false;

  function draw() {
    const view = describeNetwork(status, choice.value);
    // An unavailable switch leaves the address with which the server was started.
    if (status.state !== 'unavailable') setNetworkUrl(view.url);
    text(warning, view.warning);
    text(details, view.details);
    hide(allow, !view.canOpen);
    hide(stop, !view.canClose);
    hide(choice, !view.canOpen || choice.length < 2);
    changed();
  }

  /** @param {Parameters<typeof requestStatus>[0]} [wanted] */
  async function load(wanted) {
    const request = ++requests;
    const loaded = await requestStatus(wanted);
    if (request !== requests) return;
    if (String(loaded.addresses) !== String(status.addresses)) {
      choice.replaceChildren(...(loaded.addresses ?? []).map((address) => html('option', { text: address })));
    }
    status = loaded;
    draw();
  }

  function refresh() {
    // The page already reports an unreachable server, and reconnecting refreshes again.
    if (!changing && (isOnLoopback() || isLocalOnly())) load().catch(() => {});
  }

  /** @param {MouseEvent} event @param {Parameters<typeof requestStatus>[0]} wanted */
  async function change(event, wanted) {
    if (changing || event.detail > 1) return; // A double-click on whatever was here before must not count.
    changing = true;
    await report(load(wanted));
    changing = false;
    writeStored(CHANGED_KEY, String(event.timeStamp));
    refresh();
  }

  // The teacher may have opened the token link, joined a network or used the buttons in another window.
  addEventListener('focus', refresh);
  addEventListener('storage', ({ key }) => key === CHANGED_KEY && refresh());
  window.setInterval(() => connected && status.state !== 'unavailable' && refresh(), REFRESH_INTERVAL);

  return {
    root,
    allow,
    stop,
    /** @param {Pick<import('../../types.js').Model, 'connection'>} model */
    update({ connection }) {
      // A restarted server is closed to the network again.
      if (connection === 'open' && !connected) refresh();
      connected = connection === 'open';
      hide(root, !isLocalOnly());
    },
  };
}
