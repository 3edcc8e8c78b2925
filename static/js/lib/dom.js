/** DOM helpers. The setters skip unchanged values, so views can call them on every frame. */

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

/** The `nodeType` of a text node. */
const TEXT_NODE = 3;

/** @typedef {WeakMap<Element, Map<string, any>>} Written Cached values, by element and name. */

/**
 * The last written attributes, styles and classes. Reading them back from the DOM would be slower.
 */
const written = {
  /** @type {Written} */ attributes: new WeakMap(),
  /** @type {Written} */ styles: new WeakMap(),
  /** @type {Written} */ classes: new WeakMap(),
};

/** @type {WeakMap<Element, string>} */
const texts = new WeakMap();

/**
 * Caches the value written to an element under `name`, and returns whether it differs from the previously cached one.
 * @param {Written} cache
 * @param {Element} element
 * @param {string} name
 * @param {any} value
 * @returns {boolean}
 */
function differs(cache, element, name, value) {
  let known = cache.get(element);
  if (!known) {
    known = new Map();
    cache.set(element, known);
  }
  if (known.get(name) === value && (value !== undefined || known.has(name))) return false;
  known.set(name, value);
  return true;
}

/**
 * Sets an attribute, or removes it if the value is null, undefined or false.
 * @param {Element} element
 * @param {string} name
 * @param {string|number|boolean|null|undefined} value true sets an empty attribute.
 */
export function attr(element, name, value) {
  if (!differs(written.attributes, element, name, value)) return;
  if (value === null || value === undefined || value === false) element.removeAttribute(name);
  else element.setAttribute(name, value === true ? '' : String(value));
}

/**
 * Sets an element's text, skipping the write if it is unchanged. The last text is cached, so do not also set this
 * element's `textContent`.
 * @param {Element} element
 * @param {string|number} text
 */
export function text(element, text) {
  const value = String(text);
  if (texts.get(element) === value) return;
  texts.set(element, value);
  const { firstChild } = element;
  // Reuse the text node, because a new one would need a fresh layout.
  if (firstChild?.nodeType === TEXT_NODE && !firstChild.nextSibling) firstChild.nodeValue = value;
  else element.textContent = value;
}

/**
 * Sets one style property through the CSSOM, because the Content Security Policy forbids style attributes.
 * @param {Element} element
 * @param {string} name A CSS property, including custom ones.
 * @param {string|number|null} value null removes it.
 */
export function style(element, name, value) {
  if (!differs(written.styles, element, name, value)) return;
  const declaration = /** @type {HTMLElement|SVGElement} */ (element).style;
  if (value === null) declaration.removeProperty(name);
  else declaration.setProperty(name, String(value));
}

/**
 * Adds or removes a CSS class, skipping the write if it is unchanged.
 * @param {Element} element
 * @param {string} name A class name.
 * @param {boolean} on
 */
export function toggle(element, name, on) {
  if (differs(written.classes, element, name, on)) element.classList.toggle(name, on);
}

/**
 * Shows or hides an element. Reads the current state from the DOM, because other code may also change it, and skips
 * redundant writes, which would trigger a style recalculation.
 * @param {HTMLElement} element
 * @param {boolean} hidden
 */
export function hide(element, hidden) {
  if (element.hidden !== hidden) element.hidden = hidden;
}

/**
 * Adds attributes, event listeners, text and children to a new element.
 * @param {Element} element
 * @param {Record<string, any>} attributes
 * @param {Array<Element|string|null>} children
 */
function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith('on')) element.addEventListener(name.slice(2), value);
    else if (name === 'text') text(element, value);
    else attr(element, name, value);
  }
  for (const child of children) {
    if (child !== null) element.append(child);
  }
}

/**
 * Creates an SVG element.
 * @template {keyof SVGElementTagNameMap} T
 * @param {T} tag
 * @param {Record<string, any>} [attributes] `text` sets the content; `onclick` and similar names add listeners.
 * @param {Array<Element|string|null>} [children]
 * @returns {SVGElementTagNameMap[T]}
 */
export function svg(tag, attributes = {}, children = []) {
  const element = document.createElementNS(SVG_NAMESPACE, tag);
  fill(element, attributes, children);
  return element;
}

/**
 * Creates an HTML element.
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {Record<string, any>} [attributes] `text` sets the content; `onclick` and similar names add listeners.
 * @param {Array<Element|string|null>} [children]
 * @returns {HTMLElementTagNameMap[T]}
 */
export function html(tag, attributes = {}, children = []) {
  const element = document.createElement(tag);
  fill(element, attributes, children);
  return element;
}

/**
 * Creates a button that does not submit a form.
 * @param {string|Array<Element|string|null>} content The text or the children.
 * @param {(event: MouseEvent) => unknown} onclick
 * @param {Record<string, any>} [attributes]
 * @returns {HTMLButtonElement}
 */
export function createButton(content, onclick, attributes) {
  return html('button', { type: 'button', ...attributes, onclick }, [content].flat());
}

/**
 * Returns a function that syncs an element's children with a list, one child per item, in order. A child is created
 * once, moved only if the order changes, and removed with its item.
 *
 * @template Item
 * @template {Element} Child
 * @param {Element} parent The container, which must have no other children.
 * @param {(item: Item) => string|number} keyOf
 * @param {(item: Item) => Child} create
 * @param {(child: Child, item: Item, index: number) => void} update
 * @param {{recycle?: boolean}} [options] Set `recycle` if `update` fully rewrites a child. Children are then recycled
 *   when all items are replaced.
 * @returns {(items: Iterable<Item>) => void}
 */
export function keyed(parent, keyOf, create, update, { recycle = false } = {}) {
  /** @type {Map<string|number, Child>} */
  let children = new Map();
  return (items) => {
    const list = [...items];
    // Remove stale children first, so that the ones after them do not have to move.
    const keys = new Set(list.map(keyOf));
    const before = children.size;
    /** @type {Child[]} */
    const removed = [];
    for (const [key, child] of children) {
      if (keys.has(key)) continue;
      removed.push(child);
      children.delete(key);
    }
    const spare = recycle && removed.length === before ? removed.splice(0, keys.size).reverse() : [];
    for (const child of removed) child.remove();
    /** @type {Map<string|number, Child>} */
    const next = new Map();
    let index = 0;
    let cursor = parent.firstElementChild;
    for (const item of list) {
      const key = keyOf(item);
      if (next.has(key)) continue;
      const child = children.get(key) ?? spare.pop() ?? create(item);
      next.set(key, child);
      children.delete(key);
      if (child === cursor) cursor = cursor.nextElementSibling;
      else parent.insertBefore(child, cursor);
      update(child, item, index);
      index += 1;
    }
    children = next;
  };
}

/**
 * Creates a `pointerenter` handler that reports the start and the end of a hover. An element that is removed from under
 * the pointer gets no `pointerleave`, so the hover also ends when the pointer is over anything else.
 * @param {() => void} onStart
 * @param {() => void} onEnd
 * @returns {(event: Event) => void}
 */
export function trackHover(onStart, onEnd) {
  return ({ currentTarget }) => {
    const element = /** @type {Element} */ (currentTarget);
    const listeners = new AbortController();
    const { signal } = listeners;
    function end() {
      listeners.abort();
      onEnd();
    }
    element.addEventListener('pointerleave', end, { signal });
    document.addEventListener('pointerover', (event) => event.composedPath().includes(element) || end(), { signal });
    onStart();
  };
}

/**
 * Wraps a click handler so that a double-click or triple-click calls it once.
 * @param {() => void} handler
 * @returns {(event: UIEvent) => void}
 */
export function firstClickOnly(handler) {
  return (event) => {
    if (event.detail <= 1) handler();
  };
}
