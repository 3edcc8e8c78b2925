/** Checks the layout of the lanes at every resting step of the lessons. */

import assert from 'node:assert/strict';

import { messageLinksIn } from '../../../../static/js/queries/lesson/link_target.js';
import { CORE_LESSONS, LESSONS } from '../../lessons.js';
import { sampleOf, test } from '../../suite.js';
import { modelsOf } from '../card/lesson_cards.js';
import { STAGES, faultsOf, inRows, lanesOf, undrawnLinks } from './rules.js';

/** Yields a step's model, and if it asks a question, also the model after the answer. */
function* restingModels(model) {
  yield inRows(model);
  if (model.isQuestionOpen) yield inRows({ ...model, isQuestionOpen: false });
}

/** Narrower lanes may hold only one column, px before scaling. */
const TWO_COLUMNS = 140;

function* linkFaults(lanes, model) {
  const missing = undrawnLinks(lanes, model);
  const links = messageLinksIn(model.lesson.steps[model.step].html);
  // The cards come first. If they leave room for only one exchange, it must be one that the text links to.
  const mayChoose = lanes.layout.lanes.width / lanes.scale < TWO_COLUMNS && missing.length < links.length;
  if (!mayChoose) for (const link of missing) yield `the link to ${Object.values(link)} has no arrow`;
}

async function lessonFaults(lesson) {
  const faults = [];
  for await (const step of modelsOf(lesson)) {
    for (const model of restingModels(step)) {
      for (const [stage, size] of Object.entries(STAGES)) {
        const lanes = lanesOf(model, size);
        const found = lanes ? [...faultsOf(lanes, model), ...linkFaults(lanes, model)] : [];
        if (model.isQuestionOpen && lanes?.arrows.some(({ leg }) => !leg.isFlying && !leg.loss))
          found.push('a question shows the past');
        faults.push(...found.map((fault) => `${lesson}, step ${model.step + 1}, ${stage}: ${fault}`));
      }
    }
  }
  return faults;
}

test.slow('in every lesson, each label and arrow is in its place, and each linked message is drawn', async () => {
  const faults = [];
  for (const lesson of sampleOf(LESSONS, CORE_LESSONS)) faults.push(...(await lessonFaults(lesson)));
  assert.deepEqual([...new Set(faults)], []);
});
