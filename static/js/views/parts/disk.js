/**
 * What a node has written to its disk, and what it has not.
 *
 * @module views/parts/disk
 */

import { lastIndex, snapshotIndex } from '../../lib/log.js';
import { t } from '../../lib/i18n.js';

/** @typedef {import('../../types.js').NodeView} NodeView */

/**
 * @param {string|null} id
 * @returns {number|string|null} As votedFor shows it: the number of a node that is named like "node1".
 */
export function nodeNumber(id) {
  const found = /^node([1-9]\d?)$/.exec(id ?? '');
  return found ? Number(found[1]) : id;
}

/**
 * @param {NodeView} node
 * @returns {string[]} What the node would lose in a crash, in the paper's words.
 */
export function unwrittenFields(node) {
  const { disk } = node;
  if (!disk || node.crashed) return [];
  const last = lastIndex(node);
  const snapshot = snapshotIndex(node);
  const missing = [];
  if (disk.term !== node.term) missing.push(t('disk.term'));
  if (disk.votedFor !== undefined && nodeNumber(disk.votedFor) !== node.votedFor) missing.push('votedFor');
  if (disk.lastIndex < last) {
    missing.push(
      last > disk.lastIndex + 1
        ? t('disk.entries', { first: disk.lastIndex + 1, last })
        : t('disk.entry', { index: last }),
    );
  }
  if (disk.lastIndex > last) missing.push(t('disk.tail'));
  if (disk.snapshotIndex !== snapshot) missing.push(t('mark.snapshot'));
  return missing;
}

/** @typedef {'written'|'unwritten'|'stalled'} DiskState */

/**
 * @param {NodeView} node
 * @returns {DiskState|null} Null if nothing is known about its disk.
 */
export function diskState(node) {
  if (!node.disk) return null;
  if (node.stalled) return 'stalled';
  return unwrittenFields(node).length > 0 ? 'unwritten' : 'written';
}

/**
 * @param {NodeView} node
 * @returns {string} For example "all on disk" or "disk stalled, not written: term, votedFor"; empty if nothing is
 *   known.
 */
export function diskText(node) {
  const state = diskState(node);
  if (state === null) return '';
  const missing = unwrittenFields(node).join(t('comma.list'));
  if (state === 'written') return t('disk.all');
  return [state === 'stalled' ? t('disk.stalled') : '', missing ? t('disk.missing', { missing }) : '']
    .filter(Boolean)
    .join(t('comma.clause'));
}
