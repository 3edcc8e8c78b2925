/** The popover for the selected stage object. For a node it opens with four actions, and More reveals the rest. */

import { popoverPosition } from './popover_position.js';
import { attr, createButton, firstClickOnly, hide, html, keyed, style, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { openDropdown } from '../../ui/dropdown.js';
import { renderForm } from '../../commands/forms.js';
import { closeButton, icon } from '../../ui/icons.js';
import { BAR_FORMS, MENU_FORMS } from '../../commands/menu_forms.js';
import { commandModel, sendCommands } from '../../commands/quick_commands.js';
import { createMenuCard, omitsFields } from './menu_card.js';
import { causesSection } from './menu_causes.js';
import { menuFor, moreItemsFor, quickItemsFor } from './menu_items.js';

/** @import { Dispatch, Model } from '../../types.js' */
/** @import { Layout } from '../../stage/layout.js' */
/** @import { MenuItem } from './menu_items.js' */
/** @typedef {{x: number, y: number, clear: number}} Anchor `clear` is the distance to keep, px. */

/** The minimum distance from the popover to the edges of the window, px. */
const MARGIN = 8;

/**
 * Returns the box of a node's card as drawn, which is larger than its box in the layout if the card is enlarged.
 * @param {HTMLElement} stage
 * @param {string} id
 * @returns {import('../../stage/geometry/labels.js').Box|null} The final box, even while the card is still moving
 *   there.
 */
function cardBox(stage, id) {
  const group = stage.querySelector(`g.node[data-node="${CSS.escape(id)}"]`);
  const frame = group?.querySelector('.card-frame');
  const matrix = group instanceof SVGGElement && group.getCTM();
  if (!matrix || !(frame instanceof SVGRectElement)) return null;
  const { width, height } = frame.getBBox();
  return { x: matrix.e, y: matrix.f, width: width * matrix.a, height: height * matrix.d };
}

/**
 * Creates the popover for the selected node, link, message or client.
 * @param {HTMLElement} root The stage element.
 * @param {Dispatch} dispatch
 * @returns {{update: (model: Model, layout: Layout, anchor: Anchor|null) => void}}
 */
export function createMenu(root, dispatch) {
  /** @type {{model: Model, layout: Layout, anchor: Anchor}|null} */
  let latest = null;
  /** @type {import('../../types.js').Selection|null} */
  let open = null;
  /** Whether the popover shows only a node's four main actions. */
  let isShort = false;
  let contentKey = '';
  /** @type {Element|null} */
  let opener = null;
  let isOpenedByKey = false;
  /** Whether the popover was opened and last operated with a pointer. */
  let usesPointer = false;

  const fullCard = createMenuCard();
  const title = html('strong');
  const summary = html('p', { class: 'menu-fact' });
  const groups = html('div', { class: 'menu-groups' });
  const reason = html('p', { class: 'menu-reason', hidden: true });
  const causes = html('div');
  const quickList = html('div', { class: 'menu-quick' });
  const more = createButton([t('tool.more'), icon('expand')], showAll, { class: 'menu-verb menu-more' });
  const body = html('div', { class: 'menu-body' }, [
    html('div', { class: 'menu-head' }, [html('div', {}, [title, summary]), closeButton(close)]),
    fullCard.root,
    groups,
    reason,
    causes,
  ]);
  const box = html('div', { class: 'menu', role: 'dialog', 'aria-label': t('menu.title'), hidden: true }, [body]);
  root.append(box);

  /** @type {MenuItem[]} */
  let quickItems = [];
  // The buttons are updated in place, so that a role change does not swallow a click or drop the focus.
  const drawQuickItems = keyed(
    quickList,
    (/** @type {number} */ index) => index,
    (index) =>
      createButton([html('span'), html('code', { 'aria-hidden': 'true' })], () => activate(quickItems[index]), {
        class: 'menu-verb',
      }),
    (button, index) => {
      const { label, detail = '', why } = quickItems[index];
      text(button.children[0], label);
      text(button.children[1], detail);
      attr(button, 'aria-disabled', why ? 'true' : null);
      attr(button, 'title', why);
    },
  );

  const verbs = () => /** @type {HTMLElement[]} */ ([...box.querySelectorAll('.menu-verb')]);

  function focusFirstVerb() {
    (verbs().find((each) => !each.hasAttribute('aria-disabled')) ?? verbs()[0])?.focus({ preventScroll: true });
  }

  box.addEventListener('pointerdown', () => (usesPointer = !isOpenedByKey));
  box.addEventListener(
    'keydown',
    ({ key, target }) => {
      // People who use a pointer also press Escape and type in forms.
      if (key !== 'Escape' && !(target instanceof Element && target.closest('form'))) usesPointer = false;
    },
    { capture: true },
  );
  box.addEventListener('keydown', (event) => {
    if (event.key === 'Escape') {
      close();
      event.stopPropagation();
      return;
    }
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step || event.target instanceof HTMLInputElement) return;
    const items = verbs();
    items.at((items.findIndex((each) => each === document.activeElement) + step) % items.length)?.focus();
    event.preventDefault();
  });
  // The selection outlasts a move of the keyboard's focus, unless the popover would cover it.
  document.addEventListener('focusin', ({ target }) => {
    if (!open || !(target instanceof Element) || box.contains(target) || target.contains(box)) return;
    if (target.closest('.algorithm-page')) return; // It returns the focus to the citation that opened it.
    const [a, b] = [box, target].map((each) => each.getBoundingClientRect());
    const overlaps = a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    if (overlaps && target.matches(':focus-visible')) dispatch({ type: 'select', selection: null });
  });
  // Opening the causes or showing a validation message changes the popover's size.
  for (const name of ['toggle', 'submit', 'input', 'change']) box.addEventListener(name, place, name === 'toggle');

  /**
   * Closes the popover and returns the focus to the selected object. After a click the stage takes it instead, so that
   * Space plays rather than reopens the popover, and the object keeps no focus ring.
   */
  function close() {
    dispatch({ type: 'select', selection: null });
    if (usesPointer) root.focus({ preventScroll: true });
    else if ((opener instanceof SVGElement || opener instanceof HTMLElement) && opener.isConnected) {
      opener.focus({ preventScroll: true });
    }
  }

  function showAll() {
    if (!latest) return;
    isShort = false;
    update(latest.model, latest.layout, latest.anchor);
    focusFirstVerb();
  }

  /** @param {MenuItem} item */
  function createVerb(item) {
    function showDisabledReason() {
      text(reason, item.why ?? '');
      hide(reason, !item.why);
    }
    // The list may have opened under the pointer, where the second half of a double-click lands.
    const onClick = firstClickOnly(() => activate(item));
    return createButton(item.label, onClick, {
      class: `menu-verb${item.danger ? ' danger' : ''}`,
      'aria-disabled': item.why ? 'true' : null,
      title: item.why ?? null,
      onfocus: showDisabledReason,
      onpointerenter: showDisabledReason,
    });
  }

  /** @param {Model} model @param {MenuItem[]} items */
  function drawAllItems(model, items) {
    const focused = verbs().findIndex((each) => each === document.activeElement);
    groups.replaceChildren(
      ...[...new Set(items.map(({ group }) => group))].map((name) => {
        const label = t(`verb.group.${name}`);
        const heading = html('p', { class: 'eyebrow', 'aria-hidden': 'true', text: label });
        return html('div', { class: 'menu-verbs', role: 'group', 'aria-label': label, 'data-group': name }, [
          ...(open?.kind === 'node' ? [heading] : []),
          ...items.filter(({ group }) => group === name).map(createVerb),
        ]);
      }),
    );
    causes.replaceChildren(causesSection(model, dispatch) ?? '');
    verbs()[focused]?.focus({ preventScroll: true });
  }

  /** @param {MenuItem} item */
  function activate(item) {
    if (item.why || !latest) return;
    if (item.form) {
      showForm(latest.model, item.form);
      return;
    }
    close();
    dispatch(item.action ?? { type: 'gesture', commands: item.commands ?? [] });
  }

  /** @param {Model} model @param {import('./menu_items.js').FormKind} kind */
  function showForm(model, kind) {
    if (open && kind in BAR_FORMS) {
      const [button, command] = BAR_FORMS[kind];
      const preset = { command, [open.kind]: open.id };
      close();
      openDropdown(button, preset);
      return;
    }
    const { root: form } = renderForm(MENU_FORMS[kind](model, open?.id ?? ''), (commands) => {
      sendCommands(dispatch, commands);
      close();
    });
    form.addEventListener('keydown', (event) => {
      if (event.key !== 'Escape') event.stopPropagation();
    });
    groups.replaceChildren(form);
    reason.hidden = true;
    const first = form.querySelector(kind === 'link' ? 'select' : 'input') ?? form.querySelector('select, button');
    if (first instanceof HTMLElement) first.focus();
    place();
  }

  /** Places the popover beside the selected object. It can extend past the stage, but not past the window. */
  function place() {
    if (!latest || !open) return;
    const { layout, anchor } = latest;
    const { x, y, clear } = anchor;
    const card = open.kind === 'node' ? cardBox(root, open.id) : null;
    const target = card ?? { x: x - clear / 2, y: y - clear / 2, width: clear, height: clear };
    style(box, '--max-height', null);
    const { left, top } = root.getBoundingClientRect();
    const bounds = {
      x: MARGIN - left,
      y: MARGIN - top,
      width: innerWidth - 2 * MARGIN,
      height: innerHeight - 2 * MARGIN,
    };
    // Covering the header or the bottom bar counts like covering a card.
    const bars = [-innerHeight, layout.height].map((barTop) => ({ ...bounds, y: barTop, height: innerHeight }));
    const at = popoverPosition(target, box.getBoundingClientRect(), bounds, [...Object.values(layout.boxes), ...bars]);
    const isBeside = at.side === 'left' || at.side === 'right';
    const pointer = isBeside ? target.y + target.height / 2 - at.y : target.x + target.width / 2 - at.x;
    attr(box, 'data-side', at.side);
    const lengths = { x: left + at.x, y: top + at.y, 'max-height': at.height, pointer };
    for (const [name, value] of Object.entries(lengths)) style(box, `--${name}`, `${Math.ceil(value)}px`);
  }

  function dismiss() {
    const hadFocus = box.contains(document.activeElement);
    box.hidden = true;
    latest = open = null;
    if (!hadFocus) return;
    // The selected object no longer exists, so the focus moves to the nodes.
    const next = root.querySelector('[data-node][tabindex="0"]') ?? root.querySelector('[tabindex="0"]') ?? root;
    /** @type {SVGElement} */ (next).focus({ preventScroll: true });
  }

  /** @param {Model} model @param {Layout} layout @param {Anchor|null} anchor */
  function update(model, layout, anchor) {
    // For a viewer who follows the teacher, highlight the selection without covering the stage with a menu.
    const isFollowing = model.role === 'viewer' && model.classroom.following && !model.classroom.selecting;
    const { selection } = model;
    const menu = anchor && !isFollowing ? menuFor(model, selection) : null;
    if (!menu || !anchor || !selection) {
      if (open) dismiss();
      return;
    }
    const isNewSelection = selection !== open;
    const hasMoved = layout !== latest?.layout;
    latest = { model, layout, anchor };
    open = selection;
    if (isNewSelection) {
      opener = document.activeElement;
      isOpenedByKey = Boolean(opener?.matches(':focus-visible'));
      usesPointer = !isOpenedByKey;
      isShort = selection.kind === 'node';
      contentKey = '';
      groups.replaceChildren(...(isShort ? [quickList, more] : []));
      causes.replaceChildren();
      hide(reason, true);
    }
    const showsCard = isShort && omitsFields(layout.card);
    if (showsCard) fullCard.update(model, selection.id);
    attr(box, 'data-card', showsCard);
    attr(box, 'data-short', isShort);
    text(title, menu.title);
    text(summary, menu.summary);
    if (isShort) quickItems = quickItemsFor(commandModel(model), selection.id);
    const items = selection.kind === 'node' && !isShort ? moreItemsFor(commandModel(model), selection.id) : menu.items;
    // A program gains an action when it first saves, and the popover then needs more room.
    const key = isShort
      ? `short ${quickItems.length}`
      : items.map(({ label, why }) => `${label}${why ?? ''}`).join('/');
    const isNewContent = key !== contentKey && !groups.querySelector('form');
    contentKey = key;
    if (isShort) {
      drawQuickItems(quickItems.keys());
    } else if (isNewContent || isNewSelection) {
      drawAllItems(model, items);
    }
    hide(box, false);
    if (isNewSelection) body.scrollTop = 0;
    if (isNewSelection || isNewContent || hasMoved) place();
    if (isNewSelection && opener !== root && root.contains(opener)) focusFirstVerb();
  }

  return { update };
}
