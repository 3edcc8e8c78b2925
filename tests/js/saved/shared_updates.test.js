import assert from 'node:assert/strict';
import { testWith } from '../suite.js';

const KEY = 'raftviz:test';
const MODULE = '../../../static/js/saved/shared_updates.js';

/** The writes that the browser has received, in order. */
let log;
let tabCount = 0;

const test = testWith(() => void (log = []));

/** Restores the globals that a tab replaces, after the test. */
function keepGlobals(context) {
  for (const name of ['localStorage', 'addEventListener']) {
    const original = Object.getOwnPropertyDescriptor(globalThis, name);
    context.after(() => (original ? Object.defineProperty(globalThis, name, original) : delete globalThis[name]));
  }
}

/** Opens a tab with its own copy of the module, and a cache of the storage that lags until `catchUp`. */
async function openTab() {
  const { updateStoredValue } = await import(`${MODULE}?tab=${(tabCount += 1)}`);
  const cache = new Map();
  const listeners = new Set();
  let received = 0;
  const storage = {
    getItem: (key) => cache.get(key) ?? null,
    setItem(key, newValue) {
      cache.set(key, newValue);
      log.push({ key, newValue, storage });
    },
  };

  function focus() {
    Object.defineProperty(globalThis, 'localStorage', { value: storage, configurable: true });
    globalThis.addEventListener = (_, listener) => listeners.add(listener);
  }

  return {
    read: () => JSON.parse(storage.getItem(KEY)),
    update(change) {
      focus();
      updateStoredValue(KEY, change);
    },
    catchUp() {
      focus();
      while (received < log.length) {
        const write = log[received++];
        if (write.storage === storage) continue;
        const isOverwritten = log.slice(received).some((each) => each.storage === storage && each.key === write.key);
        if (!isOverwritten) cache.set(write.key, write.newValue);
        for (const listener of listeners) listener(write);
      }
    },
  };
}

const mark = (name) => (stored) => ({ ...stored, [name]: true });

/** Lets the tabs catch up until none has more to write. */
function settle(tabs) {
  for (let count = -1; count < log.length;) {
    count = log.length;
    assert.ok(count < 100, 'the tabs keep overwriting each other');
    for (const tab of tabs) tab.catchUp();
  }
}

test('tabs that write at the same time lose no change', async (context) => {
  keepGlobals(context);
  const tabs = [await openTab(), await openTab(), await openTab()];
  for (const name of ['first', 'second']) tabs.forEach((tab, index) => tab.update(mark(`${name} of ${index}`)));
  settle(tabs);
  for (const tab of tabs) assert.equal(Object.keys(tab.read()).length, 6);
});

test('a tab that has seen a change can undo it', async (context) => {
  keepGlobals(context);
  const [first, second] = [await openTab(), await openTab()];
  first.update(mark('done'));
  second.catchUp();
  second.update(() => ({}));
  second.update(mark('other'));
  settle([first, second]);
  assert.deepEqual(first.read(), { other: true });
});
