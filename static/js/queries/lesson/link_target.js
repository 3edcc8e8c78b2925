/** Finds and parses the links from lesson text to the picture. */

/** @import { Message } from '../../types.js' */

/**
 * @typedef {object} LinkTarget A node, one of its fields, a log entry, or a message.
 * @property {string} [node] The node, or the sender of the message.
 * @property {string} [field]
 * @property {number} [index] The index of a log entry.
 * @property {string} [type] The type of a message.
 * @property {boolean} [reply] Whether the message is a reply, which the suffix "Reply" indicates.
 * @property {string} [to] The receiver of the message.
 */

/**
 * Parses a link target such as "node1.log.3" or "message.RequestVote.node1.node2".
 * @param {string} target
 * @returns {LinkTarget}
 */
export function parseTarget(target) {
  const [first, second, third, fourth] = target.split('.');
  // Message types are capitalized and fields are not, so a node may be named "message".
  if (first === 'message' && /^[A-Z]/.test(second ?? '')) {
    const type = second.replace(/Reply$/, '');
    return { type, node: third, to: fourth, ...(type === second ? {} : { reply: true }) };
  }
  return { node: first, field: second, index: third ? Number(third) : undefined };
}

/** Lists the links to messages in a step's text. @param {string} html @returns {LinkTarget[]} */
export const messageLinksIn = (html) =>
  [...html.matchAll(/data-link="(message\.[^"]+)"/g)].map(([, target]) => parseTarget(target));

/**
 * Finds the messages that a link means: those in flight if there are any, and otherwise past ones. A request's type
 * also names its replies, if no such request exists.
 * @param {LinkTarget} link
 * @param {Message[]} flying
 * @param {Message[]} past
 * @returns {Message[]}
 */
export function messagesOfLink({ type, reply = false, node, to }, flying, past) {
  const matches = (/** @type {Message} */ each) =>
    each.type === type && (node ?? each.from) === each.from && (to ?? each.to) === each.to;
  const choices = [reply, true].flatMap((isReply) =>
    [flying, past].map((messages) => messages.filter((each) => matches(each) && Boolean(each.reply) === isReply)),
  );
  return choices.find((messages) => messages.length > 0) ?? [];
}

/** Matches a word that is not part of an assignment, a dotted name or a contraction. */
const WORD = /(^|[^\w=.'’-])([A-Za-z][\w-]*)(?![\w=-]|\.\w)/g;

/** Matches text that can follow a name, but not the article "a". */
const AFTER_NAME = /^(?:$|\S|\s+(?:[^\sA-Za-z\d"“'‘(]|(?:and|or|is|has|was|had|can|cannot|does|to)\b))/;

/**
 * Finds the node names in a piece of prose. The names "a" and "A" count only where they cannot be the article.
 * @param {string} prose
 * @param {readonly string[]} nodes
 * @returns {Array<{node: string, start: number}>}
 */
export function findNodeNames(prose, nodes) {
  return [...prose.matchAll(WORD)].flatMap(({ 1: lead, 2: node, index }) => {
    if (!nodes.includes(node)) return [];
    const start = index + lead.length;
    const isName =
      node.toLowerCase() !== 'a' ||
      AFTER_NAME.test(prose.slice(start + 1)) ||
      (node === 'A' && /[a-z,;]\s+$/.test(prose.slice(0, start)));
    return isName ? [{ node, start }] : [];
  });
}
