/**
 * A notice on the stage while bugs are injected, so that users do not take the cluster's behavior for the correct
 * protocol.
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
 * @returns {Array<{name: string, node?: string}>} The cluster-wide injected bugs, followed by those of individual
 *   nodes.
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
 * @param {string[]} corrected Bugs that earlier versions of raftviz had. A run saved by such a version replays with all
 *   of them enabled.
 * @returns {string} The notice text. Bugs from an earlier version are reported separately, because they were not
 *   injected on purpose.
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
