import assert from 'node:assert/strict';

import { withBoldNames } from '../../../static/js/ui/bold_names.js';
import { openBareRoom, texts } from '../room_page.js';
import { test } from '../suite.js';

function boldWords(sentence, nodes) {
  const line = document.createElement('p');
  line.append(...withBoldNames(sentence, nodes));
  assert.equal(line.textContent, sentence);
  return texts('b', line);
}

test('node names are bold, unless one of them is also an article', async () => {
  await openBareRoom({ sandbox: { nodes: 3, seed: 1 } }); // This provides the document.
  assert.deepEqual(boldWords('f sends a write to L.', ['L', 'f']), ['f', 'L']);
  assert.deepEqual(boldWords('f is in a later term.', ['a', 'f']), []);
  assert.deepEqual(boldWords('A majority includes B.', ['A', 'B']), []);
});
