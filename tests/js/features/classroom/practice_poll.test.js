import assert from 'node:assert/strict';
import { pollRows, questionText } from '../../../../static/js/features/classroom/poll.js';
import { setLanguage } from '../../../../static/js/lib/i18n.js';
import { WORDS, useEnglish } from '../../english.js';
import { test } from '../../suite.js';

const model = { room: 'r', session: {}, classroom: { votes: {} } };
const practice = { en: { title: 'Lost?', choices: ['Yes', 'No'] }, zh: { title: '丢失？', choices: ['是', '否'] } };
const question = { id: 1, open: true, text: 'Lost?', choices: ['Yes', 'No'], practice };

test('a practice poll is in the language of each screen', (context) => {
  context.after(useEnglish);
  setLanguage('zh', WORDS.zh);
  assert.equal(questionText(model, question), '丢失？');
  assert.deepEqual(
    pollRows(model, question).map(({ text }) => text),
    ['是', '否'],
  );
});

test('a closed practice poll explains each choice', () => {
  const feedback = { en: { verdict: 'It is **safe**.', explanation: ['Count.'], choices: { yes: 'See `term`.' } } };
  const closed = { ...question, open: false, right: 1, solution: { choices: ['yes', 'no'], feedback } };
  assert.deepEqual(
    pollRows(model, closed).map(({ mark, explanation }) => [mark, explanation]),
    [
      [null, 'See term.'],
      ['right', 'It is safe. Count.'],
    ],
  );
});
