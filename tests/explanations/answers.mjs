// Reads runs as JSON from standard input, and prints the page's answers to "why?" for test_answers.py.

import { readFileSync } from 'node:fs';

import '../js/english.js';

const { protocolNamed } = await import('../../static/js/queries/cluster/protocol.js');
const { createJournal } = await import('../../static/js/store/journal.js');
const { answerFor, summarizeWait } = await import('../../static/js/queries/why/answers.js');

const seqs = (events) => events.map(({ seq }) => seq);

const results = JSON.parse(readFileSync(0, 'utf8')).map(({ protocol, events, waits }) => {
  const journal = createJournal();
  journal.append(events);
  const run = { ...journal, protocol: protocolNamed(protocol) };
  const answers = events
    .filter(({ say, kind }) => say && !kind.startsWith('message_'))
    .map((event) => {
      const { summary, steps, votes } = answerFor(run, event);
      return { seq: event.seq, summary, steps: seqs(steps), votes: seqs(votes) };
    });
  const waiting = waits.map(([seq, wait]) => ({ seq, wait, summary: summarizeWait(run, wait, seq) }));
  return { answers, waiting };
});
process.stdout.write(JSON.stringify(results));
