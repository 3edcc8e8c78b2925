/**
 * Draws the links, with one lane per direction. A cut lane is dashed and marked with a cross, or faint and unmarked if
 * a wall cuts it. A slow or lossy lane is dotted and labeled.
 *
 * @module views/stage/links
 */

import { placeLabels, textWidth } from '../../geometry/labels.js';
import { laneBetween, pointOnLane } from '../../geometry/message_path.js';
import { attr, svg, text, toggle } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** @typedef {import('../../types.js').Dispatch} Dispatch */
/** @typedef {import('../../types.js').LinkView} LinkView */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../../geometry/labels.js').Box} Box */
/** @typedef {import('../../geometry/wall.js').Wall} Wall */

/** Node count at which an uncut link is drawn as a single line. */
const SINGLE_LINE_NODE_COUNT = 6;

const ENDS = /** @type {const} */ (['x1', 'y1', 'x2', 'y2']);

/**
 * @typedef {object} LaneParts
 * @property {string} id "from>to".
 * @property {SVGLineElement} line
 * @property {SVGGElement} cross
 * @property {SVGTextElement} note
 * @property {string} qualityText A description of the lane's latency, loss and duplication.
 */

/**
 * Creates the SVG elements for one direction of a link: its line, cut marker and label.
 * @param {string} id "from>to".
 * @returns {LaneParts}
 */
function makeLane(id) {
  const cross = svg('g', { class: 'cut-mark' }, [
    svg('circle', { r: 9, class: 'cut-ground' }),
    svg('path', { d: 'M-5.5 -5.5L5.5 5.5M5.5 -5.5L-5.5 5.5' }),
  ]);
  return {
    id,
    line: svg('line', { class: 'lane' }),
    cross,
    note: svg('text', { class: 'lane-note', 'text-anchor': 'middle' }),
    qualityText: '',
  };
}

/**
 * Returns the bounding box of the cross that marks a cut link.
 * @param {string} id "from>to".
 * @param {Layout} layout
 * @param {boolean} singleLine Whether the link is cut in both directions.
 * @returns {import('../../geometry/labels.js').Box}
 */
function crossBox(id, layout, singleLine) {
  const [from, to] = id.split('>').map((each) => layout.ring.positions[each]);
  const { x, y } = pointOnLane(laneBetween(from, to, layout.gap, singleLine ? 0 : layout.lane), 0.5);
  const half = 7 * layout.scale;
  return { x: x - half, y: y - half, width: half * 2, height: half * 2 };
}

/**
 * @param {LinkView|undefined} link
 * @returns {string} A description of a working link's custom loss, latency and duplication; empty if it has none.
 */
function linkQualityText(link) {
  if (!link || link.cut) return '';
  const parts = [];
  if (link.loss > 0) parts.push(t('link.loses', { share: Math.round(link.loss * 100) }));
  if (link.latency) parts.push(`${[...new Set(link.latency)].map((each) => each / 1000).join('–')} ms`);
  if (link.duplicate > 0) parts.push(t('link.doubles', { share: Math.round(link.duplicate * 100) }));
  return parts.join(' · ');
}

/**
 * Creates the view that draws the links between nodes.
 * @param {SVGGElement} layer
 * @param {SVGGElement} marks The layer above the lanes, for crosses and labels.
 * @param {(id: string) => void} onSelect Called when a link was clicked.
 * @returns {{update: (model: Model, layout: Layout, taken: Box[], wall: Wall|null) => void, boxes: () => Box[]}}
 *   `taken` are the areas that no label may cover; `boxes` are the areas of the crosses and labels.
 */
export function createLinks(layer, marks, onSelect) {
  /** @type {Array<{id: string, hit: SVGLineElement, lanes: LaneParts[]}>} */
  let pairs = [];
  /** @type {Layout|null} */
  let lastLayout = null;
  /** @type {Record<string, LinkView>|null} */
  let links = null;
  /** @type {string|null} */
  let selected = null;
  /** @type {Box[]} */
  let crosses = [];
  /** @type {Box[]} */
  let noteBoxes = [];
  let obstaclesKey = '';

  /** @param {string[]} ids */
  function build(ids) {
    pairs = [];
    layer.replaceChildren();
    marks.replaceChildren();
    ids.forEach((a, i) =>
      ids.slice(i + 1).forEach((b) => {
        const id = `${a}>${b}`;
        const lanes = [makeLane(id), makeLane(`${b}>${a}`)];
        const hit = svg('line', { class: 'link-hit', onclick: () => onSelect(id) }, [
          svg('title', { text: t('link.between', { a, b }) }),
        ]);
        layer.append(svg('g', { class: 'link', 'data-link': id }, [hit, ...lanes.map((each) => each.line)]));
        for (const each of lanes) marks.append(each.cross, each.note);
        pairs.push({ id, hit, lanes });
      }),
    );
  }

  /**
   * Positions a link's lanes. They merge into one line if the link is cut in both directions, or if it is uncut and
   * there are many nodes.
   * @param {(typeof pairs)[number]} pair
   * @param {Layout} layout
   * @param {boolean} whole
   */
  function placeLanes(pair, layout, whole) {
    for (const { id, line, cross } of pair.lanes) {
      const [from, to] = id.split('>').map((each) => layout.ring.positions[each]);
      const on = laneBetween(from, to, layout.gap, whole ? 0 : layout.lane);
      for (const name of ENDS) attr(line, name, on[name].toFixed(1));
      const middle = pointOnLane(on, 0.5);
      attr(cross, 'transform', `translate(${middle.x.toFixed(1)} ${middle.y.toFixed(1)}) scale(${layout.scale})`);
    }
  }

  /**
   * Places each label next to its lane if there is space; the others are hidden.
   * @param {Layout} layout
   * @param {Box[]} taken
   */
  function placeNotes(layout, taken) {
    const high = 15 * layout.scale;
    const lanes = pairs.flatMap((pair) => pair.lanes);
    const whole = lanes.filter(({ id }) => !links?.[id]?.cut);
    const [first] = whole;
    // Show a single label if all lanes have the same settings.
    const isUniform =
      whole.length > 2 && whole.every(({ qualityText: quality }) => quality !== '' && quality === first.qualityText);
    for (const each of lanes) {
      text(
        each.note,
        isUniform && each === first ? t('link.all', { note: each.qualityText }) : isUniform ? '' : each.qualityText,
      );
    }
    const notes = lanes.filter(({ note }) => note.textContent);
    const wanted = notes.map(({ id, note }) => {
      const [from, to] = id.split('>').map((each) => layout.ring.positions[each]);
      const on = laneBetween(from, to, layout.gap, layout.lane);
      const width = textWidth(note.textContent ?? '', 12 * layout.scale) + 6;
      const candidates = [0.3, 0.5, 0.7].flatMap((share) => {
        const { x, y } = pointOnLane(on, share);
        return [
          { x: x - width / 2, y: y - high - 4, width, height: high },
          { x: x - width / 2, y: y + 4, width, height: high },
        ];
      });
      return { id, weight: 0, candidates };
    });
    const shown = placeLabels(wanted, [...taken, ...crosses], {
      x: 2,
      y: 2,
      width: layout.width - 4,
      height: layout.height - 4,
    });
    noteBoxes = [];
    wanted.forEach(({ id, candidates }, i) => {
      const at = shown.get(id);
      const { note } = notes[i];
      attr(note, 'visibility', at === undefined ? 'hidden' : null);
      if (at === undefined) return;
      const box = candidates[at];
      noteBoxes.push(box);
      attr(note, 'x', (box.x + box.width / 2).toFixed(1));
      attr(note, 'y', (box.y + high * 0.78).toFixed(1));
    });
  }

  /** @param {Layout} layout */
  function placeHits(layout) {
    for (const { id, hit } of pairs) {
      const [from, to] = id.split('>').map((each) => layout.ring.positions[each]);
      const middle = laneBetween(from, to, layout.gap, 0);
      for (const name of ENDS) attr(hit, name, middle[name].toFixed(1));
    }
  }

  return {
    update(model, layout, taken, wall) {
      const moved = layout !== lastLayout;
      const before = links;
      if (moved) {
        if (!lastLayout || lastLayout.ids !== layout.ids) build(layout.ids);
        placeHits(layout);
        lastLayout = layout;
      }
      if (moved || model.view.links !== links) {
        links = model.view.links;
        crosses = [];
        for (const pair of pairs) {
          const cuts = pair.lanes.filter(({ id }) => model.view.links[id]?.cut).length;
          const whole = cuts === 2 || (cuts === 0 && layout.ids.length >= SINGLE_LINE_NODE_COUNT);
          placeLanes(pair, layout, whole);
          pair.lanes.forEach((lane, i) => {
            const { id, line, cross } = lane;
            const link = model.view.links[id];
            const spare = whole && i > 0;
            const walled = Boolean(wall?.stops.has(id));
            toggle(line, 'cut', Boolean(link?.cut));
            toggle(line, 'walled', walled);
            toggle(line, 'spare', spare);
            toggle(line, 'odd', linkQualityText(link) !== '');
            const crossed = Boolean(link?.cut) && !spare && !walled;
            toggle(cross, 'on', crossed);
            if (crossed) crosses.push(crossBox(id, layout, whole));
            lane.qualityText = linkQualityText(link);
          });
        }
      }
      const others = taken.map(({ x, y, width }) => `${Math.round(x)} ${Math.round(y)} ${Math.round(width)}`).join();
      if (moved || before !== links || others !== obstaclesKey) {
        obstaclesKey = others;
        placeNotes(layout, taken);
      }
      const now = model.selection?.kind === 'link' ? model.selection.id : null;
      if (moved || now !== selected) {
        selected = now;
        const back = now?.split('>').reverse().join('>');
        for (const pair of pairs) toggle(pair.hit, 'selected', pair.id === now || pair.id === back);
      }
    },
    boxes: () => [...crosses, ...noteBoxes],
  };
}
