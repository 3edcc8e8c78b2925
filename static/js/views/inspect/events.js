/**
 * The event list: one line of narration per event, with its source. The list is virtualized, so even 100,000 events
 * scroll smoothly. It shares its panel with the story.
 */

import { firstAtLeast } from './timeline/time_scale.js';
import { attr, createButton, hide, html, keyed, style, text, toggle, trackHover } from '../../lib/dom.js';
import { milliseconds } from '../../queries/words/format.js';
import { displayedRunKey } from '../../queries/run/shown_run.js';
import { whyTopic } from '../../queries/run/why_topic.js';
import { t } from '../../lib/i18n.js';
import { protocolText } from '../../queries/cluster/protocol.js';
import { revealLimit } from '../../queries/lesson/reveal_limit.js';
import { createStoryList } from '../story/story_list.js';
import { fontScale, whenVisible } from '../../ui/when_visible.js';

/** @import { Model } from '../../types.js' */

/** The height of a row at the normal font size, px. */
const ROW_HEIGHT = 38;

/**
 * The kinds of events that each filter shows.
 * @type {ReadonlyArray<
 *   [id: 'all'|'roles'|'messages'|'log'|'members'|'clients'|'faults', kinds: string[]|null]
 * >}
 */
const FILTERS = [
  ['all', null],
  [
    'roles',
    [
      'role_changed',
      'term_changed',
      'voted',
      'pre_voted',
      'vote_cleared',
      'transfer_changed',
      'lease_changed',
      'leader_known',
      'timer_fired',
      'promised',
      'ballot_seen',
      'ballot_replaced',
      'promise_counted',
      'vote_changed',
      'vote_seen',
      'phase_changed',
      'epoch_accepted',
      'answer_counted',
    ],
  ],
  ['messages', ['message_sent', 'message_delivered', 'message_dropped', 'message_duplicated']],
  [
    'log',
    [
      'log_appended',
      'log_truncated',
      'index_changed',
      'applied',
      'persisted',
      'snapshot_taken',
      'snapshot_installed',
      'snapshot_applied',
      'proposed',
      'accepted',
      'acceptance_counted',
      'chosen',
      'learned',
    ],
  ],
  ['members', ['configuration_changed', 'learner_changed', 'cluster_forced', 'node_added']],
  ['clients', ['client_request', 'client_reply', 'client_timed_out', 'client_gave_up']],
  [
    'faults',
    [
      'command',
      'crashed',
      'restarted',
      'paused',
      'resumed',
      'disk_copied',
      'disk_restored',
      'clock_changed',
      'node_added',
      'link_changed',
      'option_changed',
      'rule_used',
      'checked',
      'program_failed',
      'invariant_violated',
    ],
  ],
];

/**
 * Creates the filterable, virtualized list of events with their narration.
 * @param {HTMLElement} root
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createEvents(root, dispatch) {
  const select = html('select', {
    class: 'event-filter',
    'aria-label': t('events.which'),
    onchange: () => lastModel && draw(lastModel, true),
  });
  const list = html('div', { class: 'event-rows', role: 'list' });
  const sheet = html('div', { class: 'event-sheet' }, [list]);
  const scroller = html('div', { class: 'event-scroller', tabindex: 0, role: 'group', 'aria-label': t('tab.events') }, [
    sheet,
  ]);
  const empty = html('p', { class: 'empty', text: t('events.none') });
  const story = createStoryList(dispatch);
  root.parentElement?.insertBefore(select, root); // It shares the row of the tab's views.
  root.append(story.root, scroller, empty);

  /** @type {Model|null} */
  let lastModel = null;
  /** Sequence numbers of the events that match the filter, ascending. @type {number[]} */
  let matching = [];
  let scanned = 0;
  let key = '';
  let height = 0;
  let rowHeight = ROW_HEIGHT;
  let current = -1;

  /** Offers the filters that apply to the protocol, in its words. @param {Model} model */
  function drawFilters({ protocol }) {
    // Membership says who counts toward a quorum.
    const offered = FILTERS.filter(([id]) => id !== 'members' || protocol.hasQuorums);
    select.replaceChildren(
      ...offered.map(([id]) => html('option', { value: id, text: protocolText(protocol, `events.${id}`) })),
    );
  }

  /** @param {Model} model */
  function scan(model) {
    const filter = select.value;
    const now = `${displayedRunKey(model)} ${filter} ${model.observer}`;
    if (now !== key || scanned > model.last) {
      key = now;
      matching = [];
      scanned = model.first - 1;
    }
    const kinds = FILTERS.find(([id]) => id === filter)?.[1] ?? null;
    // A protocol's own kinds of event all change or report a node's state.
    const own = filter === 'roles' ? (model.protocol.eventKinds ?? []) : [];
    for (let seq = scanned + 1; seq <= model.last; seq += 1) {
      const event = model.event(seq);
      if (model.observer && event?.node !== model.observer) continue;
      if (event?.say && (!kinds || kinds.includes(event.kind) || own.includes(event.kind))) matching.push(seq);
    }
    scanned = model.last;
  }

  /** Highlights the hovered row's message in all views. @param {number|null} seq */
  function highlightMessageOf(seq) {
    const path =
      seq === null ? undefined : lastModel?.event(seq)?.changes.find(([[section]]) => section === 'messages')?.[0];
    const message = path ? Number(path[1]) : null;
    dispatch({ type: 'point', message });
  }

  const drawRows = keyed(
    list,
    (/** @type {number} */ seq) => seq,
    (seq) =>
      html(
        'div',
        {
          class: 'event-row',
          role: 'listitem',
          'data-ask': whyTopic('event', seq),
          onpointerenter: trackHover(
            () => highlightMessageOf(seq),
            () => highlightMessageOf(null),
          ),
        },
        [
          createButton(
            [html('span', { class: 'event-time' }), html('span', { class: 'event-text two-lines' })],
            () => dispatch({ type: 'seekSeq', seq }),
            { class: 'event-button multiline' },
          ),
          createButton(t('tab.why'), () => dispatch({ type: 'why', question: { kind: 'event', seq } }), {
            class: 'event-why quiet',
          }),
        ],
      ),
    (element, seq, index) => {
      const model = lastModel;
      const event = model?.event(seq);
      if (!model || !event) return;
      const sentence = model.explain(event);
      const button = element.children[0];
      text(button.children[0], milliseconds(event.time));
      text(button.children[1], sentence?.text ?? event.kind);
      attr(element, 'data-tone', sentence?.tone ?? 'info');
      attr(element, 'title', sentence ? [sentence.text, ...sentence.sources].join('\n') : null);
      style(element, 'transform', `translateY(${(first + index) * rowHeight}px)`);
      const now = matching[current] === seq;
      toggle(element, 'current', now);
      attr(button, 'aria-current', now ? 'true' : null);
      const arrow = model.pointed === null ? undefined : model.arrow(model.pointed);
      toggle(element, 'pointed', seq === arrow?.sentSeq || seq === arrow?.endSeq);
    },
  );
  let first = 0;

  scroller.addEventListener(
    'scroll',
    () => {
      if (lastModel) draw(lastModel, false);
    },
    { passive: true },
  );
  new ResizeObserver(([entry]) => {
    const fresh = height === 0;
    height = entry.contentRect.height;
    if (lastModel) draw(lastModel, fresh);
  }).observe(scroller);

  /** @param {Model} model @param {boolean} follow Whether to scroll to the current event. */
  function draw(model, follow) {
    if (lastModel?.protocol !== model.protocol) drawFilters(model);
    lastModel = model;
    const isStory = model.tab === 'story';
    hide(story.root, !isStory);
    hide(scroller, isStory);
    if (isStory) {
      empty.hidden = true;
      story.draw(model);
      return;
    }
    rowHeight = ROW_HEIGHT * fontScale();
    scan(model);
    const revealedSeq = revealLimit(model);
    const shown = firstAtLeast(matching, revealedSeq + 1, (seq) => seq);
    current = firstAtLeast(matching, model.seq + 1, (seq) => seq) - 1;
    style(sheet, 'height', `${shown * rowHeight}px`);
    empty.hidden = shown > 0;
    if (follow && height > 0 && current >= 0) {
      const top = current * rowHeight;
      if (top < scroller.scrollTop || top + rowHeight > scroller.scrollTop + height)
        scroller.scrollTop = top - height * 0.6;
    }
    const top = scroller.scrollTop;
    first = Math.max(0, Math.floor(top / rowHeight) - 3);
    const last = Math.min(shown, Math.ceil((top + height) / rowHeight) + 3);
    drawRows(matching.slice(first, last));
  }

  return whenVisible(root, (model) => {
    if (
      lastModel &&
      lastModel.seq === model.seq &&
      lastModel.tab === model.tab &&
      lastModel.last === model.last &&
      lastModel.reveal === model.reveal &&
      lastModel.branch === model.branch &&
      lastModel.screen === model.screen &&
      lastModel.explain === model.explain &&
      lastModel.pointed === model.pointed &&
      lastModel.observer === model.observer
    ) {
      return;
    }
    draw(model, !lastModel || lastModel.seq !== model.seq);
  });
}
