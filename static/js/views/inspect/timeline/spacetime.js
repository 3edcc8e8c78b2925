/**
 * The space-time diagram: a line per node, colored by term, and an arrow per message. The canvas is redrawn only when
 * its content changes. The cursor and the overlay that hides the future are separate moving elements.
 */

import { toP, toX } from './time_scale.js';
import { attr, createButton, hide, html, keyed, style, svg, text, toggle } from '../../../lib/dom.js';
import { milliseconds } from '../../../queries/words/format.js';
import { messageType } from '../../../queries/cluster/messages.js';
import { moveAlong } from '../../../ui/motion.js';
import { whyTopic } from '../../../queries/run/why_topic.js';
import { t } from '../../../lib/i18n.js';
import { isInMotion } from '../../../queries/run/between_events.js';
import { canvasColors } from '../../../ui/canvas_colors.js';
import { createClientLane } from './client_lane.js';
import { arrowPosition, arrowsIn, drawDiagram, nearestArrow, nextArrow, rowY } from './diagram.js';
import { drawLabels } from './diagram_labels.js';
import { listenToDragAndZoom } from './drag_zoom.js';
import { iconButton } from '../../../ui/icons.js';
import { linesValidUntil, nodesWithLines, revealLimit } from '../../../queries/lesson/reveal_limit.js';
import { inkRole } from '../../../queries/cluster/roles.js';
import { fontScale } from '../../../ui/when_visible.js';

/** @import { Arrow, Model } from '../../../types.js' */

/** Frames between updates of the time label during playback, so that it stays readable. */
const CLOCK_FRAMES = 6;

/**
 * @param {number} arrows
 * @returns {number} The number of frames between canvas redraws during playback. The delay is unnoticeable, because new
 *   messages start at the cursor and extend under the overlay that hides the future.
 */
const redrawInterval = (arrows) => (arrows > 120 ? 12 : 6);

/** Zoom factor per button or key press, and pan distance per arrow key as a fraction of the time window. */
const ZOOM = 1.8;
const PAN = 0.12;

/**
 * Creates the space-time diagram, with a line per node and an arrow per message.
 * @param {HTMLElement} root
 * @param {import('../../../types.js').Dispatch} dispatch
 * @returns {import('../../../types.js').ViewPart}
 */
export function createSpacetime(root, dispatch) {
  const names = html('div', { class: 'spacetime-names' });
  /**
   * Offscreen canvas whose bitmap is transferred to the visible one. Drawing directly would make the browser copy the
   * visible canvas on every frame.
   */
  const offscreen = new OffscreenCanvas(1, 1);
  const canvas = html('canvas', { class: 'spacetime-canvas', 'aria-hidden': 'true' });
  const bitmapContext = canvas.getContext('bitmaprenderer');
  const futureOverlay = html('div', { class: 'spacetime-veil' });
  const timeLabel = html('output', { class: 'spacetime-flag', 'aria-live': 'off' });
  const cursor = html('div', { class: 'spacetime-cursor' }, [timeLabel]);
  const tip = html('div', { class: 'spacetime-tip overlay', hidden: true });
  const line = svg('line', { class: 'pointed-line' });
  const ends = [svg('circle', { class: 'pointed-end', r: 5 }), svg('circle', { class: 'pointed-end', r: 5 })];
  const pointed = svg('svg', { class: 'spacetime-pointed', 'aria-hidden': 'true' }, [line, ...ends]);
  const announcer = html('div', { class: 'visually-hidden', role: 'status' });
  /**
   * @param {string} name
   * @param {string} iconName
   * @param {number} factor 0 shows everything.
   */
  const zoomButton = (name, iconName, factor) =>
    iconButton(name, iconName, () => dispatch({ type: 'zoom', factor }), { class: 'icon quiet' });
  const zoomOut = zoomButton(t('diagram.out'), 'zoomOut', ZOOM);
  const zoomToFit = zoomButton(t('diagram.all'), 'fit', 0);
  const zoomIn = zoomButton(t('diagram.in'), 'zoomIn', 1 / ZOOM);
  const zoomButtons = html('div', { class: 'spacetime-zoom', role: 'group', 'aria-label': t('diagram.zoom') }, [
    zoomOut,
    zoomToFit,
    zoomIn,
  ]);
  const plane = html(
    'div',
    {
      class: 'spacetime-plane',
      tabindex: 0,
      role: 'application',
      'aria-label': t('diagram.title'),
      'aria-description': t('diagram.keys'),
    },
    [canvas, futureOverlay, pointed, cursor, tip],
  );
  /** A button mainly for screen readers. It becomes visible on focus. */
  const listButton = createButton(t('diagram.list'), () => void showMessageList(), {
    class: 'spacetime-list',
    'aria-haspopup': 'dialog',
  });
  root.append(names, plane, zoomButtons, listButton, announcer);

  /** @type {Model|null} */
  let latest = null;
  /** `height` covers the node lines; `whole` also includes the client lane. */
  let size = { width: 0, height: 0, whole: 0, scale: 1, dense: 1 };
  const clients = createClientLane();
  let drawnKey = '';
  /** @type {import('../../../types.js').TimeWindow|null} */
  let drawnWindow = null;
  /** The number of arrows in the last drawing. */
  let arrows = 0;
  /** How far the lines are drawn, presentation µs. */
  let drawnTo = 0;
  let frames = 0;

  new ResizeObserver(([entry]) => {
    const { width, height } = entry.contentRect;
    size = {
      width: Math.round(width),
      height: Math.round(height),
      whole: Math.round(height),
      scale: fontScale(),
      dense: Math.min(devicePixelRatio || 1, 2),
    };
    offscreen.width = Math.round(size.width * size.dense);
    offscreen.height = Math.round(size.whole * size.dense);
    drawnKey = '';
    drawnWindow = null;
    if (latest) draw(latest);
  }).observe(plane);

  /** @param {Arrow} arrow */
  function describeArrow(arrow) {
    const sent = latest?.event(arrow.sentSeq);
    const sentence = sent && latest?.explain(sent);
    return (
      sentence?.text ??
      t('diagram.message', { type: messageType(arrow.message), from: arrow.message.from, to: arrow.message.to })
    );
  }

  /** Moves the cursor to the middle of a message's flight, and selects the message. @param {Arrow} arrow */
  function selectArrow(arrow) {
    const p1 = arrow.p1 ?? arrow.p0;
    dispatch({ type: 'seek', p: arrow.p0 + (p1 - arrow.p0) / 2 });
    dispatch({ type: 'select', selection: { kind: 'message', id: String(arrow.id) } });
  }

  /** @type {ReturnType<typeof import('./message_list.js').createMessageList>|null} */
  let table = null;
  /** Shows the messages in the time window as a table. */
  async function showMessageList() {
    const { createMessageList } = await import('./message_list.js');
    table ??= createMessageList(selectArrow, describeArrow);
    if (latest) table.show(latest, arrowsIn(latest, latest.timeWindow), revealLimit(latest));
  }

  /**
   * The highlighted message. It is updated immediately, because the next key press may come before the next frame.
   * @type {number|null}
   */
  let highlightedId = null;

  /** @param {Arrow|null} arrow */
  function highlight(arrow) {
    const id = arrow?.id ?? null;
    if (!latest || id === highlightedId) return;
    highlightedId = id;
    dispatch({ type: 'point', message: id });
  }

  /** Whether the diagram itself set the current highlight, and should therefore clear it. */
  let ownsHighlight = false;

  /** Shows the tip below the pointer, or above it in the lower half. @param {number} y */
  function showTip(y) {
    const above = y > size.height / 2;
    style(tip, 'transform', `translateY(${Math.round(above ? y - 16 : y + 16)}px) translateY(${above ? -100 : 0}%)`);
    tip.hidden = false;
  }

  listenToDragAndZoom(plane, {
    timeWindow: () => latest?.timeWindow ?? null,
    partial: () => latest !== null && latest.timeWindow !== latest.whole,
    show: (timeWindow) => dispatch({ type: 'timeWindow', timeWindow }),
    zoom: (factor, p) => dispatch({ type: 'zoom', factor, p }),
    click({ x, y }) {
      if (!latest) return;
      const arrow = nearestArrow(latest, latest.timeWindow, size, x, y);
      if (arrow) {
        selectArrow(arrow);
        return;
      }
      const [p0, p1] = latest.span;
      dispatch({ type: 'seek', p: Math.max(p0, Math.min(p1, toP(latest.timeWindow, x, size.width))) });
    },
    hover(at) {
      const arrow = latest && at && nearestArrow(latest, latest.timeWindow, size, at.x, at.y);
      if (arrow && at) {
        text(tip, describeArrow(arrow));
        showTip(at.y);
      } else {
        tip.hidden = true;
      }
      if (!arrow && !ownsHighlight) return;
      ownsHighlight = Boolean(arrow);
      highlight(arrow);
    },
  });

  /**
   * Key handlers for the focused diagram. Each returns whether it handled the key.
   * @type {Record<string, () => boolean>}
   */
  const keys = {
    ArrowLeft: () => pan(-PAN),
    ArrowRight: () => pan(PAN),
    ArrowUp: () => highlightAdjacent(-1),
    ArrowDown: () => highlightAdjacent(1),
    Enter() {
      const arrow = highlightedId === null ? undefined : latest?.arrow(highlightedId);
      if (arrow) selectArrow(arrow);
      return arrow !== undefined;
    },
    /** Clears the highlight, unless a selection menu is open. Another handler closes that first. */
    Escape() {
      if (!latest || latest.selection || highlightedId === null) return false;
      highlight(null);
      return true;
    },
  };
  /** @param {number} share */
  function pan(share) {
    if (!latest || latest.timeWindow === latest.whole) return false;
    dispatch({ type: 'pan', share });
    return true;
  }
  /** @param {1|-1} direction */
  function highlightAdjacent(direction) {
    const arrow = latest && nextArrow(latest, latest.timeWindow, highlightedId, direction);
    if (!arrow) return true;
    ownsHighlight = true;
    highlight(arrow);
    text(announcer, describeArrow(arrow));
    return true;
  }
  plane.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey || !keys[event.key]?.()) return;
    event.preventDefault();
    event.stopPropagation();
  });
  plane.addEventListener('blur', () => {
    if (ownsHighlight) highlight(null);
    ownsHighlight = false;
  });

  /** @param {Model} model @returns {number} The number of role changes. */
  const countRoleChanges = ({ roles }) => Object.values(roles).reduce((sum, spans) => sum + spans.length, 0);

  let rows = 1;
  const drawNames = keyed(
    names,
    (/** @type {string} */ id) => id,
    (id) => html('span', { class: 'spacetime-name truncate', text: id, title: id }),
    (element, id, index) => {
      if (latest) attr(element, 'data-role', inkRole(latest, id));
      style(element, 'top', `${rowY(index, rows, size).toFixed(1)}px`);
    },
  );

  /**
   * Returns a cache key for the canvas content; the canvas is redrawn when it changes.
   *
   * During live playback, lines are drawn ahead, so only new messages and role changes count. In a lesson, changes
   * smaller than a pixel are ignored.
   * @param {Model} model
   * @param {number} revealedSeq
   * @param {boolean} playing
   */
  function contentKey(model, revealedSeq, playing) {
    const { timeWindow } = model;
    const end = revealedSeq >= model.last ? model.span[1] : model.pOf(revealedSeq);
    const far =
      playing && model.live
        ? `${model.arrows.length} ${countRoleChanges(model)}`
        : playing || model.live
          ? Math.floor(Math.max(-1, Math.min(size.width + 1, toX(timeWindow, end, size.width))))
          : `${model.last} ${revealedSeq}`;
    return [
      model.branch,
      model.observer,
      far,
      playing,
      timeWindow.p0,
      timeWindow.p1,
      model.theme,
      size.width,
      size.height,
      size.scale,
    ].join(' ');
  }

  /** Highlights the message under the pointer, or else the selected one. @param {Model} model */
  function drawPointed(model) {
    const chosen = model.selection?.kind === 'message' ? Number(model.selection.id) : null;
    const id = model.pointed ?? chosen;
    const at = id === null ? null : arrowPosition(model, model.timeWindow, size, id);
    toggle(pointed, 'on', at !== null);
    attr(plane, 'data-ask', at && whyTopic('message', at.arrow.id));
    if (!at) return;
    for (const [name, value] of Object.entries({ x1: at.x0, y1: at.y0, x2: at.x1, y2: at.y1 })) {
      attr(line, name, value.toFixed(1));
    }
    ends.forEach((end, i) => {
      attr(end, 'cx', (i ? at.x1 : at.x0).toFixed(1));
      attr(end, 'cy', (i ? at.y1 : at.y0).toFixed(1));
    });
    attr(pointed, 'data-pointed', id);
  }

  /** @param {Model} model */
  function draw(model) {
    if (size.width < 10 || size.height < 10) return;
    const { timeWindow } = model;
    attr(root, 'data-window', `${Math.round(timeWindow.p0)} ${Math.round(timeWindow.p1)}`);
    const above = size.whole - clients.room(model, size.scale);
    if (above !== size.height) size = { ...size, height: above };
    const revealedSeq = revealLimit(model);
    const between = revealedSeq < model.last && model.p > model.pOf(revealedSeq);
    const playing = model.playing || between;
    const key = contentKey(model, revealedSeq, playing);
    frames += 1;
    const skipsFrame = playing && !model.hold && timeWindow === drawnWindow && frames % redrawInterval(arrows) !== 0;
    if (
      !skipsFrame &&
      (key !== drawnKey || toX(timeWindow, model.p, size.width) > toX(timeWindow, drawnTo, size.width) + 1)
    ) {
      drawnKey = key;
      drawnWindow = timeWindow;
      drawnTo = linesValidUntil(model, revealedSeq, playing);
      const context = offscreen.getContext('2d');
      if (context) {
        const colors = canvasColors(root, model.theme);
        const on = nodesWithLines(model, revealedSeq);
        arrows = drawDiagram(context, { ...model, playing }, timeWindow, size, colors, revealedSeq);
        drawLabels(context, { ...model, playing }, size, colors, revealedSeq);
        clients.draw(context, model, timeWindow, size, colors, revealedSeq, (id) =>
          on.includes(id) ? rowY(on.indexOf(id), on.length, size) : null,
        );
        bitmapContext?.transferFromImageBitmap(offscreen.transferToImageBitmap());
      }
    }
    drawPointed(model);
    const x = toX(timeWindow, model.p, size.width);
    const on = x >= -1 && x <= size.width + 1;
    hide(cursor, !on);
    for (const each of [cursor, futureOverlay]) {
      moveAlong(each, 'translateX(0px)', `translateX(${size.width}px)`, x / size.width);
    }
    if (!isInMotion(model) || frames % CLOCK_FRAMES === 0) text(timeLabel, milliseconds(model.time));
    const half = 44 * size.scale;
    const shift = x < half ? (-50 * x) / half : x > size.width - half ? -100 + (50 * (size.width - x)) / half : -50;
    style(timeLabel, 'transform', `translateX(${shift.toFixed(1)}%)`);
    const ids = nodesWithLines(model, revealedSeq);
    rows = ids.length;
    drawNames(ids);
    zoomToFit.disabled = timeWindow === model.whole;
    zoomOut.disabled = timeWindow === model.whole;
    toggle(plane, 'partial', timeWindow !== model.whole);
  }

  return {
    update(model) {
      latest = model;
      highlightedId = model.pointed;
      draw(model);
    },
  };
}
