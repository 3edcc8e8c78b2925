/** Asks the lesson loader how it reads the texts that the form writes. */

import { execFileSync } from 'node:child_process';

const PRELUDE = `import gc, json, sys
from raftviz.course import lessons
from raftviz.course.lessons.diagnostics.normalized_text import normalize_text
from raftviz.errors import LessonError

gc.set_threshold(500_000)  # Lessons allocate many objects but few cycles.

def attempt(function, text):
    try:
        return function(text)
    except LessonError as error:
        return {"error": str(error)}
`;

/**
 * Evaluates a Python expression of `text` for each text. A LessonError gives `{error}`.
 * @param {string} expression
 * @param {string[]} texts
 */
export function evaluate(expression, texts) {
  const results = `[attempt(lambda text: ${expression}, each) for each in json.load(sys.stdin.buffer)]`;
  const cwd = new URL('../../../../../', import.meta.url);
  const options = { cwd, input: JSON.stringify(texts), maxBuffer: Infinity };
  return JSON.parse(execFileSync('python', ['-c', `${PRELUDE}\nprint(json.dumps(${results}))`], options));
}
