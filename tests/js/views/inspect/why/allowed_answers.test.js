// Asks every question that the page offers in seeded runs, and allows only the pairs of question and answer that
// allowed_answers.txt lists. A true sentence about the wrong event is therefore a new pair. Each answer's claims are
// also checked against the replayed run (claims.js).
//
// To regenerate the list, run this file with UPDATE=yes. Then read the example of each new pair: is it true, and does
// it answer the question?

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';

import { isAsking } from '../../../../../static/js/queries/cluster/protocol.js';
import { findStep } from '../../../../../static/js/queries/run/steps.js';
import { LECTURE_RUNS, SAMPLE_RUNS, openLectureRun, runName } from '../../../lecture_runs.js';
import { sampleOf, test } from '../../../suite.js';
import { falseClaims } from './claims.js';
import { iterAnswers, iterStateAnswers } from './questioning.js';

const LIST = new URL('allowed_answers.txt', import.meta.url);
const HEADER = '# question | answering event | sentences, by catalog key. An example follows each pair.';

/** Names a question by its wording and its field, and says whether its node is down. */
function questionName({ question, model, keys }) {
  const isDown = model.view.nodes[question.node]?.crashed;
  return [keys.heading, question.field, isDown && '(down)'].filter(Boolean).join(' ');
}

/** Names an answer's first sentence. What retells the very event in question needs no key, because it cannot stray. */
function sentenceName({ question, model, origin, sentence, keys }) {
  if (question.kind !== 'event') return keys.sentence;
  if (sentence === model.explain(origin).text) return 'its own sentence';
  return model.moments.some(({ about }) => about === origin.seq) ? 'its line of the story' : keys.sentence;
}

/** Names an answer's second sentence. After an action, that is a diagnosis, whose keys the other questions cover. */
const detailName = ({ question, detail, keys, waits: [wait] }) =>
  question.kind === 'event' && wait && detail ? `the ${wait.about[0]}'s diagnosis` : keys.detail;

function pairOf(answer) {
  const sentences = [sentenceName(answer), detailName(answer)].filter(Boolean).join(' + ');
  return [questionName(answer), answer.origin?.kind ?? 'no event', sentences].join(' | ');
}

const exampleOf = ({ heading, sentence, detail }, run) =>
  `    ${[heading, sentence, detail].filter(Boolean).join(' ')} (${runName(run)})`;

/** Checks what a pair cannot show: that the event concerns the very node, index, request or term in question. */
function assertSameSubject({ question, model, origin, heading, sentence }, run) {
  const where = `${runName(run)}, event ${model.seq}: ${heading} ${sentence}`;
  assert.ok(sentence || question.kind === 'all', where);
  if (!origin) return;
  const node = model.view.nodes[question.node];
  if (node) assert.equal(origin.node, question.node, where);
  if (question.kind === 'entry') assert.equal(origin.data.index, question.index, where);
  if (question.kind === 'client') assert.equal(origin.data.serial, model.view.clients[question.id].serial, where);
  if (question.kind === 'link') assert.equal(`${origin.data.from}>${origin.data.to}`, question.id, where);
  if (question.field === 'state' && isAsking(node.state) && !node.crashed && model.protocol.term !== 'epoch') {
    assert.equal(model.viewAt(findStep(model, origin.seq, -1).end).nodes[question.node].term, node.term, where);
  }
}

/** Returns the pairs that occur in some runs, each with its first example. */
async function collectPairs(runs, question = iterAnswers) {
  const pairs = new Map();
  for (const run of runs) {
    for await (const answer of question(await openLectureRun(run))) {
      assertSameSubject(answer, run);
      assert.deepEqual(falseClaims(answer), [], `event ${answer.model.seq}:${exampleOf(answer, run)}`);
      const pair = pairOf(answer);
      if (!pairs.has(pair)) pairs.set(pair, exampleOf(answer, run));
    }
  }
  return pairs;
}

const formatPairs = (pairs) => [...pairs].map(([pair, example]) => `${pair}\n${example}`).sort();

/** Fails with an example of each pair that the list lacks. */
function assertAllowed(pairs) {
  const allowed = new Set(readFileSync(LIST, 'utf8').split('\n'));
  assert.equal(formatPairs([...pairs].filter(([pair]) => !allowed.has(pair))).join('\n'), '');
}

/** Returns the first two and the last two events with each sentence. Most others are repeated heartbeats. */
const fewOfEachSentence = (events) =>
  [...Map.groupBy(events, ({ say }) => say[0]).values()].flatMap((alike) =>
    alike.length > 4 ? [...alike.slice(0, 2), ...alike.slice(-2)] : alike,
  );

if (process.env.UPDATE === 'yes') {
  test.slow('the list of allowed answers is rewritten', async () => {
    writeFileSync(LIST, `${[HEADER, ...formatPairs(await collectPairs(LECTURE_RUNS))].join('\n')}\n`);
  });
} else {
  for (const run of SAMPLE_RUNS) {
    test.slow(`every question at the end of the run "${runName(run)}" gets an allowed answer`, async () => {
      assertAllowed(await collectPairs([run], (room) => iterStateAnswers(room, [room.model().last])));
    });
  }
  for (const run of sampleOf(LECTURE_RUNS, SAMPLE_RUNS)) {
    test.slow(`every question about the run "${runName(run)}" gets an allowed answer`, async () => {
      const chooseEvents = (events) => sampleOf(events, fewOfEachSentence(events));
      assertAllowed(await collectPairs([run], (room) => iterAnswers(room, chooseEvents)));
    });
  }
}
