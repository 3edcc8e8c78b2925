/** Checks the layout of the lanes at every resting step of the lessons. */

import assert from 'node:assert/strict';

import { messageLinksIn } from '../../../../static/js/queries/lesson/link_target.js';
import { createLayoutCache } from '../../../../static/js/stage/layout.js';
import { CORE_LESSONS, LESSONS, SHORTHANDS } from '../../lessons.js';
import { sampleOf, test } from '../../suite.js';
import { openBareRoom } from '../../room_page.js';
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
  const notes = lanes.notes.filter(({ legs }) => legs.length > 0);
  if (missing.length > 0 && notes.length === 0) yield 'no note mentions the linked message that has no arrow';
  if (!mayChoose) for (const link of missing) yield `the link to ${Object.values(link)} has no arrow`;
}

async function lessonFaults(lesson, models = modelsOf(lesson)) {
  const faults = [];
  const stages = Object.entries(STAGES).map(([stage, size]) => [stage, size, createLayoutCache()]);
  for await (const step of models) {
    for (const model of restingModels(step)) {
      for (const [stage, size, layoutOf] of stages) {
        const lanes = lanesOf(model, size, layoutOf);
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

async function* modelsOfShorthand(shorthand) {
  const room = await openBareRoom({ shorthand });
  for (const { index } of room.model().lesson.steps) {
    room.showStep(index);
    yield room.model();
  }
}

test.slow('the lanes keep their rules in the examples with shorthand steps', async () => {
  const faults = [];
  for (const name of sampleOf(SHORTHANDS, ['fast-back-up', 'late-accept', 'zab-failover'])) {
    faults.push(...(await lessonFaults(name, modelsOfShorthand(name))));
  }
  assert.ok(SHORTHANDS.length > 0);
  assert.deepEqual([...new Set(faults)], []);
});
