/** The button beside a refused membership change, which sends the write that the leader must commit first. */

import { createButton, firstClickOnly, hide, text } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { nextWrite, requestCount, writeCommands } from './quick_commands.js';

/** @import { Model } from '../types.js' */
/** @import { Command } from './quick_commands.js' */

/** The refusals that last until the leader appends an entry in its own term. */
const NEED_A_WRITE = ['members.term', 'members.inherited', 'members.changing.inherited'];

/** Returns whether the error on screen calls for a write that the user may send. @param {Model} model */
const needsWrite = ({ error, refusal, may }) =>
  refusal?.message === error && NEED_A_WRITE.includes(String(refusal?.kind)) && may('write');

/**
 * Creates the button, which is hidden for any other error.
 * @param {(commands: Command[]) => void} send
 * @returns {{root: HTMLElement, update: (model: Model) => void}}
 */
export function createNeededWrite(send) {
  /** @type {Command[]} */
  let commands = [];
  const onClick = firstClickOnly(() => send(commands));
  const root = createButton('', onClick, { hidden: true });
  return {
    root,
    update(model) {
      commands = needsWrite(model) ? writeCommands(model, requestCount(model)) : [];
      hide(root, commands.length === 0);
      if (root.hidden) return;
      const { key, value } = nextWrite(model);
      text(root, `${t('tool.write')} ${key}=${value}`);
    },
  };
}
