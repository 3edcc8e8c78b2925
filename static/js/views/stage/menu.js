/**
 * Context menu for the selected stage object, with its actions and the causes of its current state.
 *
 * @module views/stage/menu
 */

import { html } from '../../lib/dom.js';
import { whyTopic } from '../../lib/why_topic.js';
import { t } from '../../lib/i18n.js';
import { clockForm, transferForm, writeForm } from '../parts/forms.js';
import { icon } from '../parts/icons.js';
import {
  delayForm,
  forceForm,
  linkForm,
  ownRulesForm,
  retryForm,
  autoRetryForm,
  sideForm,
} from '../parts/menu_forms.js';
import { causeSentences, menuFor } from './menu_items.js';

/** @typedef {import('../../types.js').Dispatch} Dispatch */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {{x: number, y: number, clear: number}} Anchor `clear` is the distance to keep, px. */

/**
 * @param {Model} model
 * @returns {number|null} The sequence number of the event that best explains the selected object's state, if any.
 */
function explainingEvent(model) {
  const { selection } = model;
  if (!selection) return null;
  if (selection.kind === 'message') {
    const flight = model.flights.find((each) => String(each.id) === selection.id);
    return flight ? flight.sentSeq : null;
  }
  if (selection.kind !== 'node') return null;
  const relevantKinds = new Set([
    'role_changed',
    'term_changed',
    'promised',
    'accepted',
    'voted',
    'pre_voted',
    'transfer_changed',
    'crashed',
    'restarted',
    'paused',
    'resumed',
    'applied',
    'log_truncated',
    'lease_changed',
    'snapshot_taken',
    'snapshot_installed',
    'configuration_changed',
    'cluster_forced',
    'clock_changed',
    'disk_restored',
    'node_added',
  ]);
  for (let seq = model.seq, scanned = 0; seq >= model.first && scanned < 4000; seq -= 1, scanned += 1) {
    const event = model.event(seq);
    if (event && event.node === selection.id && relevantKinds.has(event.kind)) return seq;
  }
  return null;
}

/** Forms whose first field is a select element. @type {ReadonlyArray<string>} */
const SELECT_FIRST_FORMS = ['transfer', 'side', 'link', 'retry'];

/** @param {Model} model @param {string} id @returns {HTMLElement} A "why?" button for each value of the node. */
function whyButtons({ protocol }, id) {
  return html(
    'div',
    { class: 'menu-asks', role: 'group', 'aria-label': t('menu.asks', { node: id }) },
    [...protocol.line, { name: 'lastApplied', label: 'lastApplied' }].map(({ name, label }) =>
      html('button', {
        class: 'chip ask',
        type: 'button',
        text: label,
        title: t('state.why', { field: label, node: id }),
        'data-ask': whyTopic('field', id, name),
      }),
    ),
  );
}

/**
 * Creates the context menu for the selected node, link, message or client.
 * @param {HTMLElement} root The stage element.
 * @param {Dispatch} dispatch
 * @returns {{update: (model: Model, layout: Layout, anchor: Anchor|null) => void}}
 */
export function createMenu(root, dispatch) {
  const box = html('div', { class: 'menu', role: 'dialog', 'aria-label': t('menu.title'), hidden: true });
  root.append(box);
  /** @type {import('../../types.js').Selection|null} */
  let open = null;
  /** @type {string} */
  let contentKey = '';
  /** @type {Element|null} */
  let opener = null;

  box.addEventListener('keydown', (event) => {
    if (event.key === 'Escape') {
      close(true);
      event.stopPropagation();
      return;
    }
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step || event.target instanceof HTMLInputElement) return;
    const items = [...box.querySelectorAll('.menu-verb')].filter((each) => each instanceof HTMLElement);
    const next =
      items[(items.indexOf(/** @type {any} */ (document.activeElement)) + step + items.length) % items.length];
    if (next instanceof HTMLElement) next.focus();
    event.preventDefault();
  });

  /** @param {boolean} restoreFocus Whether the focus returns to the selected object. */
  function close(restoreFocus) {
    dispatch({ type: 'select', selection: null });
    if (restoreFocus && (opener instanceof SVGElement || opener instanceof HTMLElement) && opener.isConnected) {
      opener.focus({ preventScroll: true });
    }
  }

  /** @param {Model} model @param {import('./menu_items.js').Menu} menu */
  function build(model, menu) {
    const reason = html('p', { class: 'menu-reason', hidden: true });
    /** @param {import('./menu_items.js').MenuItem} item */
    const showDisabledReason = (item) => {
      reason.textContent = item.why ?? '';
      reason.hidden = !item.why;
      reposition();
    };
    const names = [...new Set(menu.items.map(({ group }) => group))];
    const groups = names.map((name) =>
      html(
        'div',
        { class: 'menu-verbs', role: 'group', 'aria-label': t(`verb.group.${name}`) },
        menu.items
          .filter(({ group }) => group === name)
          .map((item) =>
            html('button', {
              class: `menu-verb${item.danger ? ' danger' : ''}`,
              type: 'button',
              text: item.label,
              'aria-disabled': item.why ? 'true' : null,
              title: item.why ?? null,
              onfocus: () => showDisabledReason(item),
              onpointerenter: () => showDisabledReason(item),
              onclick: () => activate(model, item),
            }),
          ),
      ),
    );
    const seq = explainingEvent(model);
    const chain = seq === null ? [] : causeSentences(model, seq, 4);
    const why = chain.length
      ? html('details', { class: 'menu-why' }, [
          html('summary', { text: t('menu.why') }),
          html(
            'ol',
            {},
            chain.map((each) =>
              html('li', {}, [
                html('span', { text: each.text }),
                each.sources.length ? html('span', { class: 'source', text: ` ${each.sources.join(' · ')}` }) : null,
              ]),
            ),
          ),
          html('button', {
            class: 'quiet',
            type: 'button',
            text: t('menu.why.follow'),
            onclick: () => dispatch({ type: 'why', question: { kind: 'event', seq: chain[0].seq } }),
          }),
          ...(model.selection?.kind === 'node' ? [whyButtons(model, model.selection.id)] : []),
        ])
      : null;
    box.replaceChildren(
      html('div', { class: 'menu-head' }, [
        html('div', {}, [html('strong', { text: menu.title }), html('p', { class: 'menu-fact', text: menu.summary })]),
        html(
          'button',
          { class: 'icon quiet', type: 'button', 'aria-label': t('keys.close'), onclick: () => close(true) },
          [icon('close')],
        ),
      ]),
      html('div', { class: 'menu-groups' }, groups),
      reason,
      ...(why ? [why] : []),
    );
  }

  /** @param {Model} model @param {import('./menu_items.js').MenuItem} item */
  function activate(model, item) {
    if (item.why) return;
    if (item.form) {
      showForm(model, item.form);
      return;
    }
    close(true);
    if (item.action) dispatch(item.action);
    else dispatch({ type: 'gesture', commands: item.commands ?? [] });
  }

  /** @param {Model} model @param {import('./menu_items.js').FormKind} kind */
  function showForm(model, kind) {
    const id = open?.id ?? '';
    const client = open?.kind === 'client' ? id : null;
    const { nodes } = model;
    const done = () => close(true);
    const request = (/** @type {'write'|'read'|'delete'} */ op) =>
      writeForm(nodes, dispatch, client === null ? { to: id, op, done } : { clients: [client], op, done });
    const [a, b] = id.split('>');
    const form = {
      write: () => request('write'),
      read: () => request('read'),
      delete: () => request('delete'),
      transfer: () =>
        transferForm(
          nodes.filter((each) => each !== id),
          dispatch,
          done,
        ),
      clock: () => clockForm(id, model.view.nodes[id]?.clock ?? 1, dispatch, done),
      rules: () => ownRulesForm(model, id, dispatch, done),
      force: () => forceForm(model, id, dispatch, done),
      side: () => sideForm(model, id, dispatch, done),
      link: () => linkForm(model, a, b, dispatch, done),
      delay: () => delayForm(Number(id), dispatch, done),
      retry: () => retryForm(nodes, id, dispatch, done),
      self: () => autoRetryForm(id, dispatch, done),
    }[kind]();
    box.querySelector('.menu-groups')?.replaceChildren(form);
    const reasonElement = box.querySelector('.menu-reason');
    if (reasonElement instanceof HTMLElement) reasonElement.hidden = true;
    const first =
      form.querySelector(SELECT_FIRST_FORMS.includes(kind) ? 'select' : 'input') ?? form.querySelector('button');
    if (first instanceof HTMLElement) first.focus();
    reposition();
  }

  /** @type {{layout: Layout, anchor: Anchor}|null} */
  let at = null;
  box.addEventListener('toggle', () => reposition(), true);

  /** Keeps the menu within the stage after its size has changed. */
  function reposition() {
    if (at && !box.hidden) positionMenu(at.layout, at.anchor);
  }

  /** Repositions the menu only if it overflows the stage, which a validation message can cause. */
  function repositionIfOverflowing() {
    const [own, stage] = [box, root].map((each) => each.getBoundingClientRect());
    if (own.bottom > stage.bottom - 4 || own.right > stage.right - 4) reposition();
  }
  for (const name of ['submit', 'input', 'change']) box.addEventListener(name, repositionIfOverflowing);

  /** @param {Layout} layout @param {Anchor} anchor */
  function positionMenu(layout, anchor) {
    at = { layout, anchor };
    const { offsetWidth: wide, offsetHeight: high } = box;
    const right = anchor.x + anchor.clear;
    const left = anchor.x - anchor.clear - wide;
    const x = right + wide <= layout.width - 4 ? right : left >= 4 ? left : (layout.width - wide) / 2;
    const y = Math.max(4, Math.min(layout.height - high - 4, anchor.y - high / 2));
    box.style.transform = `translate(${Math.round(Math.max(4, x))}px, ${Math.round(y)}px)`;
    box.style.maxHeight = `${layout.height - 8}px`;
  }

  return {
    update(model, layout, anchor) {
      // For a viewer who follows the teacher, highlight the selection without covering the stage with a menu.
      const isFollowing = model.role === 'viewer' && model.classroom.following;
      const menu = anchor && !isFollowing ? menuFor(model, model.selection) : null;
      if (!menu || !anchor) {
        if (!box.hidden) {
          const inside = box.contains(document.activeElement);
          box.hidden = true;
          // The selected object no longer exists, so the focus moves to the nodes.
          if (inside) {
            /** @type {SVGElement|null} */ (
              root.querySelector('[data-node][tabindex="0"]') ?? root.querySelector('[tabindex="0"]') ?? root
            )?.focus({ preventScroll: true });
          }
          open = null;
          contentKey = '';
        }
        return;
      }
      const now = `${menu.title}/${menu.items.map((each) => `${each.label}${each.why ?? ''}`).join('/')}`;
      const isNewSelection = model.selection !== open;
      if (!isNewSelection && now === contentKey) return;
      if (!isNewSelection && box.querySelector('form')) return;
      if (isNewSelection) opener = document.activeElement;
      open = model.selection;
      contentKey = now;
      build(model, menu);
      box.hidden = false;
      if (model.tool === 'write' && isNewSelection && model.selection?.kind === 'node') showForm(model, 'write');
      positionMenu(layout, anchor);
      if (isNewSelection && opener && opener !== root && root.contains(opener)) {
        const first = box.querySelector('.menu-verb:not([aria-disabled])') ?? box.querySelector('.menu-verb');
        if (first instanceof HTMLElement) first.focus({ preventScroll: true });
      }
    },
  };
}
