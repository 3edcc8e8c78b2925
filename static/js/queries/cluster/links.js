/** Tells which links are cut. Each direction between two nodes is a link of its own. */

/** @typedef {Record<string, {cut: boolean}|undefined>} Links The links by "from>to". */

/** Returns whether messages from one node to another are blocked. @param {Links} links @param {string} from @param {string} to */
export const isCut = (links, from, to) => Boolean(links[`${from}>${to}`]?.cut);

/** Returns whether neither of two nodes can reach the other. @param {Links} links @param {string} a @param {string} b */
export const isCutBothWays = (links, a, b) => isCut(links, a, b) && isCut(links, b, a);

/** Returns whether two nodes can exchange messages. @param {Links} links @param {string} a @param {string} b */
export const areLinked = (links, a, b) => !isCut(links, a, b) && !isCut(links, b, a);
