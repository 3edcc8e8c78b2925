/** The Inspect drawer and its tabs. It also moves the raw state between its tab and its place under the stage. */

import { isDeparture } from '../../queries/run/departures.js';
import { attr, createButton, hide, html, style, text, toggle } from '../../lib/dom.js';
import { stepCount, stepNumber } from '../../lib/excerpt.js';
import { t } from '../../lib/i18n.js';
import { STORY_SUBSTITUTE, coversLesson, isInStoryPanel } from '../../queries/screen/story_column.js';
import { icon, iconButton } from '../../ui/icons.js';
import { SHOWN_EVENT } from '../../ui/when_visible.js';
import { offers } from '../../queries/screen/offers.js';

/** @import { TranslationKey } from '../../lib/i18n.js' */
/** @import { Model } from '../../types.js' */

/**
 * Each tab's label, and the id and label of each of its views. Lessons and a teacher's page select a view by its id, so
 * the ids must not change.
 * @type {Array<[label: TranslationKey, views: Record<string, TranslationKey>]>}
 */
const TABS = [
  ['tab.why', { 'panel-why': 'tab.why' }],
  ['tab.events', { story: 'events.story', 'panel-events': 'tab.list', spacetime: 'tab.diagram' }],
  ['tab.nodes', { 'panel-logs': 'tab.logs', 'panel-keyvalue': 'tab.keyvalue', state: 'tab.state' }],
  ['tab.safety', { 'panel-safety': 'tab.safety' }],
  ['tree.title', { branches: 'tab.tree', 'panel-compare': 'transport.compare' }],
];

/** The panel of each view that is only a part of one. @type {Record<string, string>} */
const PANEL_IDS = { story: 'panel-events', spacetime: 'timeline' };

/** The largest cluster whose raw state fits under the stage on a phone. */
const MAX_PINNED_ON_PHONE = 3;

/** Focuses a panel's content, or its tab while the content loads. @param {HTMLElement} panel @param {HTMLElement} tab */
function focusContent(panel, tab) {
  const content = panel.querySelector('[tabindex="0"]');
  (content instanceof HTMLElement ? content : tab).focus({ preventScroll: true });
}

/**
 * Creates the drawer's tab bar, and shows the drawer and the view that the model selects.
 * @param {HTMLElement} root Contains the panels.
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createTabs(root, dispatch) {
  const narrow = matchMedia('(width <= 760px)');
  const small = matchMedia('(width <= 1180px)');
  const short = matchMedia('(height <= 500px)');
  const tabs = TABS.map(([label, labels]) => {
    const views = Object.entries(labels).map(([id, name]) => ({
      id,
      panel: /** @type {HTMLElement} */ (document.getElementById(PANEL_IDS[id] ?? id)),
      button: createButton(t(name), () => dispatch({ type: 'tab', id }), { 'data-view': id }),
    }));
    const badge = html('span', { class: 'tab-badge' });
    const open = () =>
      dispatch({ type: 'tab', id: isInStoryPanel(tab.current.id) ? STORY_SUBSTITUTE : tab.current.id });
    const button = createButton([t(label), badge], open, {
      class: 'tab',
      role: 'tab',
      id: `tab-${views[0].id}`,
    });
    const switcher = html(
      'div',
      { class: 'segments tab-views', role: 'group', 'aria-labelledby': button.id, hidden: true },
      views.map((view) => view.button),
    );
    const tab = { views, button, badge, switcher, current: views[0] };
    return tab;
  });
  /** Returns the tab that has a view. @param {string|null} id */
  const tabOf = (id) => tabs.find(({ views }) => views.some((view) => view.id === id)) ?? tabs[0];
  const state = /** @type {HTMLElement} */ (document.getElementById('state'));
  const stageCard = /** @type {HTMLElement} */ (state.parentElement);
  const stateSlot = state.nextElementSibling;
  const buttons = tabs.map(({ button }) => button);
  const list = html('div', { class: 'tab-list', role: 'tablist', 'aria-label': t('tab.panels') }, buttons);
  const closeInspect = () => dispatch({ type: 'inspect', open: false });
  const close = iconButton(t('inspect.close'), 'close', closeInspect, { class: 'icon plain' });
  const backLabel = html('span');
  const back = createButton([icon('left'), backLabel], closeInspect, { class: 'plain tab-back' });
  root.prepend(
    html('h2', { class: 'visually-hidden', text: t('inspect.title') }),
    html('div', { class: 'tab-bar' }, [back, list, close]),
    ...tabs.filter(({ views }) => views.length > 1).map(({ switcher }) => switcher),
  );
  list.addEventListener('keydown', (event) => {
    const shown = buttons.filter((each) => !each.hidden);
    const at = shown.indexOf(/** @type {HTMLButtonElement} */ (document.activeElement));
    const next = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: shown.length - 1 }[event.key];
    if (next === undefined || at < 0 || event.shiftKey) return; // With Shift, these keys are page shortcuts.
    event.preventDefault();
    const button = shown[(next + shown.length) % shown.length];
    button.focus();
    button.click();
  });

  /** Returns whether a view has nothing to offer yet. @param {string} id @param {Model} model */
  function isAbsent(id, model) {
    const { screen, branches } = model;
    if (id === 'story') return screen.absent.includes('panel-events');
    if (id === 'panel-compare' && !offers(model, 'variants')) return branches.length < 2;
    if (id === 'branches' && !offers(model, 'branches')) return true;
    if (id !== 'branches' && id !== 'panel-compare') return screen.absent.includes(id);
    return branches.length < 2 && (!offers(model, 'server') || screen.hidden.includes('tools'));
  }

  /** Draws a tab, which reopens on its last view. @param {typeof tabs[number]} tab @param {Model} model */
  function drawTab(tab, model) {
    const { views, button, switcher } = tab;
    const offered = views.filter(({ id }) => id === model.tab || !isAbsent(id, model));
    const selected = views.find(({ id }) => id === model.tab);
    tab.current = selected ?? offered.find((view) => view === tab.current) ?? offered[0] ?? views[0];
    hide(button, offered.length === 0);
    hide(switcher, !selected || offered.length < 2);
    attr(button, 'aria-selected', String(Boolean(selected)));
    attr(button, 'aria-controls', tab.current.panel.id);
    attr(button, 'tabindex', selected ? 0 : -1);
    for (const view of views) {
      const { panel } = view;
      const isInDrawer = panel.parentElement === root;
      hide(view.button, !offered.includes(view));
      attr(view.button, 'aria-pressed', String(view === selected));
      attr(panel, 'role', isInDrawer && 'tabpanel');
      attr(panel, 'aria-labelledby', isInDrawer && button.id);
      const shown = !isInDrawer || (model.inspect && panel === selected?.panel);
      if (panel.hidden === !shown) continue;
      panel.hidden = !shown;
      if (shown) panel.dispatchEvent(new CustomEvent(SHOWN_EVENT));
    }
  }

  /** Names what the drawer covers on the button that returns to it. @param {Model} model */
  function drawBack({ lesson, step }) {
    const at = Math.max(0, step);
    const place = lesson && { step: stepNumber(at), of: stepCount(lesson), title: lesson.steps[at].title };
    text(backLabel, place ? t('inspect.step', place) : t('events.story'));
    attr(back, 'aria-label', place ? t('inspect.step.back', place) : t('story.back'));
  }

  /** @param {Model} model @param {boolean} pinned Whether the raw state is under the stage. */
  function draw(model, pinned) {
    const focused = document.activeElement;
    const hadFocus = root.contains(focused);
    const opens = model.inspect && root.hidden;
    hide(root, !model.inspect);
    // While the raw state is in its tab, a gap holds its place, so that the cards do not move.
    if (pinned || !model.screen.pinned) style(stageCard, '--state-height', null);
    else if (state.parentElement !== root)
      style(stageCard, '--state-height', `${state.getBoundingClientRect().height}px`);
    if (pinned && state.parentElement === root) stateSlot?.before(state);
    else if (!pinned && state.parentElement !== root) root.lastElementChild?.before(state);
    for (const tab of tabs) drawTab(tab, model);
    const { button, current } = tabOf(model.tab);
    if (model.inspect && (opens || root.dataset.tab !== model.tab)) {
      list.scrollLeft = button.offsetLeft - (list.clientWidth - button.offsetWidth) / 2;
    }
    attr(root, 'data-tab', model.tab);
    // Hiding the element that has the focus would drop the focus to the body.
    if (hadFocus && !model.inspect) {
      for (const each of document.querySelectorAll('.inspect-button')) /** @type {HTMLElement} */ (each).focus();
    } else if (hadFocus && focused?.closest('[hidden]')) {
      focusContent(current.panel, button);
    } else if (model.inspect && model.tab === 'story' && focused?.id === 'caption-more') {
      button.focus({ preventScroll: true });
    } else if (opens && narrow.matches && model.showsAlgorithm) {
      focusContent(current.panel, button); // The drawer covers the citation that opened it.
    } else if (opens && model.lesson && coversLesson(model) && focused?.closest('#lesson')) {
      back.focus({ preventScroll: true });
    }
  }

  let drawnKey = '';
  /** @type {Model|null} */
  let latest = null;

  /** @param {Model} model */
  function update(model) {
    latest = model;
    const { inspect, tab, screen, branches } = model;
    if (inspect) drawBack(model);
    const violation = isDeparture(model.violation, model.session) ? null : model.violation;
    // An experiment adds the strip and the tools, which leave a phone no height for the raw state.
    const isCrowded = model.nodes.length > MAX_PINNED_ON_PHONE || !model.lesson || model.trying;
    const fits = !short.matches && !(small.matches && inspect) && !(narrow.matches && isCrowded);
    const pinned = screen.pinned && fits && !model.compare && !(inspect && tab === 'state');
    const key = [
      inspect,
      tab,
      pinned,
      screen.pinned,
      screen.hidden,
      branches.length,
      violation !== null,
      offers(model, 'branches'),
      offers(model, 'variants'),
    ].join();
    if (key === drawnKey) return;
    drawnKey = key;
    text(tabOf('branches').badge, branches.length > 1 ? ` ${branches.length}` : '');
    text(tabOf('panel-safety').badge, violation ? ' ✗' : '');
    toggle(tabOf('panel-safety').button, 'bad', violation !== null);
    attr(tabOf('panel-safety').button, 'aria-label', violation && t('tab.safety.violated'));
    draw(model, pinned);
  }
  for (const each of [narrow, small, short]) each.addEventListener('change', () => latest && update(latest));

  return { update };
}
