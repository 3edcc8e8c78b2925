// The ids of the built-in lessons.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';

export const LESSONS = readdirSync(new URL('../../raftviz/course/lessons/library', import.meta.url)).flatMap(
  (name) => /^([\w-]+)\.yaml$/.exec(name)?.[1] ?? [],
);
assert.ok(LESSONS.length > 40);

/** A lesson of each protocol, and Raft's lessons with a partition, a snapshot and a change of members. */
export const TYPICAL_LESSONS = [
  ...['one-value', 'gaps', 'four-phases', 'just-a-backup', 'two-phase-commit'],
  ...['partition', 'snapshots', 'joint-consensus'],
];
