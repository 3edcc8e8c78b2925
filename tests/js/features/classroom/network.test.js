import assert from 'node:assert/strict';
import { describeNetwork } from '../../../../static/js/features/classroom/network.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { isLocalOnly } from '../../../../static/js/lib/urls.js';
import { useFakeDom } from '../../fake_dom.js';
import { test } from '../../suite.js';

const ADDRESS = '192.168.1.20';
const OPEN = { url: `http://${ADDRESS}:5000`, address: ADDRESS };

const CLOSED = { url: '', warning: t('lan.closed'), canOpen: false, canClose: false };
const REACHED = { ...CLOSED, url: OPEN.url, warning: '', details: '' };
const MOVED = { ...CLOSED, warning: t('lan.moved'), canClose: true };
const OFFERED = { details: t('lan.closed.details', { address: ADDRESS }), canOpen: true };

for (const [when, status, view] of /** @type {any[]} */ ([
  ['it is closed', { state: 'ready', addresses: [ADDRESS] }, { ...CLOSED, ...OFFERED }],
  ['it is open', { state: 'ready', ...OPEN, addresses: [ADDRESS] }, { ...REACHED, canClose: true }],
  ['the token is missing', { state: 'locked' }, { ...CLOSED, details: t('lan.locked') }],
  ['someone else opened it', { state: 'locked', url: OPEN.url }, REACHED],
  ['there is no network', { state: 'ready', addresses: [] }, { ...CLOSED, details: t('lan.offline') }],
  ['the address changed', { state: 'ready', ...OPEN, addresses: ['10.0.0.7'] }, { ...MOVED, ...OFFERED }],
  ['the network was lost', { state: 'ready', ...OPEN, addresses: [] }, { ...MOVED, details: t('lan.offline') }],
])) {
  test(`the network section explains what to do when ${when}`, () => {
    assert.deepEqual(describeNetwork(status, ADDRESS), view);
  });
}

test('only an address that names this computer from outside counts as reachable', () => {
  const local = ['localhost', '127.0.0.1', '[::1]', '0.0.0.0', '[::]', 'raft.localhost'];
  for (const host of [...local, ADDRESS, 'raft.example']) {
    useFakeDom(`http://${host}:5000/`);
    assert.equal(isLocalOnly(), local.includes(host), host);
  }
});
