/**
 * A notice on the stage when the cluster makes deliberate mistakes, so that nobody takes its behaviour for correct
 * Raft.
 *
 * @module views/bug_notice
 */

import { attr, html, text } from '../lib/dom.js';
import { propertyName } from '../lib/property_names.js';
import { t } from '../lib/i18n.js';
import { icon } from './parts/icons.js';
import { brokenBy, mistakeText, mistakesInForce } from './parts/rules.js';

/** @typedef {import('../types.js').Model} Model */

/**
 * @param {import('../types.js').View} view
 * @returns {Array<{name: string, node?: string}>} The mistakes of all servers, followed by those of single servers.
 */
function mistakesOf({ options, nodes }) {
  const common = mistakesInForce(options);
  const own = Object.entries(nodes).flatMap(([node, { options: theirs = {} }]) =>
    mistakesInForce(theirs)
      .filter((name) => !common.includes(name))
      .map((name) => ({ name, node })),
  );
  return [...common.map((name) => ({ name })), ...own];
}

/**
 * @param {Array<{name: string, node?: string}>} made
 * @param {string[]} corrected Mistakes of earlier versions of the program. A run that they saved repeats all of them.
 * @returns {string} The text for each mistake. Mistakes of an earlier version were not deliberate.
 */
export function mistakeNotices(made, corrected) {
  const common = made.filter(({ node }) => !node).map(({ name }) => name);
  const earlier = corrected.length > 0 && corrected.every((name) => common.includes(name));
  const chosen = earlier ? made.filter(({ name }) => !corrected.includes(name)) : made;
  const names = chosen.map(({ name, node }) => (node ? t('mistake.own', { name, node }) : name));
  return [
    ...(names.length ? [t('mistake.made', { count: names.length, names: names.join(t('comma.list')) })] : []),
    ...(earlier ? [t('mistake.earlier')] : []),
  ].join(' · ');
}

/**
 * @param {HTMLElement} root
 * @returns {import('../types.js').ViewPart}
 */
export function createMistakeNotice(root) {
  const words = html('span');
  const badge = html('p', { class: 'mistake-badge', role: 'note' }, [icon('warning'), words]);
  root.append(badge);
  root.hidden = true;
  const desk = root.closest('.desk');

  let drawn = '';
  return {
    update(model) {
      const made = mistakesOf(model.view);
      const said = mistakeNotices(made, model.session.cluster?.corrected ?? []);
      if (drawn === said) return;
      drawn = said;
      root.hidden = made.length === 0;
      if (desk) attr(desk, 'data-notes', made.length > 0);
      text(words, said);
      badge.title = made
        .map(({ name }) =>
          t('mistake.hint', {
            name,
            what: mistakeText(name, model.protocol),
            breaks: propertyName(brokenBy(model.protocol, name)),
          }),
        )
        .join('\n');
    },
  };
}
