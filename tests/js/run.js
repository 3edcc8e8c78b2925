/**
 * Runs every *.test.js file in one process, because starting Node costs more than most of the files do. The global
 * object and the language are reset between files.
 */

import { readdirSync } from 'node:fs';
import test from 'node:test';

import { useEnglish } from './english.js';

const files = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.test.js'))
  .sort();
if (files.length === 0) throw new Error('tests/js has no *.test.js files');

const globals = new Set(Object.keys(globalThis));

function reset() {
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
