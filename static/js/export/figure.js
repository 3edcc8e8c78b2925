/** Draws a figure: title, stage, space-time diagram and legend in one SVG. */

import { toX } from '../geometry/time_scale.js';
import { changedRulesLabel } from '../lib/changed_rules.js';
import { milliseconds } from '../lib/format.js';
import { t } from '../lib/i18n.js';
import { shownStep } from '../lib/shown_step.js';
import { drawDiagram, rowY } from '../views/parts/diagram.js';
import { nodesWithLines } from '../views/parts/reveal_limit.js';
import { describeNode } from '../views/stage/node_description.js';
import { readColors } from './colors.js';
import { legend, symbolsInDiagram, symbolsOnStage } from './legend.js';
import { toPresentationTime } from './model_at.js';
import { createOffscreenStage } from './offscreen_stage.js';
import { withFixedWidths } from './portable_text.js';
import { copyStage } from './stage_copy.js';
import { createSvgCanvas } from './svg_canvas.js';
import { FONT_FAMILIES, shorten, svgElement, toXml, widthOf } from './svg_markup.js';

/** @import { Model } from '../types.js' */
/** @import { Journal } from '../store/journal.js' */
/** @import { Part } from './svg_markup.js' */
/** @import { Colors } from './colors.js' */
/** @import { Span } from './model_at.js' */

/**
 * @typedef {object} FigureOptions The options that define a figure.
 * @property {'stage'|'diagram'|'both'} what
 * @property {'light'|'dark'} theme
 * @property {boolean} legend
 * @property {Span} span The diagram's time window, µs of presentation time.
 * @property {number} seen The last event in the diagram.
 * @property {string} [name] The name that distinguishes the run in a side-by-side figure.
 */

/** @typedef {{svg: string, width: number, height: number}} Figure SVG markup and its size, px. */

/**
 * @typedef {{parts: Part[], height: number, title: string, description: string}} Contents A figure without its legend.
 */

/** The width of a figure, px. */
const WIDTH = 1120;

/** The margin around a figure's contents, px. */
const MARGIN = 28;

/** The height of the stage, px. A ring of five full cards fits. */
const STAGE_HEIGHT = 640;

/** The height of a node's lane in the diagram, px. */
const LANE_HEIGHT = 46;

/** The width of the node names to the left of the diagram, px. */
const NAMES_WIDTH = 84;

/** The height of the axis below the diagram, px. */
const AXIS_HEIGHT = 30;

/** The font size of the axis, px. */
const AXIS_FONT_SIZE = 11;

/** The minimum gap between two axis labels, px. */
const MIN_LABEL_GAP = 12;

/** The minimum average spacing of axis labels, px. */
const MIN_TICK_SPACING = 56;

/**
 * @typedef {{x: number, label: string, anchor: 'start'|'middle'|'end', from: number, to: number}} Tick An axis tick and
 *   the horizontal extent of its label, px.
 */

/**
 * @param {number} at The minimum value.
 * @returns {Generator<number>} The numbers of the series 1, 2, 5, 10, 20, 50, … starting at the minimum.
 */
function* roundNumbers(at) {
  for (let power = 10 ** Math.floor(Math.log10(at)); ; power *= 10) {
    for (const each of [1, 2, 5]) {
      if (each * power >= at) yield each * power;
    }
  }
}

/**
 * Returns a time axis tick at `x`, with its label, text anchor and horizontal extent.
 * @param {number} x
 * @param {number} time
 * @param {number} width
 * @returns {Tick}
 */
function tick(x, time, width) {
  const label = milliseconds(time);
  const labelWidth = widthOf(label, AXIS_FONT_SIZE);
  const anchor = x < 24 ? 'start' : x > width - 24 ? 'end' : 'middle';
  const from = x - { start: 0, middle: labelWidth / 2, end: labelWidth }[anchor];
  return { x, label, anchor, from, to: from + labelWidth };
}

/**
 * Returns axis ticks at round virtual times, as dense as their labels allow. The spacing may be uneven, because
 * presentation time includes pauses.
 * @param {Journal} journal
 * @param {Span} span
 * @param {number} width The width of the diagram, px.
 * @returns {Tick[]}
 */
export function axisTicks(journal, span, width) {
  const first = journal.timeAt(span.p0);
  const last = journal.timeAt(span.p1);
  /** @type {Tick[]} */
  let found = [];
  for (const step of roundNumbers(Math.max(1000, (last - first) / (width / MIN_TICK_SPACING)))) {
    found = [];
    for (let time = Math.ceil(first / step) * step; time <= last; time += step) {
      const x = toX(span, Math.max(span.p0, toPresentationTime(journal, time)), width);
      if (x <= width) found.push(tick(x, time, width));
    }
    if (found.every((each, i) => i === 0 || each.from - found[i - 1].to >= MIN_LABEL_GAP)) break;
  }
  return found;
}

/** The ratio of presentation time to virtual time above which the legend notes that the axis is stretched. */
const NONLINEAR_THRESHOLD = 1.02;

/**
 * @param {Journal} journal
 * @param {Span} span
 * @returns {boolean} Whether the time axis is noticeably nonlinear within the window.
 */
export function isNonlinear(journal, { p0, p1 }) {
  const end = Math.min(p1, journal.end());
  return end - p0 > (journal.timeAt(end) - journal.timeAt(p0)) * NONLINEAR_THRESHOLD;
}

/**
 * @param {string} content
 * @param {number} x
 * @param {number} y
 * @param {number} size
 * @param {string} fill
 * @param {Record<string, any>} [more]
 */
const text = (content, x, y, size, fill, more = {}) =>
  svgElement('text', { x, y, 'font-size': size, fill, ...more }, [content]);

/**
 * @param {Model} model
 * @returns {{title: string, where: string, when: string}} The parts of the figure's heading.
 */
export function headline(model) {
  const { session, lesson, time, seq } = model;
  const at = shownStep(model);
  return {
    // The label comes first, because a long title is cut short.
    title: [changedRulesLabel(model.view.options), session.title].filter(Boolean).join(' · '),
    where:
      at && lesson
        ? t('takeaway.figure.step', { number: at.index + 1, of: lesson.steps.length, title: at.title })
        : t('takeaway.figure.seed', { count: session.nodes.length, seed: String(session.seed) }),
    when: t('takeaway.figure.time', { time: milliseconds(time), event: seq }),
  };
}

/**
 * Returns an exported figure's heading, with the compared run's name added to the title if one is given.
 * @param {Model} model
 * @param {string|undefined} name
 * @returns {ReturnType<typeof headline>}
 */
function headlineOf(model, name) {
  const heading = headline(model);
  return name === undefined ? heading : { ...heading, title: t('compare.run', { name: heading.title, rules: name }) };
}

/**
 * Draws an exported figure's heading as SVG text elements.
 * @param {ReturnType<typeof headline>} label
 * @param {Colors} colors
 * @returns {Part[]}
 */
function drawHeading({ title, where, when }, colors) {
  const right = WIDTH - MARGIN;
  const available = right - MARGIN - widthOf(when, 13) - 40;
  return [
    text(shorten(title, right - MARGIN, 19), MARGIN, 40, 19, colors.ink, { 'font-weight': 650 }),
    text(shorten(where, available, 13.5), MARGIN, 62, 13.5, colors['ink-2']),
    text(when, right, 62, 13, colors['ink-3'], { 'text-anchor': 'end' }),
  ];
}

/**
 * Draws the space-time diagram for an exported figure.
 * @param {Model} model
 * @param {Journal} journal
 * @param {FigureOptions} sheet
 * @param {Colors} colors
 * @returns {{parts: Part[], height: number}} Its SVG elements, relative to its top left corner, and its height.
 */
function diagram(model, journal, sheet, colors) {
  const ids = nodesWithLines(model, sheet.seen);
  const size = { width: WIDTH - 2 * MARGIN - NAMES_WIDTH, height: 40 + ids.length * LANE_HEIGHT, scale: 1, dense: 1 };
  const canvas = createSvgCanvas();
  const last = Math.max(sheet.seen, model.seq);
  const known = Math.max(model.p, journal.pOf(sheet.seen));
  drawDiagram(canvas.context, { ...model, reveal: last }, sheet.span, size, colors, sheet.seen, known);
  const names = ids.map((id, i) =>
    text(id, NAMES_WIDTH - 12, rowY(i, ids.length, size) + 4.5, 13, colors.ink, {
      'text-anchor': 'end',
      'font-weight': 620,
    }),
  );
  const bottom = size.height + 4;
  const clip = `window-${ids.length}`; // Two diagrams of as many nodes have the same one.
  const axis = axisTicks(journal, sheet.span, size.width).flatMap(({ x, label, anchor }) => [
    svgElement('path', { d: `M${Math.round(x)} ${bottom}v5`, stroke: colors['ink-3'], 'stroke-width': 1 }),
    text(label, x, bottom + 18, AXIS_FONT_SIZE, colors['ink-3'], { 'text-anchor': anchor }),
  ]);
  const x = toX(sheet.span, model.p, size.width);
  const here =
    x >= -1 && x <= size.width + 1
      ? [
          svgElement('path', { d: `M${x.toFixed(1)} 20V${bottom}`, stroke: colors.ink, 'stroke-width': 1.4 }),
          svgElement('path', { d: `M${(x - 5).toFixed(1)} 13h10l-5 7z`, fill: colors.ink }),
        ]
      : [];
  return {
    parts: [
      ...names,
      svgElement('defs', {}, [
        svgElement('clipPath', { id: clip }, [
          svgElement('rect', { x: -4, y: 0, width: size.width + 8, height: size.height }),
        ]),
      ]),
      svgElement('g', { transform: `translate(${NAMES_WIDTH} 0)` }, [
        svgElement('g', { 'clip-path': `url(#${clip})` }, canvas.parts()),
        svgElement('path', { d: `M0 ${bottom}H${size.width}`, stroke: colors.line, 'stroke-width': 1 }),
        ...axis,
        ...here,
      ]),
    ],
    height: size.height + AXIS_HEIGHT,
  };
}

/**
 * @param {Model} model
 * @param {FigureOptions} sheet
 * @returns {string} The figure's alt text.
 */
export function describeFigure(model, sheet) {
  const nodes = model.nodes
    .map((id) => (model.view.nodes[id] ? describeNode(id, model) : ''))
    .filter(Boolean)
    .join('. ');
  const kind = sheet.what === 'diagram' ? t('takeaway.figure.diagram') : '';
  return [kind, nodes].filter(Boolean).join(' ');
}

/**
 * Assembles the SVG document, with the legend below the contents.
 * @param {Contents} contents
 * @param {number} width The figure's width, px.
 * @param {Set<string>|null} symbols The symbols to list in the legend; null for no legend.
 * @param {Colors} colors
 * @param {Model['protocol']} protocol
 * @returns {Figure}
 */
function assembleSvg({ parts, height: high, title, description }, width, symbols, colors, protocol) {
  const children = [...parts];
  let y = high;
  const rows = symbols && legend(symbols, width - 2 * MARGIN, colors, protocol);
  if (rows && rows.height > 0) {
    children.push(
      svgElement('path', { d: `M${MARGIN} ${y}H${width - MARGIN}`, stroke: colors.line, 'stroke-width': 1 }),
      svgElement('g', { transform: `translate(${MARGIN} ${y + 12})` }, [rows.part]),
    );
    y += rows.height + 12;
  }
  const height = Math.round(y + 18);
  const root = svgElement(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      role: 'img',
      'aria-labelledby': 'title desc',
      'font-family': FONT_FAMILIES.sans,
    },
    [
      svgElement('title', { id: 'title' }, [title]),
      svgElement('desc', { id: 'desc' }, [description]),
      svgElement('rect', { width, height, fill: colors.card }),
      ...children,
    ],
  );
  return { svg: `<?xml version="1.0" encoding="UTF-8"?>\n${toXml(withFixedWidths(root))}\n`, width, height };
}

/**
 * Creates a renderer that draws moments of a run as SVG figures. The caller must close it.
 * @param {Journal} journal
 * @param {FigureOptions} sheet
 * @returns {{
 *   draw: (model: Model, symbols?: Set<string>) => Figure,
 *   contents: (model: Model) => Contents,
 *   colors: Colors,
 *   symbolsOf: (model: Model) => Set<string>,
 *   size: (model: Model) => {width: number, height: number},
 *   close: () => void,
 * }}
 *   `draw` renders the figure for one moment. If `symbols` is given, the legend lists exactly those symbols, so that
 *   all frames of a video share one legend.
 */
export function createFigureRenderer(journal, sheet) {
  const stage = createOffscreenStage(sheet.theme);
  const colors = readColors(stage.root);
  const hasStage = sheet.what !== 'diagram';

  /** @param {Model} model */
  function symbolsOf(model) {
    return new Set([
      ...(hasStage ? symbolsOnStage(model) : []),
      ...(sheet.what !== 'stage' ? symbolsInDiagram(model, sheet.span, sheet.seen) : []),
      ...(sheet.what !== 'stage' && isNonlinear(journal, sheet.span) ? ['stretched'] : []),
    ]);
  }

  /** @param {Model} model @returns {Contents} */
  function contents(model) {
    const heading = headlineOf(model, sheet.name);
    const parts = drawHeading(heading, colors);
    let y = 76;
    if (hasStage) {
      stage.draw(model, { width: WIDTH - 2 * MARGIN, height: STAGE_HEIGHT });
      parts.push(svgElement('g', { transform: `translate(${MARGIN} ${y})` }, copyStage(stage)));
      y += STAGE_HEIGHT + 12;
    }
    if (sheet.what !== 'stage') {
      const made = diagram(model, journal, sheet, colors);
      parts.push(svgElement('g', { transform: `translate(${MARGIN} ${y})` }, made.parts));
      y += made.height + 12;
    }
    const title = `${heading.title}: ${heading.where}, ${heading.when}`;
    return { parts, height: y, title, description: describeFigure(model, sheet) };
  }

  /**
   * @param {Model} model
   * @param {Set<string>} [shown]
   * @returns {Figure}
   */
  const draw = (model, shown = symbolsOf(model)) =>
    assembleSvg(contents(model), WIDTH, sheet.legend ? shown : null, colors, model.protocol);

  return { draw, contents, colors, symbolsOf, size: (model) => draw(model), close: stage.close };
}

/**
 * @param {Array<{model: Model, journal: Journal, sheet: FigureOptions}>} runs
 * @returns {Figure} One figure with the runs side by side and a shared legend.
 */
export function drawSideBySide(runs) {
  const renderers = runs.map(({ journal, sheet }) => createFigureRenderer(journal, sheet));
  try {
    const columns = renderers.map((renderer, i) => renderer.contents(runs[i].model));
    const symbols = runs[0].sheet.legend
      ? renderers.flatMap((renderer, i) => [...renderer.symbolsOf(runs[i].model)])
      : null;
    const whole = {
      parts: columns.map(({ parts }, i) => svgElement('g', { transform: `translate(${i * WIDTH} 0)` }, parts)),
      height: Math.max(...columns.map(({ height }) => height)),
      title: columns.map(({ title }) => title).join(' | '),
      description: columns.map(({ description }) => description).join(' | '),
    };
    return assembleSvg(
      whole,
      runs.length * WIDTH,
      symbols && new Set(symbols),
      renderers[0].colors,
      runs[0].model.protocol,
    );
  } finally {
    for (const renderer of renderers) renderer.close();
  }
}
