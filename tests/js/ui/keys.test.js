import assert from 'node:assert/strict';
import { presentsOnF5 } from '../../../static/js/queries/screen/presenting.js';
import { writeStoredValue } from '../../../static/js/lib/storage.js';
import { rememberPresented, rememberTaught } from '../../../static/js/saved/taught_rooms.js';
import { emptyClassroom } from '../../../static/js/store/classroom.js';
import { BINDINGS, actionFor, listenToKeys } from '../../../static/js/ui/keys.js';
import { test } from '../suite.js';

/**
 * @param {import('../../../static/js/ui/keys.js').Binding} binding
 * @returns {any} The keyboard event for the binding.
 */
const press = ({ key, shift, ctrl = false }) => ({
  key: shift && key.length === 1 ? key.toUpperCase() : key,
  shiftKey: shift ?? false,
  ctrlKey: ctrl,
  metaKey: false,
  altKey: false,
});

test('each key binding triggers its action without conflicts', () => {
  for (const binding of BINDINGS) assert.deepEqual(actionFor(press(binding)), binding.action, binding.shown);
  assert.equal(new Set(BINDINGS.map(({ shown }) => shown)).size, BINDINGS.length);
  assert.equal(actionFor({ ...press(BINDINGS[0]), altKey: true }), null);
  assert.equal(actionFor({ key: 's', shiftKey: false, ctrlKey: true, metaKey: false, altKey: false }), null);
});

test('ignores keys while a dialog is open or during IME composition', () => {
  /** @type {(event: any) => void} */
  let down = () => {};
  let open = false;
  /** @type {string[]} */
  const seen = [];
  listenToKeys(
    /** @type {any} */ ((/** @type {any} */ { type }) => seen.push(type)),
    /** @type {any} */ ({
      addEventListener: (/** @type {string} */ _, /** @type {any} */ listener) => (down = listener),
      querySelector: () => (open ? {} : null),
    }),
  );
  globalThis.Element ??= /** @type {any} */ (class {});
  const event = { ...press(BINDINGS[1]), target: null, preventDefault() {} };
  down(event);
  down({ ...event, isComposing: true });
  open = true;
  down(event);
  assert.deepEqual(seen, ['forward']);
});

for (const [name, presents, { keys, classroom, history = rememberPresented, ...fields }] of [
  ["F5 on a teacher's page", true, {}],
  ['Shift+F5', true, { keys: { shiftKey: true } }],
  ['F5 while presenting', true, { classroom: { projecting: true }, history() {} }],
  ['F5 in a class', true, { classroom: { taught: true }, history() {} }],
  ['F5 after a class whose room is gone', true, { history: () => (rememberTaught('a', 'A'), rememberTaught('a')) }],
  ['F5 after a class in 0.7.0', true, { history: () => writeStoredValue('raftviz:classes', [{ room: 'a' }]) }],
  ['F5 for someone who studies alone', false, { history() {} }],
  ['Ctrl+F5', false, { keys: { ctrlKey: true } }],
  ['Ctrl+R', false, { keys: { key: 'r', ctrlKey: true } }],
  ["a student's F5", false, { role: 'viewer' }],
  ["F5 in a student's copy", false, { classroom: { from: 'class' } }],
  ['F5 on a remote', false, { classroom: { remote: true } }],
  ['F5 in a challenge', false, { session: { nodes: ['node1'], challenge: {} } }],
  ['F5 before the room opens', false, { session: { nodes: [] } }],
  ['F5 in a room that is gone', false, { connection: 'gone' }],
]) {
  test(`${name} ${presents ? 'presents, even under a dialog' : 'is left to the browser'}`, () => {
    const stored = new Map();
    globalThis.localStorage = { getItem: (key) => stored.get(key) ?? null, setItem: stored.set.bind(stored) };
    history();
    const model = { role: 'presenter', connection: 'open', session: { nodes: ['node1'] }, ...fields };
    model.classroom = { ...emptyClassroom(), ...classroom };
    const [listeners, seen] = [{}, []];
    const page = { addEventListener: (type, listener) => (listeners[type] = listener), querySelector: () => ({}) };
    listenToKeys(
      (action) => seen.push(action),
      page,
      () => presentsOnF5(model),
    );
    listeners.keydown({ ...press({ key: 'F5' }), ...keys, preventDefault: () => seen.push('prevented') });
    assert.deepEqual(seen, presents ? ['prevented', { type: 'slides', start: true }] : []);
  });
}
