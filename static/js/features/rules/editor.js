/** The open rule: its question, its expression, the suggestions, its latest decision and the names that it can use. */

import { attr, createButton, hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { changedRules } from './cluster.js';
import { createRuleField } from './field.js';
import { describeUse, lastUse } from './last_use.js';
import { ruleSource, ruleText } from './texts.js';

/** @import { Model, WireEvent } from '../../types.js' */

/** Returns an expression with the spacing in which the server stores it. @param {string} expression */
const tidy = (expression) => expression.trim().replace(/\s+/g, ' ');

/** Creates the terms and descriptions that explain some names. @param {string[]} names */
const meanings = (names) =>
  names.flatMap((name) => [html('dt', { text: name }), html('dd', { text: ruleText('name', name) })]);

/**
 * Creates the editor, which shows one rule at a time and remembers what was typed for the others.
 * @param {import('../../queries/cluster/protocol.js').Rulebook} rulebook
 * @param {{root: HTMLElement, reveal: () => void}} finding Is shown below the rule.
 * @param {{apply: (name: string, expression: string) => Promise<void>, edited: () => void, open: (name: string) => void}} actions
 */
export function createRuleEditor({ rules, commonNames }, finding, { apply, edited, open }) {
  /** The text of each rule that was typed but not applied. @type {Map<string, string>} */
  const drafts = new Map();
  let name = '';
  /** The open rule's expression in the displayed cluster. */
  let applied = '';
  /** The use or the sentence that the status line shows. @type {WireEvent|string|null} */
  let shownStatus = null;
  /** The number of submissions that the server has not answered. */
  let pending = 0;

  const question = html('h2', { id: 'rule-question', tabindex: -1 });
  const source = html('p', { class: 'hint' });
  const field = createRuleField(question.id, { edited: onEdit, submit: () => void submit() });
  const applyButton = createButton(t('rulebook.apply'), () => void submit(), { class: 'primary rule-apply' });
  const reset = createButton(t('rulebook.reset'), () => void choose(rules[name].original), {
    class: 'quiet rule-reset',
  });
  const suggestions = html('div', { class: 'rule-suggestions wrap-row', role: 'group', 'aria-labelledby': 'rule-try' });
  const status = html('p', { class: 'rule-status' });
  const others = html('p', { class: 'rule-others hint' });
  const raftText = html('code');
  const raft = html('p', { class: 'rule-original' }, [`${t('rulebook.raft')} `, raftText]);
  const names = html('dl', { class: 'rule-names' });
  const root = html('div', { class: 'rule-editor' }, [
    html('div', { class: 'rule-heading' }, [question, source, html('div', { class: 'row' }, [reset, applyButton])]),
    field.root,
    field.problem,
    suggestions,
    status,
    others,
    finding.root,
    html('div', { class: 'rule-help' }, [
      raft,
      names,
      html('details', {}, [
        html('summary', { text: t('rulebook.common') }),
        html('dl', { class: 'rule-names' }, meanings(commonNames)),
        html('p', { text: t('rulebook.syntax') }),
      ]),
    ]),
  ]);

  const typed = () => field.input.value;

  function onEdit() {
    drafts.set(name, typed());
    edited();
  }

  /** @param {string} expression */
  function choose(expression) {
    field.set(expression);
    drafts.set(name, expression);
    return submit();
  }

  /** Applies a suggestion and shows the next step, which a phone's low sheet cuts off. @param {string} expression */
  async function trySuggestion(expression) {
    await choose(expression);
    if (field.problem.hidden) finding.reveal();
  }

  async function submit() {
    const [rule, expression] = [name, typed()];
    if (field.input.readOnly) return;
    field.set(expression); // Clears the previous error.
    pending += 1;
    edited();
    try {
      await apply(rule, expression);
      if (drafts.get(rule) === expression) drafts.delete(rule);
    } catch (error) {
      // A later submission may still apply the rule.
      if (pending === 1 && name === rule && typed() === expression) field.showError(error);
    }
    pending -= 1;
    edited();
  }

  function drawRule() {
    text(question, ruleText('question', name));
    text(raftText, rules[name].original);
    text(source, ruleSource(name));
    names.replaceChildren(...meanings(rules[name].names));
    suggestions.replaceChildren(
      html('span', { id: 'rule-try', class: 'hint', text: t('rulebook.try') }),
      ...Object.entries(rules[name].suggestions).map(([id, expression]) =>
        createButton(ruleText('try', `${name}.${id}`), () => void trySuggestion(expression), {
          class: 'soft',
          value: expression,
        }),
      ),
    );
    field.set(drafts.get(name) ?? applied);
  }

  /** Links to the other changed rules, which also decide how the cluster behaves. @param {string[]} changed */
  function drawOthers(changed) {
    hide(others, changed.length === 0);
    if (others.dataset.rules === changed.join()) return;
    others.dataset.rules = changed.join();
    const links = changed.map((each) =>
      createButton(ruleText('question', each), () => open(each), { class: 'quiet multiline' }),
    );
    others.replaceChildren(t('rulebook.others'), ...links);
  }

  /** @param {WireEvent|string} next */
  function drawStatus(next) {
    if (next === shownStatus) return;
    shownStatus = next;
    status.replaceChildren(...(typeof next === 'string' ? [next] : describeUse(next)));
  }

  return {
    root,
    typed,
    choose,
    focus: () => question.focus(),
    forgetDrafts: () => drafts.clear(),
    /** @param {Model} model @param {string} rule @param {boolean} isReadOnly */
    update(model, rule, isReadOnly) {
      const { original } = rules[rule];
      const wasOpen = rule === name;
      [name, applied] = [rule, changedRules(model.session)[rule] ?? original];
      if (!wasOpen) drawRule();
      else if (!drafts.has(name) && typed() !== applied) field.set(applied);

      const isDraft = tidy(typed()) !== applied;
      attr(field.input, 'readonly', isReadOnly);
      attr(field.root, 'data-changed', applied !== original);
      hide(raft, tidy(typed()) === original);
      hide(suggestions, isReadOnly);
      for (const button of suggestions.querySelectorAll('button'))
        attr(button, 'aria-current', button.value === tidy(typed()) && 'true');
      // These stay in place and keep the focus when they have nothing to do.
      attr(applyButton, 'aria-disabled', !isDraft && 'true');
      attr(reset, 'aria-disabled', !isDraft && applied === original && 'true');
      hide(applyButton, isReadOnly);
      hide(reset, isReadOnly);

      drawOthers(Object.keys(changedRules(model.session)).filter((each) => each !== name));
      hide(status, !field.problem.hidden || (isReadOnly && applied === original));
      if (isDraft && model.connection === 'reconnecting')
        drawStatus(t(pending > 0 ? 'rulebook.waiting' : 'rulebook.offline'));
      else if (isDraft) drawStatus(t(pending > 0 ? 'rulebook.starting' : 'rulebook.draft'));
      else if (applied === original) drawStatus(t('rulebook.original'));
      else drawStatus(lastUse(model, name) ?? t('rulebook.unused'));
    },
  };
}
