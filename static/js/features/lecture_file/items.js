/** The items of an offline file's list (templates/offline_item.html), and the pages that show them. */

import { decodeBase64 } from '../../lib/base64.js';

/**
 * @typedef {object} Item
 * @property {HTMLElement} element
 * @property {string} place Its name in the file's address.
 * @property {string} title
 * @property {number} steps The number of steps that it shows.
 * @property {number} [first] In a deck, the lesson's step at which it starts, counting from 1.
 * @property {boolean} isPage Whether it is a page of a deck.
 * @property {string} [lesson] A lesson's id.
 * @property {string} [url] The URL that a sandbox would have on a server.
 */

/** @param {HTMLElement} element @param {number} index @returns {Item} */
const readItem = (element, index) => ({
  element,
  place: element.dataset.place ?? String(index + 1),
  title: element.dataset.title ?? element.querySelector('strong')?.textContent ?? '',
  steps: Number(element.dataset.steps),
  first: Number(element.dataset.first) || undefined,
  isPage: element.classList.contains('offline-page'),
  lesson: element.dataset.lesson,
  url: element.dataset.sandbox === undefined ? undefined : `/sandbox?${element.dataset.sandbox}`,
});

/** The items in the order in which they are presented. */
export const items = [
  .../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.offline-lessons > li')),
].map(readItem);

const sandboxElement = document.getElementById('sandbox');

/** The sandbox below the list, which is not presented. It holds the page of every sandbox, if the file has the engine. */
export const sandbox = sandboxElement ? readItem(sandboxElement, items.length) : undefined;

/** Every item that has a link. */
export const allItems = sandbox ? [...items, sandbox] : items;

/** Returns whether an item can be shown. A sandbox is hidden without a working engine. @param {Item} item */
const isAvailable = ({ element }) => !element.hidden;

/** @param {string} [place] */
export const findItem = (place) => allItems.filter(isAvailable).find((each) => each.place === place);

/** The lessons to which another lesson may link. An excerpt from the middle of one numbers its steps differently. */
export const linkableLessons = items.filter(({ lesson, first = 1 }) => lesson && first === 1);

/** @param {string} id */
export const findLesson = (id) => linkableLessons.find((each) => each.lesson === id);

/**
 * Returns the item after or before another, if there is one.
 * @param {Item} item
 * @param {1|-1} direction
 * @returns {Item|undefined}
 */
export function neighborOf(item, direction) {
  const order = items.filter((each) => each === item || isAvailable(each));
  return order.includes(item) ? order[order.indexOf(item) + direction] : undefined;
}

/** Returns the text that an element holds in compressed form. @param {Element|null} element */
export function unpack(element) {
  const bytes = decodeBase64(element?.textContent ?? '');
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'))).text();
}

/** @type {Promise<string>|undefined} */
let app;

/** Returns the start of the room page, which all items share. */
export const loadApp = () => (app ??= unpack(document.getElementById('app')));

/** Returns the data URL of a slide's picture, which the file stores only in its readable text. @param {string} id */
const pictureOf = (id) => document.querySelector(`img[data-picture="${id}"]`)?.getAttribute('src') ?? '';

/** Returns the rest of an item's page. @param {Item} item */
async function payloadOf({ element }) {
  const holder = findItem(element.dataset.same)?.element ?? element; // A deck stores a lesson once for all its excerpts.
  const packed = await unpack(holder.lastElementChild);
  return packed.replace(/\0(\w+)\0/g, (_, id) => pictureOf(id));
}

/**
 * Returns an item's whole page.
 * @param {Item} item
 * @param {string} head Markup to add to its head.
 */
export const pageOf = async (item, head) => `${await loadApp()}${head}${await payloadOf(item)}`;
