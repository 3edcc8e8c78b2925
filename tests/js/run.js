/**
 * Runs every *.test.js file in one process, because starting Node costs more than most of the files do. The global
 * object and the language are reset between files. Arguments select files and folders, such as tests/js/store.
 */

import { readdirSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import test from 'node:test';
import { fileURLToPath } from 'node:url';

import { useEnglish } from './english.js';
import { closeWindows } from './happy_dom.js';

const FOLDER = fileURLToPath(new URL('.', import.meta.url));

/** Returns the test files at or below a path, relative to this folder. Exits if there are none. */
function findTests(path) {
  // The separators keep tests/js/store from matching tests/js/store_x.
  const prefix = join(resolve(path), sep);
  const found = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.test.js') && join(FOLDER, name, sep).startsWith(prefix),
  );
  if (found.length === 0) {
    console.error(`No *.test.js file matches ${path}. Name a file or folder in ${relative('.', FOLDER) || '.'}.`);
    process.exit(2);
  }
  return found;
}

const paths = process.argv.slice(2);
const files = [...new Set((paths.length > 0 ? paths : [FOLDER]).flatMap(findTests))].sort();

// Node's own storage would survive `reset`, and carry one file's data or mock into the next.
for (const name of ['localStorage', 'sessionStorage']) Reflect.deleteProperty(globalThis, name);
const globals = new Set(Object.keys(globalThis));

async function reset() {
  await closeWindows();
  for (const name of Object.keys(globalThis)) {
    if (!globals.has(name)) Reflect.deleteProperty(globalThis, name);
  }
  useEnglish();
}

for (const file of files) {
  // The reporters show only the errors of tests, so a file that does not load becomes a failing test.
  await import(`./${file}`).catch((error) => test(`load ${file}`, () => Promise.reject(error)));
  // Top-level tests run in order, so this one starts after the file's last test has finished.
  await test(`reset after ${file}`, reset);
}
