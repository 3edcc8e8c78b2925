/** The interactive stage. It turns clicks into selections and commands, and redraws when its size changes. */

import { centerOf } from '../../stage/geometry/labels.js';
import { routePoint } from '../../stage/geometry/routes.js';
import { attr, hide, html, style } from '../../lib/dom.js';
import { createWhenIdle, fetchWhenIdle } from '../../lib/idle.js';
import { t } from '../../lib/i18n.js';
import { hasOnlyTimePassed } from '../../queries/run/between_events.js';
import { stageSize } from '../../ui/when_visible.js';
import { composeStage } from '../../stage/composition.js';
import { createGestures } from './gestures.js';
import { createStageKeyboard } from './keyboard.js';
import { watchCardVisibility } from './card_visibility.js';
import { accessibleName } from '../../stage/node_description.js';
import { createSummary } from '../../stage/summary.js';

/** @import { Dispatch, Model, Selection } from '../../types.js' */
/** @import { Layout } from '../../stage/layout.js' */
/** @import { MessageCanvas } from '../../stage/messages/message_canvas.js' */
/** @import { Anchor } from './menu.js' */

/**
 * Creates the canvas for large numbers of messages, which few runs need. Until its code has loaded, elements draw them.
 * @param {HTMLElement} layer The layer with the elements of the messages.
 * @returns {MessageCanvas}
 */
function createCanvasSlot(layer) {
  /** @type {MessageCanvas|undefined} */
  let canvas;
  fetchWhenIdle(async () => {
    canvas = (await import('../../stage/messages/message_canvas.js')).createMessageCanvas(layer);
  });
  return { draw: (...frame) => canvas?.draw(...frame) ?? 'alone' };
}

/**
 * Creates the stage, the interactive view of the cluster's nodes, links, messages and clients.
 * @param {HTMLElement} root
 * @param {Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createStage(root, dispatch) {
  const description = html('p', { class: 'visually-hidden', id: 'stage-words' });
  const healButton = html(
    'button',
    {
      type: 'button',
      class: 'wall-heal',
      'aria-label': t('wall.heal.all'),
      hidden: true,
      onclick: () => dispatch({ type: 'gesture', commands: [{ heal: true }] }),
    },
    [html('span', { text: t('wall.heal') })],
  );

  /** @type {Model|null} */
  let latest = null;
  /** @type {Layout|null} */
  let layout = null;
  let size = { width: 0, height: 0, scale: 1, minFontSize: 0 };

  /** @param {Selection} selection */
  function select(selection) {
    const same = latest?.selection?.kind === selection.kind && latest.selection.id === selection.id;
    dispatch({ type: 'select', selection: same ? null : selection });
  }

  const stage = composeStage(root, accessibleName, {
    onNode: (id) => select({ kind: 'node', id }),
    onLink: (id) => select({ kind: 'link', id }),
    onClient: (id) => select({ kind: 'client', id }),
    onMessage: (id) => select({ kind: 'message', id }),
    onPoint: (message) => dispatch({ type: 'point', message }),
    createCanvas: createCanvasSlot,
  });
  const { picture: svgRoot, air: messageLayer, layers, clients, messages } = stage;
  attr(svgRoot, 'role', 'group');
  attr(svgRoot, 'aria-label', t('stage.name'));
  attr(svgRoot, 'aria-describedby', 'stage-words');
  root.append(healButton, description);
  const updateSummary = createSummary(description);
  const updateVisibility = watchCardVisibility(root);

  const keyboard = createStageKeyboard(root, svgRoot, layers.clients, messageLayer, (selection) =>
    dispatch({ type: 'select', selection }),
  );
  const menu = createWhenIdle(
    async () => (await import('./menu.js')).createMenu(root, dispatch),
    (/** @type {Model} */ _model, /** @type {Layout} */ _layout, /** @type {Anchor|null} */ at) => at !== null,
  );
  const answerArrows = createWhenIdle(
    async () => (await import('./answer_arrows.js')).createAnswerArrows(root),
    (/** @type {Model} */ model, /** @type {Layout} */ _layout) => model.question !== null,
  );
  const nodesInView = createWhenIdle(
    async () => (await import('./nodes_in_view.js')).createNodesInView(root),
    (/** @type {Model} */ model, /** @type {Layout} */ _layout) => model.question !== null || model.task !== null,
  );
  /** @type {import('../../stage/sides.js').Partition} */
  let partition = { wall: null, button: null, boxes: [], wallAreas: [] };
  createGestures(svgRoot, layers.links, root, dispatch, () => latest && layout && { model: latest, layout, partition });
  layers.walls.addEventListener('click', () => healButton.focus());
  svgRoot.addEventListener('click', (event) => {
    if (event.target === svgRoot && latest?.selection) dispatch({ type: 'select', selection: null });
  });

  new ResizeObserver(([entry]) => {
    const { width, height } = entry.contentRect;
    size = stageSize(root, width, height);
    if (latest) draw(latest);
  }).observe(root);

  /** @param {Model} model */
  function anchor(model) {
    const { selection } = model;
    if (!selection || !layout) return null;
    const { boxes } = layout;
    if (selection.kind === 'node' && boxes[selection.id]) {
      return { ...centerOf(boxes[selection.id]), clear: boxes[selection.id].width / 2 + 14 };
    }
    if (selection.kind === 'message') {
      const at = messages.at(selection.id);
      return at && { ...at, clear: 20 };
    }
    if (selection.kind === 'client') {
      const at = clients.at(selection.id);
      return at && { x: at.x, y: at.y, clear: 52 * layout.scale };
    }
    if (selection.kind !== 'link') return null;
    const [a, b] = selection.id.split('>');
    return boxes[a] && boxes[b] ? { ...routePoint(layout.link(a, b), 0.5), clear: 22 } : null;
  }

  /** @param {import('../../stage/geometry/labels.js').Box|null} box */
  function placeHealButton(box) {
    hide(healButton, !box);
    if (!box) return;
    const { x, y, width, height } = box;
    style(healButton, 'left', `${(x + width / 2).toFixed(1)}px`);
    style(healButton, 'top', `${(y + height / 2).toFixed(1)}px`);
    style(healButton, '--wide', `${width.toFixed(1)}px`);
    style(healButton, '--k', layout?.scale ?? 1);
    style(healButton, '--high', `${height.toFixed(1)}px`);
  }

  /** @type {Model|null} */
  let lastModel = null;
  /** @param {Model} model */
  function draw(model) {
    if (size.width < 40 || size.height < 40) return;
    const previous = layout;
    ({ layout, partition } = stage.draw(model, size));
    // An open menu follows its message, and a fading message may take the keyboard focus with it.
    const hasOnlyMoved =
      layout === previous &&
      !model.selection &&
      model.flights.length === lastModel?.flights.length &&
      hasOnlyTimePassed(model, lastModel);
    if (hasOnlyMoved) return void (lastModel = model);
    if (layout !== previous) updateVisibility(layout);
    placeHealButton(partition.button);
    answerArrows.update(model, layout);
    nodesInView.update(model, layout);
    keyboard.update(model, layout);
    if (
      layout !== previous ||
      model.selection !== lastModel?.selection ||
      model.view !== lastModel?.view ||
      model.flights !== lastModel?.flights
    ) {
      menu.update(model, layout, anchor(model));
    }
    updateSummary(model);
    lastModel = model;
  }

  return {
    update(model) {
      latest = model;
      draw(model);
    },
  };
}
