/** The rule that each course lesson teaches. Its completion screen links to that rule. */

/** @type {Readonly<Record<string, string>>} */
export const LESSON_RULES = /* @__PURE__ */ Object.freeze({
  election: 'may_vote',
  'leader-crash': 'up_to_date',
  'two-sides': 'accept_term',
  'why-majority': 'wins',
  'log-repair': 'logs_match',
  'figure-8': 'commit',
  'late-commit': 'commit',
  'split-vote': 'wins',
  timers: 'vote_resets_timer',
  'reordered-appends': 'truncate',
  'lost-vote': 'restart_vote',
});
