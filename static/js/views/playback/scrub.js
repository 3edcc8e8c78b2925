/** The scrubber: a slider over the current lesson step, or over the whole run with a few labeled marks. */

import { isDeparture } from '../../queries/run/departures.js';
import { textWidth } from '../../stage/geometry/labels.js';
import { firstAtLeast, marksToLabel, toP, toX } from '../inspect/timeline/time_scale.js';
import { attr, hide, html, keyed, style, text, toggle } from '../../lib/dom.js';
import { entryLabel, milliseconds } from '../../queries/words/format.js';
import { moveAlong } from '../../ui/motion.js';
import { hasLeaders, termText } from '../../queries/cluster/protocol.js';
import { whyTopic } from '../../queries/run/why_topic.js';
import { t } from '../../lib/i18n.js';
import { isInPast } from '../../queries/run/past.js';
import { fontScale } from '../../ui/when_visible.js';

/** @import { Mark, Model, TimeWindow } from '../../types.js' */
/** @typedef {Exclude<Mark['kind'], 'term'|'vote'|'command'>} ShownKind */

/** How far a label may extend past the ends of the bar, px. */
const LABEL_OVERHANG = 10;

/** The width of the smallest pointer target (WCAG 2.5.8), px. */
const MIN_TARGET = 24;

/** How far PageUp and PageDown move, as a fraction of the bar. */
const PAGE_FRACTION = 1 / 12;

/** The kinds of mark that the scrubber shows, and their priority when not all fit. @type {Record<string, number>} */
const WEIGHT = { violation: 9, crash: 7, cut: 7, leader: 6, members: 5, heal: 4, write: 3, restart: 3, snapshot: 2 };

/** A protocol without leaders has no terms to show, so its marks are the ballots. @type {Record<string, number>} */
const LEADERLESS_WEIGHT = { ...WEIGHT, election: 6, commit: 5 };

/** The maximum number of marks to choose from, so that a long run stays cheap. */
const MAX_CANDIDATES = 200;

/** The longest write that a label spells out, in characters. */
const MAX_WRITE_LENGTH = 10;

/** Returns a short write as "x=1"; null for any other request. @param {Record<string, any>|undefined} request */
function writeLabel(request) {
  const label = request?.op === 'set' ? entryLabel({ index: 0, term: 0, set: { [request.key]: request.value } }) : null;
  return label && label.length <= MAX_WRITE_LENGTH ? label : null;
}

/** Returns a mark's label. @param {Mark} mark @param {Model} model */
function labelOf({ kind, label, from }, model) {
  if (kind === 'write') return writeLabel(model.event(from)?.data.request) ?? label;
  if (kind === 'violation')
    return t(isDeparture(model.event(from), model.session) ? 'mark.departure' : 'mark.violation');
  if (kind === 'commit' && model.protocol.oneDecision) return t('card.learned.short');
  if (kind === 'cut') return t('mark.partition');
  const term = kind === 'leader' ? model.event(from)?.data.term : undefined;
  return (term !== undefined && termText(model.protocol, term)) || label;
}

/**
 * Returns a mark's name for screen readers, such as "node1 became leader at 180 ms, term 1". It contains the visible
 * label, so that speech input can choose the mark.
 * @param {Mark} mark
 * @param {Model} model
 */
function nameOf(mark, model) {
  const kind = isDeparture(model.event(mark.from), model.session) ? 'departure' : /** @type {ShownKind} */ (mark.kind);
  const time = milliseconds(model.timeAt(mark.p));
  const name = t(`time.mark.${kind}`, { node: mark.node ?? '', mark: mark.label, time });
  const label = labelOf(mark, model);
  return name.toLowerCase().includes(label.toLowerCase()) ? name : `${name}${t('comma.clause')}${label}`;
}

/**
 * Creates the timeline slider, with a mark for each notable event.
 * @param {HTMLElement} root
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createScrub(root, dispatch) {
  const fill = html('div', { class: 'scrub-fill' });
  const clock = html('span', { class: 'scrub-time', 'aria-hidden': 'true' });
  const knob = html('div', { class: 'scrub-knob' }, [clock]);
  const now = html('span', { class: 'scrub-now', 'aria-hidden': 'true', text: t('time.now'), hidden: true });
  const track = html(
    'div',
    {
      class: 'scrub-track',
      tabindex: 0,
      role: 'slider',
      'aria-label': t('time.title'),
      'aria-orientation': 'horizontal',
    },
    [html('div', { class: 'scrub-line' }, [fill]), knob],
  );
  const marks = html('div', { class: 'scrub-marks', role: 'list', 'aria-label': t('time.marks') });
  root.append(html('div', { class: 'scrub-bar' }, [track, marks, now]));

  /** @type {Model|null} */
  let latest = null;
  let width = 0;
  let isDragging = false;

  new ResizeObserver(([entry]) => {
    width = entry.contentRect.width;
    if (latest) draw(latest, true);
  }).observe(track);

  /** Moves the cursor within the bar. A lesson stays on its step, even at the bar's ends. @param {number} p */
  function seek(p) {
    const step = latest?.lesson ? latest.step : undefined;
    dispatch({ type: 'seek', p: Math.max(bar.p0, Math.min(bar.p1, p)), step });
  }

  /** @param {PointerEvent} event */
  const seekToPointer = (event) => seek(toP(bar, event.clientX - track.getBoundingClientRect().left, width));
  track.addEventListener('pointerdown', (event) => {
    if (event.button !== 0) return;
    isDragging = true;
    track.setPointerCapture(event.pointerId);
    seekToPointer(event);
  });
  track.addEventListener('pointermove', (event) => isDragging && seekToPointer(event));
  for (const end of ['pointerup', 'pointercancel']) track.addEventListener(end, () => (isDragging = false));
  track.addEventListener('keydown', (event) => {
    if (!latest) return;
    const { p, lesson } = latest;
    const page = (bar.p1 - bar.p0) * PAGE_FRACTION;
    const direction = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key];
    // In a lesson, PageUp and PageDown change the step.
    const to = { Home: bar.p0, End: bar.p1, ...(!lesson && { PageUp: p + page, PageDown: p - page }) }[event.key];
    if (event.shiftKey || (!direction && to === undefined)) return;
    event.preventDefault();
    event.stopPropagation();
    if (direction) dispatch({ type: direction > 0 ? 'step' : 'stepBack' });
    else seek(Number(to));
  });

  /** @param {Element|null} element */
  const seqOf = (element) => Number(element instanceof HTMLElement ? element.dataset.seq : NaN);
  let clicked = false;
  marks.addEventListener('focusout', () => (clicked = false));
  marks.addEventListener('click', (event) => {
    clicked = event.detail > 0;
    const button = event.target instanceof Element ? event.target.closest('.scrub-dot') : null;
    if (button) dispatch({ type: 'seekSeq', seq: seqOf(button.parentElement) });
  });
  marks.addEventListener('keydown', (event) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    // After a click, the arrow keys step through the run from that mark.
    if (!step || clicked || event.shiftKey || !(event.target instanceof Element)) return;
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

  /** The time window that the bar shows. @type {TimeWindow} */
  let bar = { p0: 0, p1: 1 };
  /** @type {Map<Mark, number>} */
  let labelCenters = new Map();
  const drawMarks = keyed(
    marks,
    (/** @type {Mark} */ mark) => mark.from,
    () =>
      html('div', { class: 'scrub-mark', role: 'listitem' }, [
        html('button', { class: 'scrub-dot', type: 'button', tabindex: -1 }),
      ]),
    (element, mark) => {
      if (!latest) return;
      const [dot] = element.children;
      const x = toX(bar, mark.p, width);
      style(element, 'transform', `translateX(${x.toFixed(1)}px)`);
      attr(element, 'data-kind', mark.kind);
      attr(element, 'data-from', mark.from);
      attr(element, 'data-seq', mark.seq);
      attr(dot, 'data-ask', whyTopic('event', mark.from));
      attr(dot, 'title', null);
      attr(dot, 'aria-label', nameOf(mark, latest));
      text(dot, labelOf(mark, latest));
      style(dot, '--shift', `${((labelCenters.get(mark) ?? x) - x).toFixed(0)}px`);
    },
    { recycle: true },
  );

  /** Returns the width of a mark's label with its margins, px. @param {Mark} mark @param {Model} model */
  const labelWidth = (mark, model) => Math.max(MIN_TARGET, textWidth(labelOf(mark, model), 11 * fontScale()) + 4);

  marks.addEventListener('pointerover', (event) => {
    const dot = event.target instanceof Element ? event.target.closest('.scrub-dot') : null;
    if (!(dot instanceof HTMLElement) || !latest) return;
    const marked = latest.event(Number(dot.parentElement?.dataset.from));
    const sentence = marked && latest.explain(marked);
    attr(dot, 'title', [dot.getAttribute('aria-label'), sentence?.text].filter(Boolean).join('\n'));
  });

  /** Draws the marks whose labels fit. @param {Model} model @param {number} count The number of marks reached. */
  function placeMarks(model, count) {
    const weights = hasLeaders(model.protocol) ? WEIGHT : LEADERLESS_WEIGHT;
    const withheld = model.screen.hidden.includes('verdicts') ? 'violation' : null;
    const all = model.marks
      .slice(0, count)
      .filter(({ kind, p }) => kind in weights && kind !== withheld && p >= bar.p0);
    const stride = Math.ceil(all.length / MAX_CANDIDATES);
    const candidates = all.filter(({ kind }, i) => i % stride === 0 || kind === 'violation');
    const overhang = now.hidden ? LABEL_OVERHANG : -textWidth(t('time.now'), 11 * fontScale());
    labelCenters = marksToLabel(
      candidates,
      (mark) => toX(bar, mark.p, width),
      (mark) => weights[mark.kind] - (isDeparture(model.event(mark.from), model.session) ? 1 : 0),
      (mark) => labelWidth(mark, model),
      [-LABEL_OVERHANG, width + overhang],
    );
    drawMarks(candidates.filter((mark) => labelCenters.has(mark)));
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
    bar = model.scrub;
    const length = bar.p1 - bar.p0;
    const share = length > 0 ? Math.max(0, Math.min(1, (model.p - bar.p0) / length)) : 1;
    moveAlong(fill, 'scaleX(0)', 'scaleX(1)', share);
    moveAlong(knob, 'translateX(0px)', `translateX(${width}px)`, share);
    toggle(root, 'still', length <= 0);
    const isPast = isInPast(model);
    hide(now, !isPast);
    // While the run is live, the time would change too fast to read.
    text(clock, model.lesson || model.live || length <= 0 ? '' : milliseconds(model.time));
    const limit = Math.max(model.reveal, model.seq);
    const count = model.lesson || length <= 0 ? 0 : firstAtLeast(model.marks, limit + 1, (each) => each.seq);
    // While the run grows, the marks are placed again only when the last one, which moves fastest, has moved by a pixel.
    const lastX = count && Math.round(toX(bar, model.marks[count - 1].p, width));
    const key = count ? [model.branch, bar.p0, lastX, count, isPast, model.screen.hidden].join() : '';
    if (all || key !== layoutKey) {
      layoutKey = key;
      placeMarks(model, count);
    }
    // A screen reader reads each new value of a focused slider, which during playback would be every heartbeat.
    if (announcedSeq !== model.seq && !(model.playing && document.activeElement === track)) {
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
