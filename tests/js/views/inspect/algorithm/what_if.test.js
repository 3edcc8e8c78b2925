// The link from an answer's deciding line to the run of the bug that breaks it.

import assert from 'node:assert/strict';

import { loadAlgorithm } from '../../../../../static/js/algorithm/index.js';
import { createStore } from '../../../../../static/js/store/store.js';
import { createHandlerView } from '../../../../../static/js/views/inspect/algorithm/handler.js';
import { createAlgorithmSection } from '../../../../../static/js/views/inspect/algorithm/section.js';
import { BUG_OF_LINE, createWhatIf } from '../../../../../static/js/views/inspect/algorithm/what_if.js';
import { flush } from '../../../fake_dom.js';
import { all, openBareRoom, request } from '../../../room_page.js';
import { test } from '../../../suite.js';

/** The rows whose run stops at another line, because the bug does its work earlier. */
const EARLIER_STOPS = {
  'restart.restart_vote': 'request_vote.persist',
  'restart.restart_log': 'client_write.persist',
  'restart.load': 'prepare.persist',
  'accepted.quorum': 'promise.quorum',
};

/** Returns the bug that the link opens for a line, or null if it is hidden. */
function offered(model, line) {
  let opened = null;
  const link = createWhatIf(({ type, name }) => (opened = type === 'showBug' && name));
  link.draw(model, line);
  link.root.click();
  assert.equal(link.root.hidden, opened === null);
  return opened;
}

for (const [protocol, bugs] of Object.entries(BUG_OF_LINE)) {
  test.slow(`each linked line of ${protocol} opens a run whose first stop marks it`, async () => {
    const algorithm = await loadAlgorithm(protocol);
    const runs = await request({ bugs: protocol });
    const model = (await openBareRoom({ sandbox: { protocol } })).model();
    const lines = algorithm.PAGE.handlers.flatMap(({ id, lines }) => lines.map((line) => `${id}.${line.id}`));
    const linked = lines.filter((line) => offered(model, line));
    assert.deepEqual(new Set(linked), new Set(Object.keys(bugs)));
    for (const line of linked) {
      const { welcome, cause, stops } = runs.find(({ name }) => name === offered(model, line));
      const store = createStore();
      store.opened(welcome);
      const { event, viewAt } = store.journal();
      const view = createHandlerView(algorithm, () => {});
      view.draw({ ...model, event, viewAt, seq: stops[0], stopEvent: cause }, null);
      const marked = all('[data-departs=bug]', view.root).map((row) => row.dataset.line);
      const { handler } = algorithm.stepOf(store.journal(), cause, stops[0]);
      assert.equal(`${handler.id}.${marked}`, EARLIER_STOPS[line] ?? line);
    }
  });
}

test.slow('the link is offered only in the own sandbox or experiment of a user, without that bug', async () => {
  const model = (await openBareRoom({ sandbox: { nodes: 3 } })).model();
  const { session, classroom, view } = model;
  const offeredWith = (fields) => offered({ ...model, ...fields }, 'request_vote.may_vote');
  assert.equal(offeredWith({ session: { ...session, lesson: {} } }), 'vote-twice');
  for (const [name, fields] of Object.entries({
    class: { classroom: { ...classroom, taught: true } },
    viewer: { role: 'viewer' },
    step: { session: { ...session, lesson: {} }, lesson: {} },
    challenge: { session: { ...session, challenge: {} } },
    question: { isQuestionOpen: true },
    injected: { view: { ...view, options: { bugs: ['vote-twice'] } } },
  })) {
    assert.equal(offeredWith(fields), null, name);
  }
});

test.slow("the link follows the answer's own step, and not the pager or the cursor", async () => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ run_until: { leader: true } });
  const actions = [];
  const section = createAlgorithmSection(
    (action) => actions.push(action),
    () => {},
  );
  const ask = (event) => section.draw({ ...room.model(), question: event && { kind: 'event' } }, event ? [event] : []);
  ask(null);
  await loadAlgorithm('raft');
  await flush();
  ask(null);
  assert.ok(section.whatIf.hidden, 'no answer');

  const { events, moments, event } = room.model();
  const elected = event(moments.at(-1).about);
  ask(elected);
  all('.code-pager button', section.root)[0].click();
  section.whatIf.click();
  assert.deepEqual(actions, [{ type: 'showBug', name: 'majority-minus-one' }]);
  ask(events.find(({ kind }) => kind === 'timer_fired'));
  assert.ok(section.whatIf.hidden, 'a line without a bug');
});
