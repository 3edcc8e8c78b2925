import assert from 'node:assert/strict';
import { rankChallenges } from '../../../../static/js/features/classroom/challenge_picker.js';
import { projectorStatus } from '../../../../static/js/features/classroom/projector.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { emptyClassroom } from '../../../../static/js/store/classroom.js';
import '../../english.js';
import { test } from '../../suite.js';

for (const { command, branch = 'b1', seq = 9, headline } of [
  { command: { crash: 'node2' }, headline: 'A student crashed node2.' },
  { command: { cut: ['node1', 'node2'] }, headline: 'A student cut the link between node1 and node2.' },
  { command: { write: { key: 'x', value: 'any text' } }, headline: 'A student wrote a value.' },
  { command: { crash: 'leader' }, headline: 'A student changed the cluster.' },
  { command: { crash: 'node2' }, branch: 'main', headline: '' },
  { command: { crash: 'node2' }, seq: 8, headline: '' },
]) {
  test(`at event ${seq} of ${branch}, the projector reports ${JSON.stringify(command)} as "${headline}"`, () => {
    const classroom = { ...emptyClassroom(), acted: { branch: 'b1', seq: 9, command } };
    assert.equal(projectorStatus({ classroom, branch, seq, nodes: ['node1', 'node2'] }, 'watch').headline, headline);
  });
}

test("the picker lists the lesson's challenges first, then those for its protocol", () => {
  const cards = [
    { id: 'paxos', needs: [], protocol: 'paxos' },
    { id: 'raft', needs: [], protocol: 'raft' },
    { id: 'taught', needs: ['election'], protocol: 'raft' },
    { id: 'own', needs: [], protocol: 'raft' },
  ].map((card) => ({ ...card, title: '', summary: '' }));
  const ranked = rankChallenges(cards, { id: 'election', challenge: { id: 'own' } }, 'raft');
  assert.deepEqual(
    ranked.map(({ id }) => id),
    ['own', 'taught', 'raft', 'paxos'],
  );
});

test("a class's last summary announces the report, and an earlier one the next lesson", () => {
  const detail = (state) =>
    projectorStatus({ classroom: { ...emptyClassroom(), ...state }, ended: true }, 'watch').detail;
  assert.ok(detail({ taught: true }).includes(t('report.title')));
  assert.ok(detail({ taught: true, upcoming: { title: 'Gaps' } }).includes('Gaps'));
  assert.equal(detail({}), '');
});
