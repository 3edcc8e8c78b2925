// Pins the handler on which each step of the core and Paxos lessons opens, once its question is answered.
// To regenerate first_handlers.txt, run this file with UPDATE=yes. Then read each changed row against its step's text.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';

import { loadAlgorithm } from '../../../../../static/js/algorithm/index.js';
import { stepWithholdsVerdicts } from '../../../../../static/js/store/verdicts.js';
import { outcomeRow } from '../../../../../static/js/views/inspect/algorithm/deciding.js';
import { stepsAtCursor } from '../../../../../static/js/views/inspect/algorithm/selection.js';
import { openBareRoom } from '../../../room_page.js';
import { test } from '../../../suite.js';

const TABLE = new URL('first_handlers.txt', import.meta.url);
const CORE = ['what-is-consensus', 'election', 'leader-crash', 'partition', 'two-sides', 'log-repair', 'figure-8'];
const PAXOS = ['one-value', 'promises', 'highest-ballot', 'duelling-proposers', 'textbook-paxos', 'flp'];
const WIDTHS = [3, 50, 40, 0];

const formatRow = (...cells) => cells.map((cell, i) => String(cell).padEnd(WIDTHS[i])).join(' ');

/** Returns the row of a lesson's step; null if nothing is marked. */
function rowOf(algorithm, model, lessonStep) {
  const { steps, index } = stepsAtCursor(algorithm, model);
  if (!steps[index]?.handler || stepWithholdsVerdicts(lessonStep, false)) return null;
  const { input, handler } = steps[index];
  const sender = input.kind === 'message_delivered' ? ` from ${input.data.from}` : '';
  const outcome = outcomeRow(algorithm.trace(model, steps[index]).rows, algorithm.citedLines(lessonStep.sources));
  const line = outcome.result === undefined ? outcome.line.id : `${outcome.line.id}: ${outcome.result}`;
  return formatRow(lessonStep.index + 1, lessonStep.title, `${input.node}: ${handler.id}${sender}`, line);
}

test.slow('each step of the core and Paxos lessons opens on the handler that it is about', async () => {
  const rows = [formatRow('', 'step', 'first handler', 'line in view')];
  for (const lesson of [...CORE, ...PAXOS]) {
    const room = await openBareRoom({ lesson });
    const algorithm = await loadAlgorithm(room.model().protocol.name);
    rows.push(`\n${lesson}`);
    for (const step of room.model().lesson.steps) {
      room.showStep(step.index);
      rows.push(rowOf(algorithm, room.model(), step));
    }
  }
  const table = `${rows.filter(Boolean).join('\n')}\n`;
  if (process.env.UPDATE === 'yes') writeFileSync(TABLE, table);
  assert.equal(table, readFileSync(TABLE, 'utf8'));
});
