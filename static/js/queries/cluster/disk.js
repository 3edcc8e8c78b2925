/** Describes which parts of a node's state have been persisted to disk. */

import { value } from '../words/format.js';
import { lastIndex, snapshotIndex } from './log.js';
import { t } from '../../lib/i18n.js';

/** @import { NodeView } from '../../types.js' */

/**
 * @param {string|null} id
 * @returns {number|string|null} The node's id as votedFor shows it: 1 for "node1", and other names unchanged.
 */
export function nodeNumber(id) {
  const found = /^node([1-9]\d?)$/.exec(id ?? '');
  return found ? Number(found[1]) : id;
}

/**
 * @param {NodeView} node
 * @returns {string[]} The unpersisted state that the node would lose in a crash, named as in the paper.
 */
export function unwrittenFields(node) {
  const { disk } = node;
  if (!disk || node.crashed) return [];
  if (disk.lastIndex === undefined) {
    const memory = /** @type {Record<string, any>} */ (node);
    const differs = (/** @type {[string, any]} */ [name, stored]) =>
      name in node && value(stored) !== value(memory[name]);
    return Object.entries(disk)
      .filter(differs)
      .map(([name]) => name);
  }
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
 * @returns {DiskState|null} Whether the node's disk is up to date, behind or stalled; null if unknown.
 */
export function diskState(node) {
  if (!node.disk) return null;
  if (node.stalled) return 'stalled';
  // Nothing is known about the disk in a trace, or of a program that does not save.
  if (node.fault !== undefined && node.disk.term === 0 && node.disk.lastIndex === 0) return null;
  return unwrittenFields(node).length > 0 ? 'unwritten' : 'written';
}

/**
 * @param {NodeView} node
 * @returns {string} A description of the node's disk, such as "all on disk" or "disk stalled, not written: term,
 *   votedFor"; empty if unknown.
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
