/** Decides whether a sync uploads a record, downloads it, or keeps both versions. */

import { DELETED, includes, replaceableDigests } from './record_stamps.js';

/** @import { Head } from './record_server.js' */
/** @import { Stamp } from './record_stamps.js' */

/** @typedef {'upload'|'download'|'keepBoth'|null} SyncAction */

/**
 * Returns the action that the clocks call for. In a conflict between an edit and a deletion, the edit wins.
 * @param {Stamp|undefined} local
 * @param {Pick<Head, 'clock'|'digest'>|undefined} remote
 * @returns {SyncAction}
 */
function compareClocks(local, remote) {
  const isOnServer = remote !== undefined && remote.digest !== DELETED;
  if (!local || local.digest === DELETED) {
    if (!isOnServer) return null;
    return local && includes(local.clock, remote.clock) ? 'upload' : 'download';
  }
  if (!remote) return 'upload';
  const hasLocalChanges = !includes(remote.clock, local.clock);
  const hasRemoteChanges = !includes(local.clock, remote.clock);
  if (!isOnServer) return hasLocalChanges ? 'upload' : null;
  if (hasLocalChanges !== hasRemoteChanges) return hasLocalChanges ? 'upload' : 'download';
  if (local.digest !== remote.digest) return 'keepBoth';
  return hasRemoteChanges ? 'download' : null;
}

/**
 * Decides what a record needs.
 *
 * Clocks alone can mislead, because a copied browser profile has the same name as its original. If the original reaches
 * `{ann: 4}` and the copy `{ann: 2}`, the copy's edit looks like an old version. So a text is replaced only if both
 * sides have had it.
 * @param {Stamp|undefined} local Undefined if this browser neither has the record nor has deleted it.
 * @param {Pick<Head, 'clock'|'digest'>|undefined} remote
 * @returns {SyncAction}
 */
export function chooseAction(local, remote) {
  const action = compareClocks(local, remote);
  const replaceable = local && replaceableDigests(local);
  if (!local || !replaceable || !remote || local.digest === remote.digest) return action;
  const isLocalAgreed = local.digest === local.agreed;
  if (remote.digest === DELETED) return isLocalAgreed ? action : 'upload';
  const losesRemote = action === 'upload' && !replaceable.includes(remote.digest);
  if (local.digest === DELETED) return losesRemote ? 'download' : action;
  const losesLocal = action === 'download' && !isLocalAgreed;
  return losesRemote || losesLocal ? 'keepBoth' : action;
}
