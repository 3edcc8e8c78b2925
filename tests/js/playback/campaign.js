// Checks the sequences from one seed up to another, and prints the faults and the totals:
// node --import ./tests/js/english.js tests/js/playback/campaign.js FIRST [END] [narrated]

import { checkSequence } from './checks.js';

const [first, end = first + 1] = process.argv.slice(2, 4).map(Number);
const totals = { sequences: 0, failures: 0, frames: 0, worstStaleness: 0 };
for (let seed = first; seed < end; seed += 1) {
  const { frames, staleness, report } = await checkSequence(seed, process.argv[4] === 'narrated');
  if (report) process.stdout.write(`${report}\n`);
  totals.sequences += 1;
  totals.failures += Number(Boolean(report));
  totals.frames += frames;
  totals.worstStaleness = Math.max(totals.worstStaleness, staleness);
}
process.stdout.write(`${JSON.stringify(totals)}\n`);
process.exitCode = Number(totals.failures > 0);
