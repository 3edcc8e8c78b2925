/**
 * Runs the server, and rebuilds the browser code whenever a source changes (`make watch`).
 *
 *   node scripts/watch.mjs PYTHON app.py
 *
 * The server gets a temporary copy of static/, so the committed build is never touched. Prerendering is left out,
 * because it takes many times as long as bundling.
 */

import { spawn } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

import { update } from './build.mjs';

const STATIC = fileURLToPath(new URL('../static', import.meta.url));
const SOURCES = ['js', 'css', 'cursors', 'vendor'].map((name) => join(STATIC, name));

/** Polling behaves the same on every system, however an editor replaces a file. */
const POLL_MS = 300;

/** Returns a text that changes whenever a source is added, edited or removed. */
const fingerprint = () =>
  SOURCES.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.(js|css|svg|woff2)$/.test(name))
      .map((name) => `${name} ${statSync(join(folder, name), { throwIfNoEntry: false })?.ctimeMs}`),
  ).join('\n');

const copy = mkdtempSync(join(tmpdir(), 'raftviz-watch-'));
let built = '';

/** Rebuilds the copy if a source has changed, and reports the result. */
async function rebuild() {
  try {
    const sources = fingerprint();
    if (sources === built) return;
    built = sources;
    await update(join(copy, 'dist'));
    console.log('Built the browser code. Reload the page to see it.');
  } catch (error) {
    // esbuild prints its own errors.
    if (!(error instanceof Error && 'errors' in error)) console.error(String(error));
    console.error('The build failed, so the server keeps the previous one.');
  }
}

/** @type {import('node:child_process').ChildProcess | undefined} */
let server;
process.on('exit', () => {
  server?.kill();
  rmSync(copy, { recursive: true, force: true });
});

/** Asks the server to save its rooms and exit, which also ends this process. */
function stop() {
  if (!server) process.exit();
  // Ctrl-C reaches the server too. A second SIGINT or SIGTERM would cut its shutdown short, but SIGHUP does not.
  if (process.platform !== 'win32') server.kill('SIGHUP');
}
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, stop);

cpSync(STATIC, copy, { recursive: true });
await rebuild();

const [program, ...args] = process.argv.slice(2);
server = spawn(program, args, { stdio: 'inherit', env: { ...process.env, RAFTVIZ_WATCHED_STATIC: copy } });
server.on('exit', (code) => process.exit(code ?? 1));

for (;;) {
  await sleep(POLL_MS);
  await rebuild();
}
