/** The notes beside a verdict: which rules it is about, the search's caveats, and what to try next. */

import { createButton, html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { sayText } from './finding_story.js';
import { ruleText } from './texts.js';

/** @import { Model } from '../../types.js' */
/** @import { Rules } from './cluster.js' */
/** @import { Verdict } from './finding_search.js' */

/**
 * @typedef {object} Scope
 * @property {Rules} typed The changed rules in the pane.
 * @property {Rules} omitted The user's changes that the displayed run lacks.
 * @property {string} [alone] The rule that was tested without the others.
 */

/** @typedef {{text: string, press?: () => void}} Note A sentence, or the label of a button. */

/** Returns the parameters of a text that names rules by their questions. @param {string[]} names */
const named = (names) => ({
  rules: names.map((name) => t('finding.rule', { question: ruleText('question', name) })).join(t('comma.list')),
  count: names.length,
});

/**
 * Creates the notes.
 * @param {{testAlone: (name: string) => void, rewrite: (name: string, expression: string) => void}} actions
 */
export function createNotes({ testAlone, rewrite }) {
  const root = html('div', { class: 'finding-notes' });
  let drawn = '';

  /** @param {Model} model @param {Verdict} verdict @param {Scope} scope @returns {Generator<Note>} */
  function* notesOn(model, { failure, notes = [], rewrites = {} }, { typed, omitted, alone }) {
    const [changed, open] = [Object.keys(typed), String(model.editing)];
    const needed = changed.filter((name) => failure?.rules?.includes(name));
    if (alone) yield { text: t('finding.alone.tested', named([alone])) };
    else if (needed.length > 0 && changed.length > 1) yield { text: t('finding.needs', named(needed)) };
    if (changed.includes(open) && needed.some((name) => name !== open))
      yield { text: t('finding.alone'), press: () => testAlone(open) };
    if (Object.keys(omitted).length > 0) yield { text: t('finding.omitted') };
    for (const say of notes) yield { text: sayText(model, say) };
    if (model.role === 'viewer') return;
    for (const [name, expression] of Object.entries(rewrites)) {
      if (changed.includes(name) || Object.hasOwn(omitted, name))
        yield { text: t('finding.rewrite', { expression }), press: () => rewrite(name, expression) };
    }
  }

  return {
    root,
    /** @param {Model} model @param {Verdict|null} verdict @param {Scope} scope */
    update(model, verdict, scope) {
      const notes = verdict ? [...notesOn(model, verdict, scope)] : [];
      const key = JSON.stringify([model.editing, notes]);
      if (key === drawn) return;
      drawn = key;
      root.replaceChildren(
        ...notes.map(({ text, press }) =>
          press ? createButton(text, press, { class: 'multiline' }) : html('p', { text }),
        ),
      );
    },
  };
}
