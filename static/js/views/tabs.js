/**
 * The tab bar above the panels, and the responsive rules for which panels become tabs.
 *
 * On large screens, the state panel has its own area in lessons about state; otherwise it is a tab, and the lesson text
 * gets the space. The space-time diagram is a tab when comparing two runs, on phones, and in projector mode on small
 * screens. On phones, the lesson text is also a tab, and all tabs are in a bottom sheet.
 *
 * The panels can swap places with the cluster. On phones, and in projector mode on small screens, the cluster then
 * becomes a tab and the lesson text gets the remaining space.
 *
 * @module views/tabs
 */

import { attr, html, text, toggle } from '../lib/dom.js';
import { displayedRunKey } from '../lib/shown_run.js';
import { t } from '../lib/i18n.js';
import { createBottomSheet } from './parts/bottom_sheet.js';
import { icon } from './parts/icons.js';
import { checkedProperties } from './parts/properties.js';
import { SHOWN_EVENT } from './parts/when_visible.js';

/** @typedef {import('../types.js').Model} Model */

const TABS = /** @type {const} */ ([
  ['lesson', 'tab.lesson'],
  ['cluster', 'tab.cluster'],
  ['spacetime', 'tab.diagram'],
  ['panel-logs', 'tab.logs'],
  ['state', 'tab.state'],
  ['panel-keyvalue', 'tab.keyvalue'],
  ['panel-events', 'tab.events'],
  ['panel-why', 'tab.why'],
  ['panel-safety', 'tab.safety'],
]);

/**
 * Creates the tab bar above the panels, and decides which panels become tabs at the current screen size.
 * @param {HTMLElement} root Contains the panels.
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createTabs(root, dispatch) {
  let activeTab = 'lesson';
  const narrow = matchMedia('(width <= 760px), (height <= 500px)');
  const short = matchMedia('(width <= 1180px), (height <= 800px)');
  const page = document.documentElement;
  const desk = root.closest('.desk');
  /** Whether the panels should take the cluster's area, and which panels the lesson has not introduced yet. */
  let prefersLarge = false;
  /** @type {Set<string>} */
  let absent = new Set();
  /** Whether this is a sandbox, which shows recent events where a lesson shows the state panel. */
  let isSandbox = document.body.dataset.kind === 'sandbox';
  /**
   * Whether the lesson or step is about node state. Other lessons, and those that compare with the paper, need the
   * space for text.
   */
  let isAboutState = false;
  /** Returns whether the panels take the cluster's area. They never do in comparison or slide mode. */
  const isLarge = () => prefersLarge && !page.hasAttribute('data-compare') && !page.hasAttribute('data-slides');
  /** Returns whether projector mode is on and the screen is too small for all panels. */
  const isCrampedProjector = () => short.matches && page.hasAttribute('data-projector');

  /** Panels that normally have their own area but become tabs when space is short. */
  const movablePanels = [
    { id: 'lesson', folded: () => narrow.matches && !isLarge() && !page.hasAttribute('data-slides') },
    {
      id: 'cluster',
      folded: () => isLarge() && (narrow.matches || isCrampedProjector()),
    },
    {
      id: 'spacetime',
      folded: () => narrow.matches || page.hasAttribute('data-compare') || isCrampedProjector() || isLarge(),
    },
    {
      id: 'state',
      folded: () =>
        isSandbox ||
        isLarge() ||
        !isAboutState ||
        short.matches ||
        page.hasAttribute('data-projector') ||
        page.hasAttribute('data-compare'),
    },
  ].map((movable) => {
    const panel = document.getElementById(movable.id);
    const home = panel?.parentElement ?? null;
    /** The panel's following siblings in its original position. Some may be tabs when it returns. */
    const after = home && panel ? [...home.children].slice([...home.children].indexOf(panel) + 1) : [];
    return { ...movable, panel, home, after };
  });
  /** @param {string} id */
  const isTab = (id) => !absent.has(id) && (movablePanels.find((each) => each.id === id)?.folded() ?? true);
  const sheet = createBottomSheet(root);

  const buttons = TABS.map(([id, label]) =>
    html('button', {
      class: 'tab',
      type: 'button',
      role: 'tab',
      id: `tab-${id}`,
      'aria-controls': id,
      text: t(label),
      onclick: () => {
        openTab(id);
        dispatch({ type: 'tab', id });
      },
    }),
  );
  const list = html('div', { class: 'tab-list', role: 'tablist', 'aria-label': t('tab.panels') }, buttons);
  const swap = html(
    'button',
    {
      class: 'icon quiet tab-swap',
      type: 'button',
      'aria-label': t('keys.swap'),
      title: `${t('screen.swap')} (L)`,
      onclick: () => dispatch({ type: 'swap' }),
    },
    [icon('swap')],
  );
  root.prepend(sheet.handle, list, swap);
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

  /** @param {string} id */
  function openTab(id) {
    const button = buttons[TABS.findIndex(([each]) => each === id)];
    const focused = document.activeElement;
    selectTab(id);
    sheet.expand();
    reveal(button);
    // Hiding the panel that has focus would drop it to the body.
    if (focused?.closest('[hidden]')) {
      const content = document.getElementById(id)?.querySelector('[tabindex="0"]');
      (content instanceof HTMLElement ? content : button).focus({ preventScroll: true });
    }
  }

  /** @param {HTMLElement} button The tab to center, by scrolling only the tab list. */
  function reveal(button) {
    const tabRect = button.getBoundingClientRect();
    const frame = list.getBoundingClientRect();
    list.scrollLeft += (tabRect.left + tabRect.right - frame.left - frame.right) / 2;
  }

  /** @param {string} id */
  function selectTab(id) {
    activeTab = id;
    if (desk) attr(desk, 'data-tab', id);
    TABS.forEach(([each], i) => {
      const panel = document.getElementById(each);
      const on = each === id;
      attr(buttons[i], 'aria-selected', on ? 'true' : 'false');
      attr(buttons[i], 'tabindex', on ? 0 : -1);
      if (!panel || !(isTab(each) || absent.has(each)) || isDocked(each)) return;
      if (panel.hidden === !on) return;
      panel.hidden = !on;
      if (on) panel.dispatchEvent(new CustomEvent(SHOWN_EVENT));
    });
  }

  /** Returns whether a movable panel is in its own area instead of among the tabs. @param {string} id */
  const isDocked = (id) => movablePanels.some((each) => each.id === id && !each.folded());

  function arrange() {
    if (desk) attr(desk, 'data-large', isLarge());
    if (desk) attr(desk, 'data-state', isAboutState && !isSandbox);
    for (const { folded, panel, home, after } of movablePanels) {
      if (!panel || !home) continue;
      if (folded()) {
        if (panel.parentElement !== root) root.append(panel);
        attr(panel, 'role', 'tabpanel');
      } else {
        if (panel.parentElement !== home) {
          home.insertBefore(panel, after.find((each) => each.parentElement === home) ?? null);
        }
        attr(panel, 'role', null);
        panel.hidden = false;
      }
    }
    const shown = TABS.map(([id]) => id).filter(isTab);
    TABS.forEach(([id], i) => (buttons[i].hidden = !shown.includes(id)));
    if (desk) attr(desk, 'data-empty', shown.length === 0);
    const wanted = activeTab;
    selectTab(
      shown.includes(/** @type {any} */ (activeTab))
        ? activeTab
        : isTab('panel-logs')
          ? 'panel-logs'
          : (shown[0] ?? ''),
    );
    activeTab = wanted; // The slide view is temporary, so its tab is not remembered.
  }

  for (const [id] of TABS) {
    const panel = document.getElementById(id);
    if (!panel || movablePanels.some((each) => each.id === id)) continue;
    attr(panel, 'role', 'tabpanel');
    attr(panel, 'aria-labelledby', `tab-${id}`);
  }
  for (const each of [narrow, short]) each.addEventListener('change', arrange);
  new MutationObserver(arrange).observe(page, { attributeFilter: ['data-projector', 'data-compare', 'data-slides'] });
  arrange();

  /** @type {import('../types.js').Question|null} */
  let lastQuestion = null;
  let scanned = -1;
  let run = '';
  /** @type {Array<{seq: number, property: string}>} */
  let violations = [];

  /** @type {string|null} */
  let followed = null;
  /** @type {import('../store/lesson_screen.js').Screen|null} */
  let screen = null;

  /** @param {Model} model */
  function applyLessonScreen(model) {
    const sandbox = model.session.nodes.length > 0 ? model.session.kind !== 'lesson' : isSandbox;
    if (model.screen === screen && sandbox === isSandbox) return;
    const before = screen;
    ({ screen } = model);
    isSandbox = sandbox;
    const steps = model.session.lesson?.steps ?? [];
    const holdsForMostSteps = (/** @type {(step: import('../types.js').LessonStep) => unknown} */ predicate) =>
      2 * steps.filter(predicate).length > steps.length;
    const wantsStatePanel = screen.panel === 'state' || holdsForMostSteps(({ panel }) => panel === 'state');
    isAboutState = wantsStatePanel && !holdsForMostSteps(({ differs }) => differs);
    prefersLarge = screen.large;
    const large = isLarge();
    absent = new Set(screen.absent);
    const opens = screen.panel !== null && screen.panel !== before?.panel && !(narrow.matches && !large);
    // In large mode, select a panel tab, because the lesson text has the sheet to itself.
    if (opens && screen.panel) activeTab = screen.panel;
    else if (large && ['lesson', 'cluster'].includes(activeTab)) activeTab = 'panel-logs';
    else if (before?.large && !large && narrow.matches) activeTab = 'lesson';
    else if (!large && !screen.panel && before?.panel && activeTab === before.panel) activeTab = 'panel-logs';
    arrange();
  }

  return {
    update(model) {
      applyLessonScreen(model);
      if (model.tab !== followed) {
        followed = model.tab;
        if (followed && followed !== activeTab && isTab(followed)) openTab(followed);
      }
      if (model.question !== lastQuestion) {
        lastQuestion = model.question;
        if (lastQuestion) {
          // Show the answer even if the lesson has not introduced the panel yet.
          if (absent.delete('panel-why')) arrange();
          openTab('panel-why');
        }
      }
      const now = displayedRunKey(model);
      if (now !== run || model.last < scanned) {
        run = now;
        scanned = model.first - 1;
        violations = [];
      }
      for (; scanned < model.last; scanned += 1) {
        const event = model.event(scanned + 1);
        if (event?.kind === 'invariant_violated') {
          violations.push({ seq: event.seq, property: String(event.data.property) });
        }
      }
      const violatedCount = new Set(violations.filter((each) => each.seq <= model.seq).map((each) => each.property))
        .size;
      const all = checkedProperties(model.session).length;
      const brief = narrow.matches || isCrampedProjector();
      const safety = buttons[buttons.length - 1];
      text(
        safety,
        violatedCount
          ? t(brief ? 'tab.safety.broken.short' : 'tab.safety.broken', { broken: violatedCount })
          : t(brief ? 'tab.safety.holds.short' : 'tab.safety.holds', { holds: all, of: all }),
      );
      toggle(safety, 'good', violatedCount === 0);
      toggle(safety, 'bad', violatedCount > 0);
    },
  };
}
