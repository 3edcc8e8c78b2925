// An entry that was given only as a term is shown by its term, and a real no-op by its name.

import assert from 'node:assert/strict';

import { entryLabel } from '../../../static/js/queries/words/format.js';
import { protocolNamed } from '../../../static/js/queries/cluster/protocol.js';
import { entryText } from '../../../static/js/queries/words/notation.js';
import { describeCell } from '../../../static/js/views/inspect/logs/log_cells.js';
import { commandForms } from '../../../static/js/stage/card/log.js';
import { formsOf } from '../../../static/js/stage/messages/envelopes.js';
import { test } from '../suite.js';

const NO_OP = { index: 1, term: 7, noop: true };
const BARE = { ...NO_OP, bare: 'term' };

/** Returns what a sentence, a card, the inspector and an envelope say about an entry. */
function namesOf(entry) {
  const node = { log: [entry], commitIndex: 0, lastApplied: 0 };
  const model = { protocol: protocolNamed('raft'), screen: { hidden: [] }, view: { nodes: { node1: node } } };
  const message = { type: 'AppendEntries', from: 'node1', to: 'node2', term: 9, entries: [entry] };
  const [envelope] = formsOf({ id: 1, message, fade: 0, dies: null, endSeq: 5 }, model, '').named;
  const { label, title } = describeCell(model, 'node1', 1, false);
  return [entryLabel(entry), commandForms(entry, 0).join(), label + title, envelope.items.at(-1).text];
}

test('a bare entry is named by its term', () => {
  for (const name of namesOf(BARE)) {
    assert.match(name, /7/);
    assert.doesNotMatch(name, /no-op|∅/);
  }
});

test('a real no-op keeps its name', () => {
  for (const name of namesOf(NO_OP)) assert.match(name, /no-op/);
});

test('a state line does not tell them apart', () => {
  assert.equal(entryText(BARE), entryText(NO_OP));
});
