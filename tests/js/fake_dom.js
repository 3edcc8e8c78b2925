// A minimal DOM, for unit tests of views that are built with lib/dom.js. It has no layout and no selectors.

class FakeElement {
  attributes = new Map();
  listeners = new Map();
  styles = new Map();
  classes = new Set();
  childNodes = [];
  parent = null;
  style = {
    setProperty: (name, value) => this.styles.set(name, value),
    removeProperty: (name) => this.styles.delete(name),
  };
  classList = { toggle: (name, on) => (on ? this.classes.add(name) : this.classes.delete(name)) };

  constructor(tag) {
    this.tag = tag;
  }

  get children() {
    return this.childNodes.filter((child) => child instanceof FakeElement);
  }

  get firstElementChild() {
    return this.children[0] ?? null;
  }

  get nextElementSibling() {
    const siblings = this.parent.children;
    return siblings[siblings.indexOf(this) + 1] ?? null;
  }

  get hidden() {
    return this.hasAttribute('hidden');
  }

  set hidden(on) {
    this.toggleAttribute('hidden', on);
  }

  get textContent() {
    return this.childNodes.map((child) => child.textContent ?? child).join('');
  }

  set textContent(value) {
    this.replaceChildren(value);
  }

  getAttribute = (name) => this.attributes.get(name) ?? null;
  hasAttribute = (name) => this.attributes.has(name);
  setAttribute = (name, value) => this.attributes.set(name, value);
  removeAttribute = (name) => this.attributes.delete(name);
  toggleAttribute = (name, on) => (on ? this.setAttribute(name, '') : this.removeAttribute(name));
  addEventListener = (name, listener) => this.listeners.set(name, listener);
  hasChildNodes = () => this.childNodes.length > 0;
  contains = (other) => other === this || this.children.some((child) => child.contains(other));
  querySelector = () => null;
  querySelectorAll = () => [];
  after = (sibling) => this.parent.insertBefore(sibling, this.nextElementSibling);
  showModal = () => this.toggleAttribute('open', true);
  close = () => this.toggleAttribute('open', false);

  insertBefore(child, next) {
    if (child instanceof FakeElement) {
      child.remove();
      child.parent = this;
    }
    this.childNodes.splice(next ? this.childNodes.indexOf(next) : this.childNodes.length, 0, child);
  }

  append(...children) {
    for (const child of children) this.insertBefore(child, null);
  }

  replaceChildren(...children) {
    this.childNodes = [];
    this.append(...children);
  }

  remove() {
    if (this.parent) this.parent.childNodes = this.parent.childNodes.filter((child) => child !== this);
    this.parent = null;
  }

  scrollIntoView() {}

  /** Clicks the element unless it is disabled. `detail` counts the clicks of a double-click. */
  click(detail = 1) {
    if (!this.hasAttribute('disabled')) this.listeners.get('click')({ detail });
  }
}

/** Installs an empty page at `url` as the globals `document` and `location`. */
export function useFakeDom(url = 'http://raft.example/') {
  const documentElement = Object.assign(new FakeElement('html'), { dataset: {} });
  const createElement = (tag) => new FakeElement(tag);
  globalThis.document = { documentElement, createElement, createElementNS: (_, tag) => createElement(tag) };
  globalThis.location = new URL(url);
}

/** Lists an element and its descendants, without hidden elements and closed dialogs. */
export const visible = (element) =>
  element.hidden || (element.tag === 'dialog' && !element.hasAttribute('open'))
    ? []
    : [element, ...element.children.flatMap(visible)];

/** Lists the visible pieces of text, in document order. */
export const visibleTexts = (root) =>
  visible(root)
    .flatMap(({ childNodes }) => childNodes)
    .filter((child) => typeof child === 'string' && child.trim());

/** Returns the first visible button with the given name, if there is one. */
export const findButton = (root, name) =>
  visible(root).find((each) => each.tag === 'button' && (each.getAttribute('aria-label') ?? each.textContent) === name);

/** Waits until all settled promises have run their callbacks. */
export const flush = () => new Promise(setImmediate);
