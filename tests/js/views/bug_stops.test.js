/** Tests what the page tells at both stops of every bug's run. */

import assert from 'node:assert/strict';

import { bugCaption } from '../../../static/js/features/bugs/caption.js';
import { summaryText } from '../../../static/js/features/compare/two_stages.js';
import { t } from '../../../static/js/lib/i18n.js';
import { PROTOCOLS } from '../../../static/js/queries/cluster/protocols.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { createPhrases } from '../../../static/js/queries/words/phrases.js';
import { explainViolation } from '../../../static/js/stage/card/violation.js';
import { createLastLine } from '../../../static/js/views/story/last_line.js';
import { PHRASES } from '../english.js';
import { request } from '../room_page.js';
import { test } from '../suite.js';

const explain = createPhrases(PHRASES.en);
const lastText = (model) => createLastLine()(model).text;

/** Returns a protocol's runs, each with the models at its two stops. */
async function openRuns(protocol) {
  return (await request({ bugs: protocol })).map(({ name, stops, cause, welcome }) => {
    const store = createStore();
    store.opened(welcome);
    const player = createPlayer(store.journal(), 1);
    const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
    const bug = { cause, property: PROTOCOLS[protocol].mistakes[name] };
    const uiState = { ...createUiState(), stops: { branch: 'main', events: stops, bug } };
    const [first, harm] = stops.map((seq) => {
      player.seekSeq(seq);
      return createModel(store, player, lessonPlayer, uiState, explain);
    });
    return { ...bug, name, stops, first, harm };
  });
}

for (const protocol of ['raft', 'paxos', 'multipaxos', 'zab']) {
  test.slow(`each run of ${protocol} tells the cause, and then its own violation once`, async () => {
    for (const run of await openRuns(protocol)) {
      const { name, first, harm, cause, property } = run;
      assert.ok(lastText(first).includes(explain(first.event(cause)).text), name);
      if (first.seq < harm.seq) assert.equal(first.violation, null, name);
      if (harm.events.some(({ kind }) => kind === 'invariant_violated')) {
        const { message } = explain(harm.violation).placeholders;
        assert.equal(harm.violation.data.property, property, name);
        assert.ok(bugCaption(harm, run).detail.includes(message), name);
        assert.ok(!lastText(harm).includes(message), name);
      } else assert.equal(harm.steppedFrom, null, name);
    }
  });
}

test.slow("a follower's stale entry is marked, and not the leader's", async () => {
  const { harm } = (await openRuns('raft')).find(({ name }) => name === 'leader-commit-without-min');
  const { holder, entry } = explainViolation(harm, harm.violation);
  assert.deepEqual([holder, entry.set], ['node3', { y: 'old' }]);
});

test('two runs are identical only if both or neither have a violation', () => {
  const safe = { seq: 1, events: [], screen: { hidden: [] } };
  const broken = { ...safe, events: [{ seq: 1, kind: 'invariant_violated', data: {} }] };
  const summary = (here, there) => summaryText({ here, there, found: [], nameHere: 'A', nameThere: 'B' });
  assert.equal(summary(safe, safe), t('compare.same'));
  assert.equal(summary(broken, safe), t('compare.violated', { name: 'A' }));
  assert.equal(summary(safe, broken), t('compare.violated', { name: 'B' }));
  assert.equal(summary({ ...broken, screen: { hidden: ['verdicts'] } }, safe), t('compare.same.held'));
});
