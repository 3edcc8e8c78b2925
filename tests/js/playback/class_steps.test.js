import assert from 'node:assert/strict';

import { useHappyDom } from '../happy_dom.js';
import { test } from '../suite.js';
import { FRAME, createNetwork } from './network.js';
import { openPage } from './page.js';

const STEPS = 8;

test.slow("each of the teacher's steps reaches a student with its words", async (context) => {
  useHappyDom();
  const network = await createNetwork();
  context.after(network.close);
  const teacher = openPage(network, 'teacher', { sandbox: { nodes: 3, seed: 1 } });
  const pages = [teacher];
  const lastOn = ({ root }) => root.querySelector('.caption-last').textContent;

  async function wait(duration) {
    for (let left = duration; left > 0; left -= FRAME) {
      await network.advance();
      for (const page of pages) page.draw();
    }
  }

  await wait(400);
  teacher.dispatch({ type: 'teach', on: true });
  await wait(400);
  const student = openPage(network, 'student', { room: teacher.model().room });
  pages.push(student);
  await wait(400);
  teacher.root.querySelector('.transport-buttons button:first-child').click();
  await wait(1000);
  for (let count = 0; count < STEPS; count += 1) {
    const before = lastOn(teacher);
    teacher.root.querySelector('.transport-buttons button:last-child').click();
    await wait(2000);
    assert.notEqual(lastOn(teacher), before);
    assert.equal(student.model().seq, teacher.model().seq);
    assert.equal(lastOn(student), lastOn(teacher));
  }
});
