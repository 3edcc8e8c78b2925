// Seeded runs of what lecturers do, which tests/explanations/lecture_runs.py generates.

import { PROTOCOLS } from '../../static/js/queries/cluster/protocols.js';
import { openBareRoom } from './room_page.js';

/** @typedef {{protocol: string, theme: string, seed: number}} LectureRun */

const THEMES = ['everyday', 'shorthand', 'wipes', 'bugs', 'members', 'snapshots', 'waits'];

const SEEDS = [1, 2, 3, 4];

function hasTheme({ orders, mistakes }, theme) {
  if (theme === 'members') return orders.includes('add_node');
  if (theme === 'snapshots') return orders.includes('snapshot');
  return theme !== 'bugs' || Object.keys(mistakes).length > 0;
}

/**
 * The runs of every protocol and theme.
 * @type {LectureRun[]}
 */
export const LECTURE_RUNS = Object.values(PROTOCOLS).flatMap((protocol) =>
  THEMES.filter((theme) => hasTheme(protocol, theme)).flatMap((theme) =>
    SEEDS.map((seed) => ({ protocol: protocol.name, theme, seed })),
  ),
);

/**
 * One run of each theme, and of each protocol.
 * @type {LectureRun[]}
 */
export const SAMPLE_RUNS = [
  { protocol: 'raft', theme: 'members', seed: 1 },
  { protocol: 'multipaxos', theme: 'shorthand', seed: 1 },
  { protocol: 'multipaxos', theme: 'snapshots', seed: 1 },
  { protocol: 'zab', theme: 'everyday', seed: 1 },
  { protocol: 'paxos', theme: 'bugs', seed: 1 },
  { protocol: 'primary-backup', theme: 'wipes', seed: 1 },
  { protocol: '2pc', theme: 'waits', seed: 1 },
];

/** @param {LectureRun} run */
export const runName = ({ protocol, theme, seed }) => `${protocol} ${theme} ${seed}`;

/**
 * Opens a run in a room without views, with the cursor at its end.
 * @param {LectureRun} run
 */
export const openLectureRun = (run) => openBareRoom({ lectureRun: run });
