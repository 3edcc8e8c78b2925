/** Renders lines of pseudocode, with the marks of a node's step if there is one. */

import { html } from '../../../lib/dom.js';
import { entryLabel } from '../../../queries/words/format.js';
import { language, t } from '../../../lib/i18n.js';
import { termColor } from '../../../queries/cluster/protocol.js';
import { iconButton } from '../../../ui/icons.js';

/** @import { Line, Row, Text } from '../../../algorithm/types.js' */
/** @import { Protocol } from '../../../queries/cluster/protocol.js' */
/** @typedef {{line: Line} & Partial<Row>} ShownRow A line, with or without its marks. */

/** Matches the names whose values have a term's or a ballot's color. */
const COLORED_NAME = /(term|ballot|^promised)$/i;

/** Returns a text of the pseudocode in the page's language. @param {Text} text */
export const localized = (text) => (language() === 'zh' ? text.zh : text.en);

/** @param {Row['result']} value */
function formatValue(value) {
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  return String(value ?? 'None');
}

/** @param {Row['result']} result */
function formatResult(result) {
  if (typeof result === 'boolean') return t(result ? 'algorithm.yes' : 'algorithm.no');
  return result === undefined ? '' : formatValue(result);
}

/** @param {string} text @param {number|null} [color] */
const valueChip = (text, color) => html('span', { class: 'code-value', 'data-term': color, text });

/**
 * Renders an expression, with each name's value after it. A negated name has the value of the negation, because
 * "not counted False" would seem to contradict a condition that holds.
 * @param {ShownRow} row
 * @param {Protocol} protocol
 */
function renderExpression({ line, values = {} }, protocol) {
  return line.test.split(/((?:not )?\w+)/).map((operand) => {
    const name = operand.replace(/^not /, '');
    // The line's result already gives the value of a lone operand.
    if (!Object.hasOwn(values, name) || operand === line.test) return operand;
    const [label, value] = operand === name ? [name, values[name]] : [`(${operand})`, !values[name]];
    const color = COLORED_NAME.test(name) && typeof value === 'number' ? termColor(value, protocol) : null;
    return html('span', { class: 'code-name' }, [label, ' ', valueChip(formatValue(value), color)]);
  });
}

/** Renders a line's text, in which asterisks surround the action. @param {ShownRow} row @param {Protocol} protocol */
function renderText(row, protocol) {
  return localized(row.line.text)
    .split('*')
    .map((part, index) => {
      const pieces = part
        .split(/(\{test\})/)
        .flatMap((each) => (each === '{test}' ? renderExpression(row, protocol) : each));
      return html('span', { class: index % 2 === 1 ? 'code-action' : null }, pieces);
    });
}

/** Renders what each promise reported. @param {NonNullable<Row['reports']>} reports @param {Protocol} protocol */
function renderReports(reports, protocol) {
  const items = reports.map(({ node, ballot, entry, isHighest }) => {
    if (!entry) return html('li', { text: t('algorithm.report.none', { node }) });
    return html('li', { 'data-highest': isHighest }, [
      `${t('algorithm.report', { node, value: entryLabel(entry) })} `,
      valueChip(String(ballot), termColor(ballot, protocol)),
      isHighest ? ` ${t('algorithm.report.highest')}` : null,
    ]);
  });
  return html('ul', { class: 'code-reports' }, items);
}

/** Renders a line's text, followed by its values and remarks. @param {ShownRow} row @param {Protocol} protocol */
function renderCode(row, protocol) {
  const { line, picked, reports } = row;
  const code = html('div', { class: 'code-text' }, renderText(row, protocol));
  if (line.aside) code.append('\u00a0†');
  if (picked) code.append(' → ', valueChip(entryLabel(picked)));
  if (reports) code.append(renderReports(reports, protocol));
  code.append(...remarksOf(row, protocol));
  code.style.setProperty('--depth', String(line.depth));
  return code;
}

/** Says what a node did instead of following a line. @param {ShownRow} row @param {Protocol} protocol */
function describeDeparture({ line, acted, actual, isAltered, bug }, { name }) {
  const omission = line.kind === 'persist' ? 'algorithm.didNotPersist' : 'algorithm.didNot';
  const deviation = isAltered ? 'algorithm.didDifferently' : 'algorithm.didAnyway';
  const action = t(acted ? deviation : omission);
  const outcome = actual === undefined ? action : t('algorithm.actual', { value: formatValue(actual) });
  return `${outcome} ${bug ? t('algorithm.bug', { bug }) : t('algorithm.differs', { protocol: t(`protocol.${name}`) })}`;
}

/** Lists the remarks under a line. @param {ShownRow} row @param {Protocol} protocol */
function remarksOf(row, protocol) {
  const { line, state, conflict, changed, departs, bug } = row;
  return [
    line.option && t('algorithm.option', { name: line.option }),
    conflict && t('algorithm.conflict', conflict),
    changed &&
      t('algorithm.changed', { rule: [...new Set([changed.text, changed.filled ?? changed.text])].join(' → ') }),
    state === 'waiting' && t('algorithm.waiting'),
    (departs || bug) && describeDeparture(row, protocol),
  ].flatMap((text) => (text ? html('small', { text }) : []));
}

/**
 * Renders the lines of a handler.
 * @param {ShownRow[]} rows
 * @param {Protocol} protocol
 * @param {{cited?: Line[], outcome?: Row, changeRule?: ((rule: string) => void)|null}} [options]
 * @returns {HTMLElement}
 */
export function renderLines(rows, protocol, { cited = [], outcome, changeRule } = {}) {
  const items = rows.map((row) => {
    const { line, state, acted, result } = row;
    const marks = {
      'data-line': line.id,
      'data-aside': line.aside,
      'data-state': state,
      'data-acted': acted,
      'data-departs': row.bug ? 'bug' : row.departs,
      'data-deciding': row === outcome,
      'data-cited': cited.includes(line),
    };
    const places = line.cites.map((place) => place.replace(/^\w+ receiver/, 'Receiver'));
    const spoken = acted ? t('algorithm.acted') : state && state !== 'ran' && t('algorithm.skipped');
    return html('li', marks, [
      html('span', { class: 'code-place', text: places.join('\n') }),
      renderCode(row, protocol),
      html('b', { class: 'code-result', text: formatResult(result) }),
      spoken ? html('span', { class: 'visually-hidden', text: spoken }) : null,
      changeRule && line.rule
        ? iconButton(t('algorithm.change'), 'pencil', () => changeRule(line.rule), { class: 'icon plain' })
        : null,
    ]);
  });
  return html(
    'ol',
    {
      class: 'code-lines',
      'data-uncited': rows.every(({ line }) => line.cites.length === 0),
      'data-changeable': Boolean(changeRule),
    },
    items,
  );
}
