import assert from 'node:assert/strict';
import test from 'node:test';
import { describeNetwork } from '../../../static/js/classroom/network.js';

const ADDRESS = '192.168.1.20';
const OPEN = { url: `http://${ADDRESS}:5000`, address: ADDRESS };

for (const { when, action, says, ...status } of [
  { when: 'it is closed', state: 'ready', addresses: [ADDRESS], action: 'open', says: /can reach 192\.168\.1\.20/ },
  { when: 'it is open', state: 'ready', ...OPEN, addresses: [ADDRESS], action: 'close', says: /1\.20:5000/ },
  { when: 'the token is missing', state: 'locked', action: null, says: /token.*terminal/ },
  { when: 'someone else opened it', state: 'locked', url: OPEN.url, action: null, says: /^Open/ },
  { when: 'there is no network', state: 'ready', addresses: [], action: null, says: /not connected/ },
  { when: 'the address changed', state: 'ready', ...OPEN, addresses: ['10.0.0.7'], action: 'open', says: /changed/ },
  { when: 'the network was lost', state: 'ready', ...OPEN, addresses: [], action: 'close', says: /not connected/ },
]) {
  test(`the network section explains what to do when ${when}`, () => {
    const view = describeNetwork(/** @type {any} */ (status), ADDRESS);
    assert.equal(view.action, action);
    assert.match(`${view.summary} ${view.details}`, says);
  });
}
