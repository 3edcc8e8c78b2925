/**
 * Checks the sources against MDN's compatibility data for the oldest supported browsers (`browserslist` in
 * package.json). esbuild lowers syntax, but it does not polyfill CSS features or web APIs. tsc checks JavaScript's own
 * methods.
 */

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';

import { test } from './suite.js';

const load = createRequire(import.meta.url);
const compat = load('@mdn/browser-compat-data');
const STATIC = new URL('../../static/', import.meta.url);

/** The oldest version of each browser. @type {[string, number][]} */
const OLDEST = load('../../package.json')
  .browserslist.map((/** @type {string} */ each) => each.split(' '))
  .map((/** @type {string[]} */ [name, version]) => [name, Number(version)]);

/** Features that may be missing, and what the page does without them. */
const OPTIONAL = Object.freeze({
  'color-mix()': 'tokens.css has fallback colors',
  'text-wrap': 'lines break elsewhere',
  'content-visibility': 'lists are drawn whole',
  'contain-intrinsic-size': 'as above',
  'contain-intrinsic-block-size': 'as above',
  'scrollbar-width': 'scroll bars are as wide as usual',
  'scrollbar-color': 'scroll bars keep their default color',
  'mask-image': 'prefixed in those browsers',
  'forced-color-adjust': 'the system has no forced colors',
  'text-size-adjust': 'prefixed in those browsers',
  'user-select': 'prefixed in those browsers',
  'print-color-adjust': 'prefixed in those browsers',
  '-webkit-tap-highlight-color': 'affects only touch screens',
  'break-after: avoid': 'affects only printing',
  'break-before: avoid': 'affects only printing',
  '@page': 'affects only printing',
  size: 'a descriptor of @page',
  'scrollbar-gutter': 'a preview narrows when its scroll bar appears',
  'box-decoration-break': 'prefixed in those browsers',
  'line-clamp': 'prefixed in those browsers',
  VideoEncoder: 'videos are recorded while they play',
  VideoFrame: 'as above',
});

/** @param {any} support @returns {number} The version since which a browser supports it, completely or partly. */
function supportedSince(support) {
  const versions = [support]
    .flat()
    .filter((each) => each?.version_added && !each.flags && !each.prefix && !each.alternative_name)
    .map((each) => Number(String(each.version_added).replace(/[^\d.]/g, '')));
  return Math.min(Infinity, ...versions);
}

/** @param {any} entry @returns {string[]} The browsers whose oldest version does not support it. */
function unsupportedIn(entry) {
  const support = entry?.__compat?.support;
  return support
    ? OLDEST.filter(([name, version]) => supportedSince(support[name]) > version).map(
        ([name, version]) => `${name} ${version}`,
      )
    : [];
}

/** CSS functions by name, for all properties. @type {Record<string, any>} */
const functions = {};
(function collect(/** @type {Record<string, any>} */ types) {
  for (const [name, entry] of Object.entries(types)) {
    if (name === '__compat') continue;
    functions[name] ??= entry;
    collect(entry);
  }
})(compat.css.types);

/**
 * @param {string} line A line of a style sheet: a declaration, or a part of a selector.
 * @param {string} [previous] The line before it, which may be its fallback.
 * @returns {[string, any][]} The features that it uses.
 */
function cssFeatures(line, previous = '') {
  const [, property, value = ''] = /^\s*([\w-]+):\s+([^{]*);$/.exec(line) ?? [];
  /** @type {[string, any][]} */
  const found = [...(property ? value : line).matchAll(/(?<![\w-])([a-z][a-z-]*)\(/g)].map(([, name]) => [
    `${name}()`,
    functions[name],
  ]);
  if (property) {
    const entry = compat.css.properties[property];
    found.push(
      [property, entry],
      ...[...value.matchAll(/[a-z][a-z-]+/g)].map(
        ([word]) => /** @type {[string, any]} */ ([`${property}: ${word}`, entry?.[word]]),
      ),
    );
    const hasAltText = property === 'content' && value.replace(/(['"]).*?\1|\(.*?\)/g, '').includes('/');
    const hasFallback = line.startsWith(previous.replace(/;$/, ' / ')) && previous.endsWith(';');
    if (hasAltText && !hasFallback) found.push(['content with alternative text', entry.alt_text]);
  } else {
    if (line.includes('&')) found.push(['nesting', compat.css.selectors.nesting]);
    for (const [, name] of line.matchAll(/:(nth-(?:last-)?child)\([^)]* of /g)) {
      found.push([`:${name}(… of …)`, compat.css.selectors[name].of_syntax]);
    }
    found.push(
      ...[...line.matchAll(/::?([a-z][a-z-]+)/g)].map(
        ([all, name]) => /** @type {[string, any]} */ ([all, compat.css.selectors[name]]),
      ),
    );
    found.push(
      ...[...line.matchAll(/@([a-z-]+)/g)].map(
        ([all, name]) => /** @type {[string, any]} */ ([all, compat.css['at-rules'][name]]),
      ),
    );
  }
  return found;
}

/**
 * @param {string} text
 * @returns {string} The text without comments and `@supports` blocks. Line numbers are preserved.
 */
const stripOptional = (text) =>
  text.replace(/\/\*[\s\S]*?\*\/|^@supports [^{]*\{[\s\S]*?^\}/gm, (part) => part.replace(/[^\n]/g, ' '));

/**
 * @param {string} folder
 * @param {string} extension
 * @param {(line: string, previous?: string) => [string, any][]} find
 * @returns {string[]} The locations that use something which a browser does not support.
 */
function findUnsupported(folder, extension, find) {
  const files = readdirSync(new URL(folder, STATIC), { recursive: true })
    .map(String)
    .filter((name) => name.endsWith(extension));
  assert.ok(files.length > 20);
  return files.flatMap((name) =>
    stripOptional(readFileSync(new URL(folder + name, STATIC), 'utf8'))
      .split('\n')
      .flatMap((line, i, lines) =>
        find(line, lines[i - 1])
          .filter(([what]) => !(what in OPTIONAL || what.split(':')[0] in OPTIONAL))
          .flatMap(([what, entry]) =>
            unsupportedIn(entry).map((browser) => `${folder}${name}:${i + 1}: ${browser} has no ${what}`),
          ),
      ),
  );
}

test.slow('the oldest browsers support the CSS features in use', () => {
  assert.deepEqual(unsupportedIn(functions['light-dark']), ['chrome 110', 'safari 16.4']);
  for (const selector of ['& > a {', 'a:nth-child(2 of b) {', 'a:nth-last-child(-n + 2 of b) {']) {
    assert.ok(
      cssFeatures(selector)
        .flatMap(([, entry]) => unsupportedIn(entry))
        .includes('chrome 110'),
      selector,
    );
  }
  assert.deepEqual(findUnsupported('css/', '.css', cssFeatures), []);
});

test.slow('the oldest browsers support the web APIs in use', () => {
  const apiFeatures = (/** @type {string} */ line) =>
    [...line.matchAll(/(?<![.\w'])[A-Z]\w+/g)].map(([name]) => /** @type {[string, any]} */ ([name, compat.api[name]]));
  assert.deepEqual(findUnsupported('js/', '.js', apiFeatures), []);
});

test('alternative text in `content` needs a plain `content` before it', () => {
  const failsInSafari = (/** @type {string} */ line, previous = 'a::before {') =>
    cssFeatures(line, previous).some(([, entry]) => unsupportedIn(entry).includes('safari 16.4'));
  assert.ok(failsInSafari("  content: '✓' / '';"));
  assert.ok(failsInSafari("  content: attr(data-mark) / 'done';", '  color: red;'));
  assert.ok(!failsInSafari("  content: '✓' / '';", "  content: '✓';"));
  assert.ok(!failsInSafari("  content: ' / ';"));
});

test('the browser check accepts exactly the supported versions', () => {
  const features = {
    DecompressionStream: compat.api.DecompressionStream,
    toSorted: compat.javascript.builtins.Array.toSorted,
    registerProperty: compat.api.CSS.registerProperty_static,
  };
  const check = readFileSync(new URL('js/pages/old_browser.js', STATIC), 'utf8');
  assert.deepEqual(check.match(/(?<=')\w+(?=' in )/g), Object.keys(features));
  for (const [name, version] of OLDEST) {
    const versions = Object.values(features).map((entry) => supportedSince(entry.__compat.support[name]));
    assert.equal(Math.max(...versions), version, name);
  }
});
