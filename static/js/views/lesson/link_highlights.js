/**
 * Highlights the object of the active link in the lesson text: an outline on the stage, a dotted line to it, and the
 * matching raw state. Pointing at an object highlights its words.
 */

import { linkLine } from './link_line.js';
import { attr, svg } from '../../lib/dom.js';
import { createFrameLoop } from '../../lib/frame_loop.js';
import { whyTopic } from '../../queries/run/why_topic.js';

/** @import { Link } from './linked_words.js' */
/** @import { Rect } from './link_line.js' */

/** How long the outline follows its object after a change, ms. This outlasts the stage's transitions. */
const FOLLOW_TIME = 700;

/** The space between an object and its outline, px. */
const OUTLINE_GAP = 3;

/** A lower object may have a line of text directly under it, so its outline is tight, px. */
const LOW_OBJECT = 26;

/** The distance from the right edge of the pane to the start of the line, px. */
const MARGIN = 15;

/** The parts of a card that show a field under another name. @type {Record<string, string>} */
const CARD_PARTS = {
  ballot: 'term',
  epoch: 'term',
  acceptedEpoch: 'votedFor',
  vote: 'votedFor',
  snapshot: 'log',
  phase: 'state',
};

/** The raw state fields that correspond to other names. @type {Record<string, string>} */
const STATE_FIELDS = { ballot: 'term', epoch: 'term', promised: 'term', accepted: 'log' };

/** Returns an attribute selector, if there is a value. @param {string} name @param {string|number|undefined} value */
const having = (name, value, operator = '=') =>
  value === undefined ? '' : `[data-${name}${operator}"${CSS.escape(String(value))}"]`;

/** @param {Link} link @returns {string} The selector for the red block that a violation puts on the link's entry. */
const alarmOf = ({ node = '', index = 0 }) => `.card-alarm${having('ask', whyTopic('entry', node, index))}`;

/**
 * @param {Link} link
 * @returns {string[]} The selectors for the link's object, from the best match to the last resort.
 */
function selectorsOf({ node, field, index, type, reply, to }) {
  if (type) {
    const message = `.message${having('type', type)}${having('from', node)}${having('to', to)}`;
    // An exchange of the trail has the direction of its request.
    const [asked, answered] = [
      [node, to],
      [to, node],
    ].map(([from, peer]) => {
      const exchange = `.trail-exchange${having('type', type)}${having('from', from)}${having('to', peer)}`;
      return [`${exchange} .trail-label`, exchange];
    });
    // In the lanes, the copies of a request share a label, which lists their receivers.
    const label = `.lane-label${having('type', type)}${having('from', node)}${having('to', to, '~=')}`;
    const labels = (/** @type {string} */ kind) => [`${label}${kind}[data-cited]`, `${label}${kind}`];
    const replies = [...labels('[data-verdict]'), `${message}[data-reply]`, ...answered];
    return reply ? replies : [...labels(':not([data-verdict])'), `${message}:not([data-reply])`, ...asked, ...replies];
  }
  const card = `.node${having('node', node)}`;
  const parts = [index ? having('index', index) : '', having('field', field), having('field', CARD_PARTS[field ?? ''])];
  return [...parts.filter(Boolean), '.card-frame'].map((part) => `${card} ${part}`);
}

/** @param {Link} link @returns {string|null} The selector for the link's part of the raw state. */
function stateSelectorOf({ node = '', field, type }) {
  if (type) return null;
  const part = field ? having('ask', whyTopic('field', node, STATE_FIELDS[field] ?? field)) : '.state-node';
  return `${having('node-line', node)} ${part}`;
}

/**
 * Returns the outline of a link's object; null if it is not on the stage. A part that the card omits is replaced by
 * the card.
 * @param {Element} stage
 * @param {Link} link
 * @returns {Rect|null}
 */
function outlineOf(stage, link) {
  for (const selector of [alarmOf(link), ...selectorsOf(link)]) {
    for (const element of stage.querySelectorAll(selector)) {
      const { left, top, right, bottom, width, height } = element.getBoundingClientRect();
      if (width === 0 || getComputedStyle(element).visibility === 'hidden') continue;
      const gap = height < LOW_OBJECT ? 0.5 : OUTLINE_GAP;
      return { left: left - OUTLINE_GAP, top: top - gap, right: right + OUTLINE_GAP, bottom: bottom + gap };
    }
  }
  return null;
}

/**
 * @param {Link[]} links
 * @param {Element} target An element of the stage or the raw state.
 * @returns {Link[]} The links to that element, or else those to the node that it belongs to.
 */
function linksTo(links, target) {
  const exact = links.filter((link) => {
    if (!link.field && !link.type) return false;
    const selectors = selectorsOf(link);
    return target.closest(
      [...(link.type ? selectors : [selectors[0]]), alarmOf(link), stateSelectorOf(link)].filter(Boolean).join(),
    );
  });
  if (exact.length > 0) return exact;
  const owner = target.closest('.node, [data-node-line]');
  const id = owner?.getAttribute('data-node') ?? owner?.getAttribute('data-node-line');
  return links.filter(({ node, field, type }) => node === id && !field && !type);
}

/**
 * Creates the highlights for the links in a step's text.
 * @param {HTMLElement} root The element that holds the text.
 * @returns {{update: (links: Link[], model: import('../../types.js').Model) => void}}
 */
export function createLinkHighlights(root) {
  const stage = document.getElementById('stage') ?? document.body;
  const pane = root.closest('.lesson-body') ?? root;
  const outline = svg('rect', { rx: 8 });
  const line = svg('path', { class: 'link-line' });
  const dot = svg('circle', { class: 'link-dot', r: 3 });
  const overlay = svg('svg', { class: 'link-overlay', 'aria-hidden': 'true' }, [outline, line, dot]);
  document.body.append(overlay);

  /** @type {Link[]} */
  let links = [];
  /** The link under the pointer. @type {Link|undefined} */
  let hovered;
  /** The link that was focused or tapped. @type {Link|undefined} */
  let chosen;
  /** The link that the step starts with. @type {Link|undefined} */
  let initial;
  /** The links whose object is under the pointer. @type {Link[]} */
  let pointed = [];
  /** The highlighted parts of the raw state. @type {Element[]} */
  let stateParts = [];
  /** Whether a menu or a class question has the reader's attention. */
  let interrupted = false;
  /** @type {unknown} */
  let violation = null;
  /** The frame time at which the outline stops following; null if a change has just happened. @type {number|null} */
  let followUntil = null;

  const activeLink = () => hovered ?? chosen ?? (interrupted ? undefined : initial);

  /** @param {Link} link @param {Rect} box */
  function drawLine({ word }, box) {
    const bounds = pane.getBoundingClientRect();
    const lastLine = [...word.getClientRects()].at(-1) ?? bounds;
    const from = { x: bounds.right - MARGIN, y: (lastLine.top + lastLine.bottom) / 2 };
    const isBeside = bounds.right <= stage.getBoundingClientRect().left + 1;
    const cards = [...stage.querySelectorAll('.card-frame, .client')].map((card) => card.getBoundingClientRect());
    const path = isBeside && from.y > bounds.top && from.y < bounds.bottom ? linkLine(from, box, cards) : null;
    attr(line, 'd', path);
    attr(dot, 'display', path ? null : 'none');
    attr(dot, 'cx', from.x);
    attr(dot, 'cy', from.y);
  }

  function draw() {
    const active = activeLink();
    const isShown = active?.word.offsetParent && getComputedStyle(active.word).visibility !== 'hidden';
    const link = isShown ? active : undefined;
    const box = link && outlineOf(stage, link);
    if (link && box) {
      drawLine(link, box);
      attr(outline, 'x', box.left);
      attr(outline, 'y', box.top);
      attr(outline, 'width', box.right - box.left);
      attr(outline, 'height', box.bottom - box.top);
    }
    attr(overlay, 'data-shown', Boolean(box));
    for (const each of links) attr(each.word, 'data-active', (each === link && Boolean(box)) || pointed.includes(each));
    for (const each of links.filter(({ index }) => index)) {
      attr(each.word, 'data-violated', violation !== null && stage.querySelector(alarmOf(each)) !== null);
    }

    const selector = link && stateSelectorOf(link);
    const parts = selector ? [...document.querySelectorAll(selector)] : [];
    for (const part of [...stateParts, ...parts]) attr(part, 'data-linked', parts.includes(part));
    stateParts = parts;
  }

  const loop = createFrameLoop((time) => {
    draw();
    followUntil ??= time + FOLLOW_TIME;
    return activeLink() !== undefined && time < followUntil;
  });

  function redraw() {
    followUntil = null;
    loop.request();
  }

  const follow = () => void (activeLink() && redraw());

  /** @param {Event} event */
  const linkAt = ({ target }) => links.find(({ word }) => target instanceof Node && word.contains(target));

  /** @param {Link|undefined} link */
  function choose(link) {
    chosen = link;
    redraw();
  }

  /** @param {Event} event */
  function point(event) {
    const { target, type } = event;
    const isTouch = 'pointerType' in event && event.pointerType === 'touch';
    const word = type === 'pointerover' && !isTouch ? linkAt(event) : undefined;
    const found = target instanceof Element && target.closest('#stage, .state-line') ? linksTo(links, target) : [];
    if (word === hovered && found.length === pointed.length && found[0] === pointed[0]) return;
    hovered = word;
    pointed = found;
    redraw();
  }

  for (const type of ['pointerover', 'focusin']) document.addEventListener(type, point);
  document.documentElement.addEventListener('pointerleave', point);
  for (const type of ['click', 'focusin']) root.addEventListener(type, (event) => choose(linkAt(event)));
  root.addEventListener('focusout', () => choose(undefined));
  document.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape' || !activeLink()) return;
    hovered = initial = undefined;
    choose(undefined);
  });
  addEventListener('scroll', follow, { capture: true, passive: true });
  const resizes = new ResizeObserver(redraw);
  for (const element of [stage, pane, root]) resizes.observe(element);

  return {
    update(current, model) {
      const before = { interrupted, violation };
      violation = model.violation;
      interrupted = Boolean(model.selection || model.classroom.question || !model.lesson);
      if (current !== links) {
        links = current;
        hovered = chosen = undefined;
        pointed = [];
        initial = links.find(({ authored }) => authored);
        redraw();
      } else if (interrupted !== before.interrupted || violation !== before.violation) redraw();
      else follow();
    },
  };
}
