/**
 * The state panel: one line per node, in the notation of views/notation. Each line's textContent is exactly that text,
 * even while the panel is hidden.
 */

import { attr, createButton, html, keyed, text, toggle } from '../../lib/dom.js';
import { whyTopic } from '../../queries/run/why_topic.js';
import { t } from '../../lib/i18n.js';
import { changedFields, trailingComment, notationLines, lineText } from '../../queries/words/notation.js';
import { describeHeard } from '../../queries/words/heard_text.js';
import { phaseLabel } from '../../queries/words/phase_word.js';

/** @import { Model } from '../../types.js' */
/** @import { Line } from '../../queries/words/notation.js' */
/** @typedef {{line: Line, changed: Set<string>, tail: string, whole: string|null}} Row */

/** Total text length at which changed fields are no longer highlighted. */
const MAX_DIFF_LENGTH = 4000;

/** @param {Model['session']['lesson']} lesson @returns {string[]} Each node's longest line in any step. */
function longestLines(lesson) {
  const lines = (lesson?.steps ?? []).flatMap((step) => step.lines).sort((a, b) => a.length - b.length);
  return [...new Map(lines.map((line) => [line.split(':')[0], line])).values()];
}

/**
 * Creates the panel that shows each node's state on one line.
 * @param {HTMLElement} root
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createState(root, dispatch) {
  const body = html('div', { class: 'state-lines', tabindex: 0, role: 'group', 'aria-label': t('state.nodes') });
  const copy = html('button', {
    class: 'plain state-copy',
    type: 'button',
    text: t('state.copy'),
    onclick: () => dispatch({ type: 'copyState' }),
  });
  const spacer = html('div', { class: 'state-spacer' });
  const fold = createButton(
    t('tab.state'),
    () => attr(fold, 'aria-expanded', String(root.classList.toggle('unfolded'))),
    { class: 'plain state-fold', 'aria-expanded': 'false' },
  );
  root.append(fold, body, spacer, copy);

  /** @type {Row[]} */
  let rows = [];
  /** A key for each line's structure: its fields and which of them are highlighted. @type {WeakMap<Element, string>} */
  const structureKeys = new WeakMap();

  /** @param {HTMLElement} element @param {Row} row */
  function buildLine(element, { line, changed, tail }) {
    const parts = line.parts.flatMap((part, i) => {
      const field = html(changed.has(part.name) ? 'mark' : 'span', { class: 'state-field' }, [
        // Not a button element, because button text cannot wrap across lines.
        html('span', {
          class: 'ask',
          'data-field': part.name,
          role: 'button',
          tabindex: 0,
          title: t('state.why', { field: part.label, node: line.id }),
          'data-ask': whyTopic('field', line.id, part.name),
        }),
      ]);
      return i ? [', ', field] : [field];
    });
    element.replaceChildren(html('span', { class: 'state-node', text: `${line.id}: ` }), '{', ...parts, '}');
    if (tail) element.append(html('span', { class: 'state-comment' }));
  }

  /** @param {HTMLElement} element @param {Row} row */
  function updateLine(element, row) {
    const { line, changed, tail, whole } = row;
    if (whole !== null) {
      element.replaceChildren(whole);
      structureKeys.delete(element);
      return;
    }
    const structureKey = [
      line.id,
      Boolean(tail),
      ...line.parts.map(({ name }) => (changed.has(name) ? `*${name}` : name)),
    ].join();
    if (structureKeys.get(element) !== structureKey) buildLine(element, row);
    structureKeys.set(element, structureKey);
    element.querySelectorAll('.ask').forEach((field, i) => text(field, line.parts[i].text));
    if (tail && element.lastElementChild) text(element.lastElementChild, tail);
  }

  /** @type {WeakMap<Element, string>} */
  const contentKeys = new WeakMap();
  const draw = keyed(
    body,
    (/** @type {Row} */ row) => row.line.id,
    (row) => html('p', { class: 'state-line', 'data-node-line': row.line.id }),
    (element, row) => {
      const key = `${row.whole ?? lineText(row.line)}\n${row.tail}\n${[...row.changed].join()}`;
      if (contentKeys.get(element) === key) return;
      contentKeys.set(element, key);
      updateLine(element, row);
    },
  );

  /** @type {Model|null} */
  let lastModel = null;

  /** @param {Model} model */
  function update(model) {
    const same =
      lastModel &&
      lastModel.view.nodes === model.view.nodes &&
      lastModel.session === model.session &&
      lastModel.previous?.nodes === model.previous?.nodes &&
      lastModel.step === model.step &&
      lastModel.seq === model.seq;
    if (same) return;
    const before = lastModel;
    lastModel = model;
    const ids = model.nodes;
    const lines = notationLines(model.view, ids, model.protocol);
    const length = lines.reduce((sum, line) => sum + lineText(line).length, 0);
    const previousLines =
      model.previous && length < MAX_DIFF_LENGTH ? notationLines(model.previous, ids, model.protocol) : [];
    const step = model.aside ? undefined : model.lesson?.steps[model.step];
    const final = step && model.seq >= step.end ? step.lines : [];
    rows = lines.map((line) => {
      const given = final.find((each) => each.startsWith(`${line.id}: `));
      const tail = trailingComment(line, given);
      const changed = changedFields(
        line,
        previousLines.find((each) => each.id === line.id),
      );
      const { heard } = model.view.nodes[line.id];
      if (heard !== undefined) {
        return {
          line,
          changed: new Set(),
          tail: '',
          whole: describeHeard(line.id, model.view.nodes[line.id], model.time, model.protocol),
        };
      }
      const phase = phaseLabel(model.view.nodes[line.id], true);
      return {
        line,
        changed,
        tail: `${tail ?? ''}${phase && ` // ${phase}`}`,
        whole: tail === null ? (given ?? null) : null,
      };
    });
    draw(rows);
    toggle(root, 'long', length > MAX_DIFF_LENGTH);
    if (before?.session === model.session) return;
    if (before) body.scrollTop = 0;
    spacer.replaceChildren(...longestLines(model.session.lesson).map((line) => html('p', { 'data-text': line })));
  }

  return { update };
}
