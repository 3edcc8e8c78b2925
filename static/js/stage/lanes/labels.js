/** Words the labels in the lanes. A label says only what its sender sent. Sizes are px before scaling. */

import { hasTranslation, t } from '../../lib/i18n.js';
import { isHeartbeat, keyFacts, messageContents, verdictOf } from '../../queries/cluster/messages.js';
import { hasLog, termText } from '../../queries/cluster/protocol.js';
import { cellOf, factLayouts, label, markOf, requestLoad, tile, verdictLayouts } from '../messages/envelopes.js';
import { answerOf, entriesOf, newerTermOf, rangeOf } from '../messages/wording.js';

/** @import { Message } from '../../types.js' */
/** @import { Form, Item } from '../messages/envelopes.js' */
/** @import { Vocabulary } from '../messages/wording.js' */
/** @import { Leg } from './calls.js' */

/**
 * How much the labels of a column say. A brief one leaves out the verdicts' words, and a bare one also the contents.
 * @typedef {'full'|'brief'|'bare'} Detail
 */
/** @typedef {Vocabulary & {detail: Detail, maxLines: number, maxWidth: number}} Style Only bare labels obey `maxWidth`. */

/** The heights of a line of text and of a line with an entry, and the space around and between items. */
const PLATE = Object.freeze({ line: 13, cellLine: 16, paddingX: 3, paddingY: 2, gap: 3 });

/** Even a brief or bare label spells out an entry of up to this many characters. */
const SHORT_ENTRY = 6;

/** An abbreviation keeps at least this many letters. */
const MIN_LETTERS = 3;

/**
 * Arranges lines of items on a tight plate. The lines beyond the limit join the last one.
 * @param {Item[][]} wanted
 * @param {number} maxLines
 * @returns {Form}
 */
function plate(wanted, maxLines) {
  const filled = wanted.filter((line) => line.length > 0);
  const lines =
    filled.length > maxLines ? [...filled.slice(0, maxLines - 1), filled.slice(maxLines - 1).flat()] : filled;
  const widthOf = (/** @type {Item[]} */ line) => line.reduce((sum, item) => sum + item.width + PLATE.gap, -PLATE.gap);
  const width = Math.max(...lines.map(widthOf)) + 2 * PLATE.paddingX;
  const items = [];
  let y = PLATE.paddingY;
  for (const line of lines) {
    const lineHeight = line.some(({ kind }) => kind === 'cell') ? PLATE.cellLine : PLATE.line;
    let x = (width - widthOf(line)) / 2;
    for (const item of line) {
      const height = Math.min(lineHeight, item.height);
      items.push({ ...item, height, x, y: y + (lineHeight - height) / 2 });
      x += item.width + PLATE.gap;
    }
    y += lineHeight;
  }
  return { width, height: y + PLATE.paddingY, items };
}

/** @param {string} text @param {RegExp} letters */
const count = (text, letters) => text.match(letters)?.length ?? 0;

/**
 * Returns the item for a text, or none if the text is empty. A plate is tight, so wide and narrow letters count.
 * @param {string} text
 * @param {Parameters<typeof label>[0]} [kind]
 * @returns {Item[]}
 */
function words(text, kind = 'word') {
  if (!text) return [];
  const item = label(kind, text);
  const correction = 2 * count(text, /[A-Zmw]/g) - 1.5 * count(text, /[Ifijlrt]/g);
  return [{ ...item, width: Math.ceil(item.width + correction) + 1 }];
}

/** Returns a word for a bare label, abbreviated if it is too wide. @param {string} word @param {Style} style */
function fitted(word, { maxWidth }) {
  const fits = (/** @type {Item[]} */ [item]) => !item || item.width + 2 * PLATE.paddingX <= maxWidth;
  let items = words(word);
  for (let length = word.length - 2; length >= MIN_LETTERS && !fits(items); length -= 1)
    items = words(`${word.slice(0, length)}.`);
  return items;
}

/** Breaks a name such as "RequestVote" before its last word. @param {string} name @param {Style} style */
const stack = (name, style) => name.split(/(?=[A-Z][a-z]+$)/).map((part) => fitted(part, style));

/** Keeps the lines that a bare label has room for. @param {Item[][]} lines @param {Style} style */
const narrowLines = (lines, style) =>
  lines.filter((line) => line.length > 0 && plate([line], 1).width <= style.maxWidth);

/** Returns a tile for a message's entries, if it has any. @param {Message} message @param {Style} style */
function entryTiles(message, { protocol, detail }) {
  const entries = entriesOf(message);
  if (entries.length !== 1) return rangeOf(entries, protocol);
  const cell = cellOf(entries[0], protocol);
  if (detail === 'full' || cell.text.length <= SHORT_ENTRY) return [cell];
  // The values of a single decision compete for one key, so the key can go.
  if (protocol.oneDecision) return [tile('cell', cell.text.replace(/.*=/, ''), Number(cell.color))];
  return rangeOf(entries, protocol);
}

/** @param {Message} message @param {Style} style */
const factsOf = (message, { protocol, screen }) =>
  factLayouts(keyFacts(message, protocol, !screen.hidden.includes('term')));

/** Returns a request's name. Until a lesson names the types, entries speak for themselves. @type {(m: Message, s: Style) => string} */
function nameOf(message, { protocol, screen }) {
  if (screen.hidden.includes('messages')) return entriesOf(message).length > 0 ? '' : t('trail.message');
  return isHeartbeat(message, protocol) ? t('message.heartbeat') : message.type;
}

/** Words a ZAB vote. Its sender's epoch would be mistaken for the vote's. @param {Message} message @param {Style} style */
function voteLabel(message, style) {
  const { row, narrow } = factsOf(message, style);
  const [[candidate, ...history], name] = [row, nameOf(message, style)];
  const { detail, maxLines } = style;
  const rest = detail === 'full' ? history : narrow.slice(1).flat();
  if (detail === 'bare')
    return plate(
      [fitted(name, style), ...narrowLines([[candidate], narrow[0]], style).slice(0, 1), maxLines > 2 ? rest : []],
      Infinity,
    );
  return plate([words(name), [candidate], rest], maxLines);
}

/**
 * Words the label of a request. It always keeps the request's name.
 * @param {Message} message
 * @param {boolean} isLate
 * @param {Style} style
 * @returns {Form}
 */
export function requestLabel(message, isLate, style) {
  const { protocol, screen, detail, maxLines } = style;
  if (message.vote && protocol.family === 'zab') return voteLabel(message, style);
  const name = nameOf(message, style);
  const term = words(message.term > 0 && !screen.hidden.includes('term') ? termText(protocol, message.term, true) : '');
  const entries = entryTiles(message, style);
  const facts = factsOf(message, style).row;
  const late = words(isLate ? t('lanes.late') : '', 'reason');
  if (detail === 'bare') {
    // Even beside the lowest rows, a name on two lines clears the neighbors' marks.
    const nameLines = name ? stack(name, style) : [];
    const extras = narrowLines(protocol.owned ? [term, late, entries] : [facts, late, entries, term], style);
    return plate([...nameLines, ...extras.slice(0, Math.max(0, maxLines - nameLines.length))], Infinity);
  }
  const load = requestLoad(facts, entries);
  const fields = detail === 'full' && !hasLog(protocol) ? messageContents(message, false).join(' · ') : '';
  return plate([words(name), [...term, ...load, ...words(fields, 'detail')], late], maxLines);
}

/** Returns why a message was lost in a word or two. A cut needs none, because the stage shows it. @param {Leg} leg */
function lossWords({ loss }) {
  const key = `lanes.lost.${loss}`;
  return hasTranslation(key) ? words(t(key), 'reason') : [];
}

/**
 * Words the note beside the cross of a lost request; null if it needs none.
 * @param {Leg} request
 * @param {Style} style
 * @returns {Form|null}
 */
export function lossNote(request, { detail }) {
  const note = detail === 'bare' ? [] : lossWords(request);
  return note.length > 0 ? plate([note], 1) : null;
}

/**
 * Words the label of a reply. It always keeps the verdict, and the ballots that a promise reports.
 * @param {Leg} reply
 * @param {Leg|null} request
 * @param {Style} style
 * @returns {Form}
 */
export function replyLabel(reply, request, style) {
  const { protocol, detail, maxLines } = style;
  const { message } = reply;
  const mark = markOf(verdictOf(message, protocol));
  const { column, narrow } = factsOf(message, style);
  const [fact = [], ...moreFacts] = narrow;
  // Without its request, or next to the word "promise", a reported ballot could pass for the promised one.
  const [wholeFact = fact] = narrowLines(column.slice(0, 1), style);
  // Without a request in its column, a label must say what it answers, and that it is an answer.
  const layouts = request ? null : verdictLayouts(message, protocol);
  if (detail === 'bare') {
    if (!layouts) return plate([mark, fact], maxLines);
    const noun = fitted(layouts.at(-1)?.[0][0].text ?? '', style);
    // Two lines have no room for both a verdict and a reported ballot, and the word "promise" is a verdict already.
    const isPromise = protocol.family === 'paxos' && verdictOf(message, protocol) === 'yes';
    if (maxLines === 2 && isPromise && fact.length > 0) return plate([noun, wholeFact], maxLines);
    // Replies may stand on neighboring lifelines, so the lowest rows have no room for a second line.
    const [verdict = mark] = maxLines > 1 ? narrowLines([[...mark, ...words(t('lanes.reply'))]], style) : [];
    return plate([noun, verdict, wholeFact], maxLines);
  }
  const newerTerm = words(request ? newerTermOf(request.message, message, style, true) : '');
  // On the sender's lifeline, "down" would seem to describe the sender.
  const loss = reply.loss === 'crash' ? [] : lossWords(reply);
  const rest = [...moreFacts.flat(), ...entryTiles(message, style), ...loss];
  if (detail === 'brief' && !layouts) return plate([[...mark, ...newerTerm, ...fact], rest], maxLines);
  const verdict = layouts?.[0][0] ?? [...mark, ...words(answerOf(message, style).replace(' · ', ' '))];
  return plate([verdict, [...newerTerm, ...wholeFact, ...rest]], maxLines);
}
