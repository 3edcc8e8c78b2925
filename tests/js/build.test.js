/** Tests scripts/build.mjs on copies of the sources, so that the checkout is never modified. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { fileURLToPath } from 'node:url';

import { test } from './suite.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const SOURCES = ['package.json', 'scripts/build.mjs', 'static/js', 'static/css', 'static/cursors', 'static/vendor'];
const temporary = fs.mkdtempSync(join(tmpdir(), 'raftviz-build-'));

/** @param {string} checkout @param {string[]} args */
const build = (checkout, ...args) =>
  spawnSync(process.execPath, [join(checkout, 'scripts/build.mjs'), ...args], { encoding: 'utf8' });

/** @param {string} checkout @param {string} from @param {string[]} paths @returns {string} `checkout`. */
function copyCheckout(checkout, from, paths) {
  for (const path of paths) fs.cpSync(join(from, path), join(checkout, path), { recursive: true });
  fs.symlinkSync(fs.realpathSync(join(ROOT, 'node_modules')), join(checkout, 'node_modules'), 'junction');
  return checkout;
}

/** @param {string} name @returns {string} A new checkout whose scripts are empty, so that it builds quickly. */
function smallCheckout(name) {
  const checkout = copyCheckout(join(temporary, name), ROOT, SOURCES);
  for (const file of fs.globSync('static/js/**/*.js', { cwd: checkout })) fs.truncateSync(join(checkout, file));
  return checkout;
}

/** @param {string} checkout @returns {Record<string, number>} The modification time of each built file. */
function builtFiles(checkout) {
  const dist = join(checkout, 'static/dist');
  return Object.fromEntries(fs.readdirSync(dist).map((name) => [name, fs.statSync(join(dist, name)).mtimeMs]));
}

after(() => fs.rmSync(temporary, { recursive: true }));

test.slow('the build is the same at another path', () => {
  const checkCopy = (/** @type {string} */ name, /** @type {string} */ from) =>
    build(copyCheckout(join(temporary, name, 'another path'), from, [...SOURCES, 'static/dist']), '--check');
  // The committed build serves as the reference, unless it is stale.
  if (checkCopy('committed', ROOT).status === 0) return;
  const reference = copyCheckout(join(temporary, 'reference'), ROOT, SOURCES);
  const built = build(reference);
  assert.equal(built.status, 0, built.stderr);
  const { status, stderr } = checkCopy('rebuilt', reference);
  assert.equal(status, 0, stderr);
});

test.slow("only a room page's first scripts have the compile hint, and no code precedes it", () => {
  const dist = join(ROOT, 'static/dist');
  const { file, imports } = JSON.parse(fs.readFileSync(join(dist, 'manifest.json'), 'utf8')).assets['js/pages/main.js'];
  const hasHint = (/** @type {string} */ name) =>
    /^\/\*.*\*\/\n\/\/# allFunctionsCalledOnLoad\n/.test(fs.readFileSync(join(dist, name), 'utf8'));
  const scripts = fs.readdirSync(dist).filter((name) => name.includes('-main'));
  assert.deepEqual(scripts.filter(hasHint).sort(), [file, ...imports].sort());
});

test.slow('the check reports stale files, and the build replaces only those', () => {
  const checkout = smallCheckout('stale');
  assert.equal(build(checkout).status, 0);
  const original = builtFiles(checkout);
  fs.appendFileSync(join(checkout, 'static/css/pages/error.css'), 'p { color: red; }\n');

  const { status, stderr } = build(checkout, '--check');
  assert.equal(status, 1);
  assert.match(stderr, /static\/dist is stale\. Run `make build`.*\n {2}\w{8}-raftviz-error\.css/);
  assert.deepEqual(builtFiles(checkout), original);

  assert.equal(build(checkout).status, 0);
  const rebuilt = builtFiles(checkout);
  const written = Object.keys(rebuilt).filter((name) => rebuilt[name] !== original[name]);
  assert.match(written.sort().join(' '), /^\w{8}-raftviz-error\.css manifest\.json$/);
  assert.equal(Object.keys(rebuilt).length, Object.keys(original).length, 'the old sheet is removed');
});

test.slow('a file that changes after bundling gets a new name, by which the other files find it', () => {
  const checkout = smallCheckout('renamed');
  const pages = join(checkout, 'static/js/pages');
  fs.writeFileSync(join(pages, 'a.js'), 'export const a = 1;\n');
  fs.writeFileSync(join(pages, 'embed.js'), "import('./a.js');\n");
  const dist = join(checkout, 'static/dist');
  const buildAndRead = () => {
    assert.equal(build(checkout).status, 0);
    return new Map(fs.readdirSync(dist).map((name) => [name, fs.readFileSync(join(dist, name), 'latin1')]));
  };
  const before = buildAndRead();
  const script = join(checkout, 'scripts/build.mjs');
  const changed = fs.readFileSync(script, 'utf8').replace('tries:0', 'tries:1');
  fs.writeFileSync(script, changed.replace('Buffer.from(code);', 'Buffer.from(`${code};`);'));

  const rebuilt = buildAndRead();
  const differing = [...rebuilt].filter(([name, text]) => before.get(name) !== text).map(([name]) => name);
  assert.match(differing.join(' '), /-embed\.js/);
  assert.match(differing.join(' '), /-opening\.js/);
  assert.deepEqual(
    differing.filter((name) => before.has(name)),
    ['manifest.json'],
  );
  const mentioned = [...rebuilt.values()].flatMap((text) => text.match(/\w{8}-raftviz-[\w-]+\.\w+/g) ?? []);
  assert.deepEqual(
    mentioned.filter((name) => !rebuilt.has(name)),
    [],
  );
});

test.slow('the build rejects lazy modules that export the same name', () => {
  const checkout = smallCheckout('clash');
  const pages = join(checkout, 'static/js/pages');
  for (const name of ['a', 'b']) fs.writeFileSync(join(pages, `${name}.js`), 'export const same = 1;\n');
  fs.writeFileSync(join(pages, 'embed.js'), "import('./a.js');\nimport('./b.js');\n");
  const { status, stderr } = build(checkout);
  assert.equal(status, 1);
  assert.match(stderr, /shares a lazy chunk with .*: rename its export "same"/);
});

test.slow('the build rejects a style sheet with a stray brace', () => {
  const checkout = smallCheckout('brace');
  fs.appendFileSync(join(checkout, 'static/css/pages/error.css'), '}\np { color: red; }\n');
  const { status, stderr } = build(checkout);
  assert.equal(status, 1);
  assert.match(stderr, /error\.css/);
});
