/**
 * Computes the layout that a lesson step requests: the focused panel, the open panel, the highlighted items, and the
 * features hidden until they are introduced.
 *
 * @module store/lesson_screen
 */

/** @typedef {import('./lesson_texts.js').LessonStep} LessonStep */

/** Panel element ids, by the name used in lessons. @type {Readonly<Record<string, string>>} */
export const PANELS = Object.freeze({
  diagram: 'spacetime',
  logs: 'panel-logs',
  state: 'state',
  'key-value': 'panel-keyvalue',
  events: 'panel-events',
  why: 'panel-why',
  safety: 'panel-safety',
});

/** The features other than panels that a lesson can introduce. */
const OTHER_FEATURES = ['term', 'votedFor', 'commitIndex', 'nextIndex', 'messages', 'signs', 'time', 'tools'];

const ALL_FEATURES = [...Object.keys(PANELS), ...OTHER_FEATURES];

/** @typedef {'ring'|'rows'} Arrangement */

/**
 * @typedef {object} Screen
 * @property {string[]} hidden The features that are not introduced yet or are left to a later lesson, by the name used
 *   in lessons.
 * @property {string[]} absent The element ids of the hidden panels.
 * @property {boolean} gradual Whether the lesson has features left to introduce.
 * @property {boolean} large Whether the panels occupy the main area instead of the cluster.
 * @property {Arrangement} arrangement How the node cards are arranged.
 * @property {string|null} panel The id of the panel that the step opens.
 * @property {string[]} marked The nodes and entries that the step highlights: "node3", "node3 4".
 * @property {string|null} beside The protocol of a side-by-side run of the same commands.
 */

/**
 * @typedef {object} Reader The user's device and layout preferences.
 * @property {boolean} phone Whether the screen fits only one view beside the text.
 * @property {Arrangement|null} arranged The arrangement that the user chose; null to follow the lesson.
 * @property {boolean} everything Whether to show features that the lesson has not introduced yet.
 * @property {string|null} swapped The focus for which the user swapped the cluster and the panels: a panel name, or ""
 *   for the cluster. The swap applies while the step has that focus.
 */

/** @type {string[]} */
const NONE = [];

/**
 * Returns the UI features that stay hidden at a lesson step because no step so far has introduced them; empty if the
 * lesson does not introduce features gradually.
 * @param {LessonStep[]} steps
 * @param {number} at The 0-based step.
 * @returns {string[]}
 */
export function hiddenFeatures(steps, at) {
  if (steps.every(({ shows }) => !shows)) return NONE;
  const shown = steps.slice(0, at + 1).flatMap(({ shows }) => shows ?? []);
  return shown.includes('everything') ? NONE : ALL_FEATURES.filter((each) => !shown.includes(each));
}

/**
 * Returns the view that a lesson step puts in the main area. A phone has no room for a panel beside the cluster, so
 * there the step's panel, or the logs if the step highlights entries, replaces the cluster. The state panel does not,
 * because the cluster also shows the state.
 * @param {LessonStep|undefined} step
 * @param {boolean} phone
 * @returns {string} The name of a panel; "" for the cluster.
 */
export function focusOf(step, phone) {
  if (!step || step.focus) return step?.focus ?? '';
  if (!phone || step.beside) return '';
  if (step.panel && step.panel !== 'state') return step.panel;
  return step.mark?.some((each) => each.includes(' ')) ? 'logs' : '';
}

/**
 * Creates a function that computes which panels and features a lesson step shows. It returns the same object while its
 * inputs are unchanged.
 * @returns {(lesson: {steps: LessonStep[]}|null, at: number, reader: Reader) => Screen}
 */
export function createScreenCache() {
  /** @type {(Reader & {steps: LessonStep[]|null, at: number, screen: Screen})|null} */
  let cached = null;
  return (lesson, at, { phone, everything, swapped, arranged }) => {
    const steps = lesson?.steps ?? null;
    if (
      cached?.steps === steps &&
      cached.at === at &&
      cached.phone === phone &&
      cached.everything === everything &&
      cached.swapped === swapped &&
      cached.arranged === arranged
    ) {
      return cached.screen;
    }
    const step = steps?.[Math.max(0, at)];
    const focus = focusOf(step, phone);
    const upcoming = steps ? hiddenFeatures(steps, Math.max(0, at)) : NONE;
    const unseen = everything ? NONE : [...new Set([...upcoming, ...(step?.hides ?? NONE)])];
    const screen = {
      hidden: unseen,
      absent: unseen.flatMap((each) => PANELS[each] ?? []),
      gradual: upcoming.length > 0,
      arrangement: arranged ?? (step?.focus === 'logs' ? 'rows' : 'ring'),
      large: (focus !== '') !== (swapped === focus),
      panel: PANELS[focus || (step?.panel ?? '')] ?? null,
      marked: step?.mark ?? NONE,
      beside: step?.beside ?? null,
    };
    cached = { steps, at, phone, everything, swapped, arranged, screen };
    return screen;
  };
}
