/**
 * The scrub bar: a slider over the same time window as the space-time diagram above it, with a mark for each notable
 * moment.
 *
 * @module views/scrub
 */

import { textWidth } from '../geometry/labels.js';
import { firstAtLeast, marksToLabel, autoScrollSpeed, toP, toX } from '../geometry/time_scale.js';
import { attr, html, keyed, style, text, toggle } from '../lib/dom.js';
import { milliseconds } from '../lib/format.js';
import { createFrameLoop } from '../lib/frame_loop.js';
import { momentOf } from '../lib/moment_kinds.js';
import { moveAlong } from '../lib/motion.js';
import { termColor } from '../lib/protocol.js';
import { whyTopic } from '../lib/why_topic.js';
import { t } from '../lib/i18n.js';
import { revealLimit } from './parts/reveal_limit.js';
import { fontScale } from './parts/when_visible.js';

/** @typedef {import('../types.js').Mark} Mark */
/** @typedef {import('../types.js').Model} Model */
/** @typedef {import('../types.js').TimeWindow} TimeWindow */

/** Marks that are closer than this are drawn as one, px. */
const MIN_MARK_SPACING = 9;

/** How far a label may extend past the ends of the bar, px. */
const LABEL_OVERHANG = 10;

/** Distance from either end of the bar within which dragging auto-scrolls, px. */
const AUTO_SCROLL_ZONE = 4;

/**
 * How far inside the window the cursor stays while auto-scrolling, as a fraction of the window. This prevents a jump to
 * the next page.
 */
const CURSOR_INSET = 0.002;

/** Pointer movement below which a press is not a drag, px. */
const DRAG_THRESHOLD = 5;

/** How far PageUp and PageDown move, as a fraction of the bar. */
const PAGE_FRACTION = 1 / 12;

/** Label priority for each kind of mark, used when not all labels fit. @type {Record<string, number>} */
const WEIGHT = {
  violation: 9,
  leader: 6,
  members: 6,
  crash: 5,
  cut: 5,
  heal: 5,
  commit: 4,
  election: 4,
  restart: 3,
  snapshot: 3,
  term: 3,
  write: 2,
  command: 1,
  vote: 0,
};

/** @param {Mark} mark */
const weight = (mark) => WEIGHT[mark.kind] ?? 0;

/**
 * Creates the timeline slider, with a mark for each notable event.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createScrub(root, dispatch) {
  const fill = html('div', { class: 'scrub-fill' });
  const revealedBar = html('div', { class: 'scrub-seen' });
  const knob = html('div', { class: 'scrub-knob' });
  const track = html(
    'div',
    {
      class: 'scrub-track',
      tabindex: 0,
      role: 'slider',
      'aria-label': t('time.title'),
      'aria-orientation': 'horizontal',
    },
    [html('div', { class: 'scrub-line' }, [revealedBar, fill]), knob],
  );
  const marks = html('div', { class: 'scrub-marks', role: 'list', 'aria-label': t('time.marks') });
  root.append(html('div', { class: 'scrub-bar' }, [track, marks]));

  /** @type {Model|null} */
  let latest = null;
  let width = 0;
  /** The start and current position of the pointer that drags the knob, px. @type {{from: number, x: number}|null} */
  let drag = null;
  /** When auto-scrolling started, and the time of its last frame, ms. @type {{since: number, last: number}|null} */
  let autoScroll = null;

  new ResizeObserver(([entry]) => {
    width = entry.contentRect.width;
    if (latest) draw(latest, true);
  }).observe(track);

  /**
   * @returns {-1|0|1} The direction in which to auto-scroll; 0 unless the drag is at an end of the bar with more time
   *   beyond it.
   */
  function endReached() {
    if (!drag || !latest || Math.abs(drag.x - drag.from) < DRAG_THRESHOLD) return 0;
    if (drag.x <= AUTO_SCROLL_ZONE && bar.p0 > latest.span[0]) return -1;
    return drag.x >= width - AUTO_SCROLL_ZONE && bar.p1 < latest.span[1] ? 1 : 0;
  }

  const autoScrollLoop = createFrameLoop((now) => {
    const direction = endReached();
    if (!direction) {
      if (autoScroll) seekToPointer(); // The window has scrolled since the pointer last moved.
      autoScroll = null;
      return false;
    }
    const { since, last } = autoScroll ?? { since: now, last: now };
    autoScroll = { since, last: now };
    const length = bar.p1 - bar.p0;
    const delta = (direction * length * autoScrollSpeed(now - since) * (now - last)) / 1000;
    dispatch({ type: 'timeWindow', timeWindow: { p0: bar.p0 + delta, p1: bar.p1 + delta } });
    const p = (direction > 0 ? bar.p1 - length * CURSOR_INSET : bar.p0 + length * CURSOR_INSET) + delta;
    dispatch({ type: 'seek', p });
    return true;
  });

  /** Moves the cursor to the pointer. */
  function seekToPointer() {
    if (!latest || !drag) return;
    const [p0, p1] = latest.span;
    const p = toP(bar, Math.max(0, Math.min(width, drag.x)), width);
    dispatch({ type: 'seek', p: Math.max(p0, Math.min(p1, bar.p1, p)) });
  }

  /** @param {PointerEvent} event */
  function seek(event) {
    const x = event.clientX - track.getBoundingClientRect().left;
    drag = { from: drag?.from ?? x, x };
    if (endReached()) autoScrollLoop.request();
    else seekToPointer();
  }
  track.addEventListener('pointerdown', (event) => {
    if (event.button !== 0) return;
    drag = null;
    track.setPointerCapture(event.pointerId);
    seek(event);
  });
  track.addEventListener('pointermove', (event) => {
    if (drag) seek(event);
  });
  for (const end of ['pointerup', 'pointercancel']) track.addEventListener(end, () => (drag = null));
  track.addEventListener('keydown', (event) => {
    if (!latest) return;
    const [p0, p1] = latest.span;
    const page = (bar.p1 - bar.p0) * PAGE_FRACTION;
    const { p } = latest;
    /** @type {import('../types.js').Action|undefined} */
    const action = {
      ArrowRight: { type: /** @type {const} */ ('step') },
      ArrowUp: { type: /** @type {const} */ ('step') },
      ArrowLeft: { type: /** @type {const} */ ('stepBack') },
      ArrowDown: { type: /** @type {const} */ ('stepBack') },
      Home: { type: /** @type {const} */ ('seek'), p: p0 },
      End: { type: /** @type {const} */ ('seek'), p: p1 },
      ...(latest.lesson
        ? {}
        : {
            PageUp: { type: /** @type {const} */ ('seek'), p: Math.min(p1, p + page) },
            PageDown: { type: /** @type {const} */ ('seek'), p: Math.max(p0, p - page) },
          }),
    }[event.key];
    if (!action || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    dispatch(action);
  });

  /** @param {Element|null} element */
  const seqOf = (element) => Number(element instanceof HTMLElement ? element.dataset.seq : NaN);
  marks.addEventListener('click', (event) => {
    const button = event.target instanceof Element ? event.target.closest('.scrub-dot') : null;
    if (button) dispatch({ type: 'seekSeq', seq: seqOf(button.parentElement) });
  });
  marks.addEventListener('keydown', (event) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step || event.shiftKey || !(event.target instanceof Element)) return;
    event.preventDefault();
    event.stopPropagation();
    const here = event.target.closest('.scrub-mark');
    const next = step > 0 ? here?.nextElementSibling : here?.previousElementSibling;
    if (!next) return;
    setTabStop(next);
    /** @type {HTMLElement} */ (next.children[0]).focus();
  });

  /** Makes one mark the tab stop. The arrow keys move to the others. @param {Element|null} mark */
  function setTabStop(mark) {
    if (mark === tabStop) return;
    if (tabStop) attr(tabStop.children[0], 'tabindex', -1);
    if (mark) attr(mark.children[0], 'tabindex', 0);
    tabStop = mark;
  }
  /** @type {Element|null} */
  let tabStop = null;

  /** @type {Set<Mark>} */
  let labeledMarks = new Set();
  /** The time window that the bar shows. @type {TimeWindow} */
  let bar = { p0: 0, p1: 1 };
  const drawMarks = keyed(
    marks,
    (/** @type {Mark} */ mark) => mark.from,
    () =>
      html('div', { class: 'scrub-mark', role: 'listitem' }, [
        html('button', { class: 'scrub-dot', type: 'button', tabindex: -1 }),
      ]),
    (element, mark) => {
      const [dot] = element.children;
      const x = toX(bar, mark.p, width);
      style(element, 'transform', `translateX(${x.toFixed(1)}px)`);
      attr(element, 'data-kind', mark.kind);
      attr(element, 'data-from', mark.from);
      attr(element, 'data-seq', mark.seq);
      attr(dot, 'data-ask', whyTopic('event', mark.from));
      attr(dot, 'title', null);
      setMarkLabel(element, labeledMarks.has(mark) ? mark.label : '', x);
      if (!latest) return;
      attr(element, 'data-owner', mark.ballot ? termColor(mark.ballot, latest.protocol) : null);
      const params = {
        kind: t(`moment.${momentOf(mark.kind, latest.protocol)}`),
        mark: mark.label,
        time: milliseconds(latest.timeAt(mark.p)),
      };
      attr(
        dot,
        'aria-label',
        mark.node ? t('time.mark.node', { ...params, node: mark.node }) : t('time.mark.at', params),
      );
    },
    { recycle: true },
  );

  /**
   * Sets a mark's label, creating the element only when it is first needed.
   * @param {Element} element
   * @param {string} labelText
   * @param {number} x
   */
  function setMarkLabel(element, labelText, x) {
    if (!labelText && !element.children[1]) return;
    if (!element.children[1]) element.append(html('span', { class: 'scrub-name', 'aria-hidden': 'true' }));
    const label = element.children[1];
    text(label, labelText);
    const half = textWidth(labelText, 11 * fontScale()) / 2 + 4;
    style(
      label,
      '--shift',
      `${Math.max(half - x - LABEL_OVERHANG, Math.min(0, width + LABEL_OVERHANG - x - half)).toFixed(0)}px`,
    );
  }

  marks.addEventListener('pointerover', (event) => {
    const dot = event.target instanceof Element ? event.target.closest('.scrub-dot') : null;
    if (!(dot instanceof HTMLElement) || !latest) return;
    const marked = latest.event(Number(dot.parentElement?.dataset.from));
    const sentence = marked && latest.explain(marked);
    attr(dot, 'title', [dot.getAttribute('aria-label'), sentence?.text].filter(Boolean).join('\n'));
  });

  /** Places the marks that fit. @param {Model} model @param {number} limit The last event that may be shown. */
  function placeMarks(model, limit) {
    /** @type {Mark[]} */
    const visible = [];
    let edge = -Infinity;
    for (let i = firstAtLeast(model.marks, bar.p0, (each) => each.p); i < model.marks.length; i += 1) {
      const mark = model.marks[i];
      if (mark.seq > limit || mark.p > bar.p1) break;
      const x = toX(bar, mark.p, width);
      const last = visible[visible.length - 1];
      if (x - edge < MIN_MARK_SPACING && last) {
        if (weight(mark) > weight(last)) visible[visible.length - 1] = mark;
        continue;
      }
      visible.push(mark);
      edge = x;
    }
    const size = 11 * fontScale();
    const half = (/** @type {Mark} */ mark) => textWidth(mark.label, size) / 2 + 4;
    labeledMarks = marksToLabel(
      visible,
      (mark) =>
        Math.max(half(mark) - LABEL_OVERHANG, Math.min(width + LABEL_OVERHANG - half(mark), toX(bar, mark.p, width))),
      weight,
      (mark) => textWidth(mark.label, size),
    );
    drawMarks(visible);
    if (!tabStop?.isConnected) {
      tabStop = null;
      setTabStop(marks.firstElementChild);
    }
  }

  /** Cache key for the marks' positions. */
  let layoutKey = '';

  /** @param {Model} model @param {boolean} all */
  function draw(model, all) {
    if (width <= 0) return;
    bar = model.timeWindow;
    const x = toX(bar, model.p, width);
    const on = x >= -1 && x <= width + 1;
    const inside = Math.max(0, Math.min(width, x));
    moveAlong(fill, 'scaleX(0)', 'scaleX(1)', inside / width);
    moveAlong(knob, 'translateX(0px)', `translateX(${width}px)`, inside / width);
    toggle(knob, 'off', !on);
    const limit = revealLimit(model);
    const revealedTime = limit >= model.last ? model.span[1] : model.pOf(limit);
    moveAlong(revealedBar, 'scaleX(0)', 'scaleX(1)', toX(bar, revealedTime, width) / width);
    const shownMarks = firstAtLeast(model.marks, limit + 1, (each) => each.seq);
    const key = [model.branch, bar.p0, bar.p1, width, shownMarks, model.marks.at(-1)?.seq].join(' ');
    const needsLayout = all || key !== layoutKey;
    if (needsLayout) {
      layoutKey = key;
      placeMarks(model, limit);
    }
    if (needsLayout || announcedSeq !== model.seq) {
      for (const mark of marks.children) toggle(mark, 'ahead', seqOf(mark) > model.seq);
    }
    if (announcedSeq !== model.seq) {
      announcedSeq = model.seq;
      attr(track, 'aria-valuemin', 0);
      attr(track, 'aria-valuemax', model.last);
      attr(track, 'aria-valuenow', model.seq);
      attr(track, 'aria-valuetext', t('time.at', { time: milliseconds(model.time), event: model.seq, of: model.last }));
    }
  }
  let announcedSeq = -1;

  return {
    update(model) {
      latest = model;
      draw(model, false);
    },
  };
}
