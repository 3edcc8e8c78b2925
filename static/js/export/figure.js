/**
 * Draws a figure: title, stage, space-time diagram and legend in one SVG.
 *
 * @module export/figure
 */

import { toX } from '../geometry/time_scale.js';
import { milliseconds } from '../lib/format.js';
import { askerColour, inkOf } from '../lib/protocol.js';
import { t } from '../lib/i18n.js';
import { OWNER_COLOURS } from '../views/parts/canvas_colors.js';
import { drawDiagram, rowY } from '../views/parts/diagram.js';
import { nodesWithLines } from '../views/parts/reveal_limit.js';
import { describeNode } from '../views/stage/node_description.js';
import { readColours } from './colors.js';
import { legend, signsInDiagram, signsOnStage } from './legend.js';
import { pOfTime } from './model_at.js';
import { createOffscreenStage } from './offscreen_stage.js';
import { withFixedWidths } from './portable_text.js';
import { copyStage } from './stage_copy.js';
import { createSvgCanvas } from './svg_canvas.js';
import { FACES, shorten, svgElement, toXml, widthOf } from './svg_markup.js';

/** @typedef {import('../types.js').Model} Model */
/** @typedef {import('../store/journal.js').Journal} Journal */
/** @typedef {import('./svg_markup.js').Part} Part */
/** @typedef {import('./colors.js').Colours} Colours */
/** @typedef {import('./model_at.js').Span} Span */

/**
 * @typedef {object} Sheet The options that define a figure.
 * @property {'stage'|'diagram'|'both'} what
 * @property {'light'|'dark'} theme
 * @property {boolean} legend
 * @property {Span} span The diagram's time window, µs of presentation time.
 * @property {number} seen The last event in the diagram.
 * @property {string} [name] The name that distinguishes the run in a side-by-side figure.
 */

/** @typedef {{svg: string, width: number, height: number}} Figure SVG markup and its size, px. */

/** @typedef {{parts: Part[], height: number, title: string, says: string}} Contents A figure without its legend. */

/** The width of a figure, px. */
const WIDTH = 960;

/** The margin around a figure's contents, px. */
const MARGIN = 28;

/** The height of the stage, px. */
const STAGE = 560;

/** The height of a node's lane in the diagram, px. */
const LANE = 46;

/** The width of the node names to the left of the diagram, px. */
const NAMES = 84;

/** The height of the axis below the diagram, px. */
const AXIS = 30;

/** The font size of the axis, px. */
const AXIS_TYPE = 11;

/** The minimum gap between two axis labels, px. */
const APART = 12;

/** The minimum average spacing of axis labels, px. */
const USUALLY = 56;

/**
 * @typedef {{x: number, said: string, anchor: 'start'|'middle'|'end', from: number, to: number}} Tick An axis tick and
 *   the horizontal extent of its label, px.
 */

/**
 * @param {number} at The minimum value.
 * @returns {Generator<number>} The numbers of the series 1, 2, 5, 10, 20, 50, … starting at the minimum.
 */
function* round(at) {
  for (let power = 10 ** Math.floor(Math.log10(at)); ; power *= 10) {
    for (const each of [1, 2, 5]) {
      if (each * power >= at) yield each * power;
    }
  }
}

/**
 * @param {number} x
 * @param {number} time
 * @param {number} width
 * @returns {Tick}
 */
function tick(x, time, width) {
  const said = milliseconds(time);
  const wide = widthOf(said, AXIS_TYPE);
  const anchor = x < 24 ? 'start' : x > width - 24 ? 'end' : 'middle';
  const from = x - { start: 0, middle: wide / 2, end: wide }[anchor];
  return { x, said, anchor, from, to: from + wide };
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
  for (const step of round(Math.max(1000, (last - first) / (width / USUALLY)))) {
    found = [];
    for (let time = Math.ceil(first / step) * step; time <= last; time += step) {
      const x = toX(span, Math.max(span.p0, pOfTime(journal, time)), width);
      if (x <= width) found.push(tick(x, time, width));
    }
    if (found.every((each, i) => i === 0 || each.from - found[i - 1].to >= APART)) break;
  }
  return found;
}

/** The ratio of presentation time to virtual time above which the legend notes that the axis is stretched. */
const STRETCHED = 1.02;

/**
 * @param {Journal} journal
 * @param {Span} span
 * @returns {boolean} Whether the time axis is noticeably nonlinear within the window.
 */
export function isStretched(journal, { p0, p1 }) {
  const end = Math.min(p1, journal.end());
  return end - p0 > (journal.timeAt(end) - journal.timeAt(p0)) * STRETCHED;
}

/**
 * @param {string} said
 * @param {number} x
 * @param {number} y
 * @param {number} size
 * @param {string} fill
 * @param {Record<string, any>} [more]
 */
const text = (said, x, y, size, fill, more = {}) =>
  svgElement('text', { x, y, 'font-size': size, fill, ...more }, [said]);

/**
 * @param {Model} model
 * @returns {{title: string, where: string, when: string}} The parts of the figure's heading.
 */
export function headline({ session, lesson, step, time, seq }) {
  const at = lesson?.steps[step];
  return {
    title: session.title,
    where:
      at && lesson
        ? t('takeaway.figure.step', { number: at.index + 1, of: lesson.steps.length, title: at.title })
        : t('takeaway.figure.seed', { count: session.nodes.length, seed: session.seed }),
    when: t('takeaway.figure.time', { time: milliseconds(time), event: seq }),
  };
}

/**
 * @param {Model} model
 * @param {string|undefined} name
 * @returns {ReturnType<typeof headline>}
 */
function headlineOf(model, name) {
  const said = headline(model);
  return name === undefined ? said : { ...said, title: t('compare.run', { name: said.title, rules: name }) };
}

/**
 * @param {ReturnType<typeof headline>} said
 * @param {Colours} colours
 * @returns {Part[]}
 */
function head({ title, where, when }, colours) {
  const right = WIDTH - MARGIN;
  const room = right - MARGIN - widthOf(when, 13) - 40;
  return [
    text(shorten(title, right - MARGIN, 19), MARGIN, 40, 19, colours.ink, { 'font-weight': 650 }),
    text(shorten(where, room, 13.5), MARGIN, 62, 13.5, colours['ink-2']),
    text(when, right, 62, 13, colours['ink-3'], { 'text-anchor': 'end' }),
  ];
}

/**
 * @param {Model} model
 * @param {Journal} journal
 * @param {Sheet} sheet
 * @param {Colours} colours
 * @returns {{parts: Part[], height: number}} The diagram, relative to its top left corner.
 */
function diagram(model, journal, sheet, colours) {
  const ids = nodesWithLines(model, sheet.seen);
  const size = { width: WIDTH - 2 * MARGIN - NAMES, height: 40 + ids.length * LANE, scale: 1, dense: 1 };
  const pen = createSvgCanvas();
  const last = Math.max(sheet.seen, model.seq);
  const known = Math.max(model.p, journal.pOf(sheet.seen));
  drawDiagram(pen.context, { ...model, reveal: last }, sheet.span, size, colours, sheet.seen, known);
  const names = ids.map((id, i) => {
    const node = model.view.nodes[id];
    const role = !node || node.crashed ? 'dead' : node.state;
    const owner = OWNER_COLOURS[askerColour(role, i + 1, model.protocol) - 1];
    return text(
      id,
      NAMES - 12,
      rowY(i, ids.length, size) + 4.5,
      13,
      colours[owner ?? /** @type {keyof Colours} */ (`${inkOf(role)}-ink`)],
      {
        'text-anchor': 'end',
        'font-weight': 620,
      },
    );
  });
  const bottom = size.height + 4;
  const clip = `window-${ids.length}`; // Two diagrams of as many nodes have the same one.
  const axis = axisTicks(journal, sheet.span, size.width).flatMap(({ x, said, anchor }) => [
    svgElement('path', { d: `M${Math.round(x)} ${bottom}v5`, stroke: colours['ink-3'], 'stroke-width': 1 }),
    text(said, x, bottom + 18, AXIS_TYPE, colours['ink-3'], { 'text-anchor': anchor }),
  ]);
  const x = toX(sheet.span, model.p, size.width);
  const here =
    x >= -1 && x <= size.width + 1
      ? [
          svgElement('path', { d: `M${x.toFixed(1)} 20V${bottom}`, stroke: colours.ink, 'stroke-width': 1.4 }),
          svgElement('path', { d: `M${(x - 5).toFixed(1)} 13h10l-5 7z`, fill: colours.ink }),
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
      svgElement('g', { transform: `translate(${NAMES} 0)` }, [
        svgElement('g', { 'clip-path': `url(#${clip})` }, pen.parts()),
        svgElement('path', { d: `M0 ${bottom}H${size.width}`, stroke: colours.line, 'stroke-width': 1 }),
        ...axis,
        ...here,
      ]),
    ],
    height: size.height + AXIS,
  };
}

/**
 * @param {Model} model
 * @param {Sheet} sheet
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
 * @param {Set<string>|null} signs The symbols to list in the legend; null for no legend.
 * @param {Colours} colours
 * @returns {Figure}
 */
function framed({ parts, height: high, title, says }, width, signs, colours) {
  const children = [...parts];
  let y = high;
  const rows = signs && legend(signs, width - 2 * MARGIN, colours);
  if (rows && rows.height > 0) {
    children.push(
      svgElement('path', { d: `M${MARGIN} ${y}H${width - MARGIN}`, stroke: colours.line, 'stroke-width': 1 }),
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
      'font-family': FACES.sans,
    },
    [
      svgElement('title', { id: 'title' }, [title]),
      svgElement('desc', { id: 'desc' }, [says]),
      svgElement('rect', { width, height, fill: colours.card }),
      ...children,
    ],
  );
  return { svg: `<?xml version="1.0" encoding="UTF-8"?>\n${toXml(withFixedWidths(root))}\n`, width, height };
}

/**
 * @param {Journal} journal
 * @param {Sheet} sheet
 * @returns {{
 *   draw: (model: Model, signs?: Set<string>) => Figure,
 *   contents: (model: Model) => Contents,
 *   colours: Colours,
 *   signs: (model: Model) => Set<string>,
 *   size: (model: Model) => {width: number, height: number},
 *   close: () => void,
 * }}
 *   `draw` renders the figure for one moment. If `signs` is given, the legend lists exactly those symbols, so that all
 *   frames of a video share one legend.
 */
export function createFigureMaker(journal, sheet) {
  const studio = createOffscreenStage(sheet.theme);
  const colours = readColours(studio.root);
  const staged = sheet.what !== 'diagram';

  /** @param {Model} model */
  function signs(model) {
    return new Set([
      ...(staged ? signsOnStage(model) : []),
      ...(sheet.what !== 'stage' ? signsInDiagram(model, sheet.span, sheet.seen) : []),
      ...(sheet.what !== 'stage' && isStretched(journal, sheet.span) ? ['stretched'] : []),
    ]);
  }

  /** @param {Model} model @returns {Contents} */
  function contents(model) {
    const said = headlineOf(model, sheet.name);
    const parts = head(said, colours);
    let y = 76;
    if (staged) {
      studio.draw(model, { width: WIDTH - 2 * MARGIN, height: STAGE });
      parts.push(svgElement('g', { transform: `translate(${MARGIN} ${y})` }, copyStage(studio)));
      y += STAGE + 12;
    }
    if (sheet.what !== 'stage') {
      const made = diagram(model, journal, sheet, colours);
      parts.push(svgElement('g', { transform: `translate(${MARGIN} ${y})` }, made.parts));
      y += made.height + 12;
    }
    const title = `${said.title}: ${said.where}, ${said.when}`;
    return { parts, height: y, title, says: describeFigure(model, sheet) };
  }

  /**
   * @param {Model} model
   * @param {Set<string>} [shown]
   * @returns {Figure}
   */
  const draw = (model, shown = signs(model)) => framed(contents(model), WIDTH, sheet.legend ? shown : null, colours);

  return { draw, contents, colours, signs, size: (model) => draw(model), close: studio.close };
}

/**
 * @param {Array<{model: Model, journal: Journal, sheet: Sheet}>} runs
 * @returns {Figure} One figure with the runs side by side and a shared legend.
 */
export function drawSideBySide(runs) {
  const makers = runs.map(({ journal, sheet }) => createFigureMaker(journal, sheet));
  try {
    const columns = makers.map((maker, i) => maker.contents(runs[i].model));
    const signs = runs[0].sheet.legend ? makers.flatMap((maker, i) => [...maker.signs(runs[i].model)]) : null;
    const whole = {
      parts: columns.map(({ parts }, i) => svgElement('g', { transform: `translate(${i * WIDTH} 0)` }, parts)),
      height: Math.max(...columns.map(({ height }) => height)),
      title: columns.map(({ title }) => title).join(' | '),
      says: columns.map(({ says }) => says).join(' | '),
    };
    return framed(whole, runs.length * WIDTH, signs && new Set(signs), makers[0].colours);
  } finally {
    for (const maker of makers) maker.close();
  }
}
