/** Seeded runs of two editor tabs that share the browser's storage. */

import assert from 'node:assert/strict';
import { EditorView } from '@codemirror/view';
import { createCodeEditor } from '../../../../static/js/features/editor/code_editor.js';
import { deleteLesson, readMyLessons } from '../../../../static/js/saved/draft.js';
import { createOpenLesson } from '../../../../static/js/saved/open_lesson.js';
import { useHappyDom } from '../../happy_dom.js';
import { sampleOf, test } from '../../suite.js';

/** Every lesson has the same id and title, so that only its history tells it from another. */
const STARTER = 'id: my-lesson\ntitle: My lesson\n';
const ACTIONS_PER_RUN = 80;

/** Opens a tab, whose editor saves its text as the page's does. */
function openTab() {
  const host = document.createElement('div');
  const lesson = createOpenLesson();
  const code = createCodeEditor(host, {
    schema: () => null,
    moved() {},
    changed(text, cause) {
      if (cause === 'edit') lesson.edit(text, { undone: code.undoneCount() });
      if (cause !== 'replacement') return;
      code.clearHistory();
      lesson.open(text, 'import');
    },
  });
  code.set(lesson.text());
  const view = EditorView.findFromDOM(host.shadowRoot.querySelector('.cm-editor'));
  return {
    code,
    close: () => view.destroy(),
    open(text, origin) {
      code.set(text);
      lesson.open(text, origin);
    },
    /** Selects the text from a position to the end, and replaces it. */
    input(from, text, userEvent) {
      view.dispatch({ selection: { anchor: from, head: view.state.doc.length } });
      view.dispatch(view.state.replaceSelection(text), { userEvent });
    },
  };
}

/** Returns a function that picks an item of a list. */
function createPicker(seed) {
  let state = seed;
  return (items) => {
    state = (state * 48271) % 2147483647;
    return items[state % items.length];
  };
}

function run(seed) {
  const pick = createPicker(seed);
  /** The latest text of each lesson that was not deleted, and each text from before an Undo that still stands. */
  const latest = [];
  const tabs = [openTab(), openTab()];
  tabs.forEach((tab) => tab.open(STARTER, 'builtin'));

  function forget(text) {
    if (latest.includes(text)) latest.splice(latest.indexOf(text), 1);
  }

  /** Makes a change that must stay within the tab's lesson, whose texts all start with its first one. */
  function edit(tab, change) {
    const before = tab.code.text();
    change();
    const after = tab.code.text();
    if (after === before) return;
    assert.ok(after.startsWith(tab.first), `seed ${seed}: the history left the lesson`);
    const undone = tab.code.undoneCount();
    if (undone > 0 && !tab.backup) tab.backup = before;
    else if (!tab.isCopy) forget(before);
    if (undone === 0) {
      if (tab.undone <= 2) forget(tab.backup);
      tab.backup = null;
    }
    tab.undone = undone;
    latest.push(after);
    tab.isCopy = false;
  }

  const began = (tab, isCopy) => Object.assign(tab, { first: tab.code.text(), isCopy, backup: null, undone: 0 });
  tabs.forEach((tab) => began(tab, true));
  let lastSaver = tabs[1];

  const actions = {
    editInForm: (tab, line) => edit(tab, () => tab.code.change(tab.code.text() + line)),
    type: (tab, line) => edit(tab, () => tab.input(tab.code.text().length, line, 'input.type')),
    undo: (tab) => edit(tab, tab.code.undo),
    undoTwice: (tab) => [1, 2].forEach(() => edit(tab, tab.code.undo)),
    redo: (tab) => edit(tab, tab.code.redo),
    openNew(tab) {
      tab.open(STARTER, 'builtin');
      lastSaver = began(tab, true);
    },
    openListed(tab) {
      if (latest.length === 0) return;
      tab.open(pick(latest), 'list');
      lastSaver = began(tab, false);
    },
    replaceAll(tab, line) {
      const text = pick([STARTER + line, pick(latest) ?? line]);
      tab.input(0, text, pick(['input.paste', 'input.type']));
      lastSaver = began(tab, latest.includes(text));
      if (!tab.isCopy) latest.push(text);
    },
    reload(tab) {
      tab.close();
      began(Object.assign(tab, openTab()), lastSaver.isCopy);
    },
    delete() {
      const text = pick(latest.filter((each) => each !== lastSaver.code.text()));
      if (text === undefined) return;
      deleteLesson(text);
      forget(text);
    },
  };

  for (let count = 0; count < ACTIONS_PER_RUN; count += 1) {
    const [tab, name] = [pick(tabs), pick(Object.keys(actions))];
    const before = tab.code.text();
    actions[name](tab, `# ${count}\n`);
    if (tab.code.text() !== before) lastSaver = tab;
    assert.deepEqual(readMyLessons().sort(), [...latest].sort(), `seed ${seed}, action ${count}: ${name}`);
  }
  tabs.forEach((tab) => tab.close());
}

test('two tabs list the latest text of every lesson that was not deleted', () => {
  useHappyDom();
  Object.assign(globalThis, { localStorage: window.localStorage });
  const seeds = Array.from({ length: 100 }, (_, index) => index + 1);
  for (const seed of sampleOf(seeds, [1])) {
    localStorage.clear();
    run(seed);
  }
});

/** Changes a range of a text with a selection, and returns the cause that the editor reports. */
function causeOf(text, selection, changes, userEvent) {
  const host = document.createElement('div');
  const causes = [];
  createCodeEditor(host, { schema: () => null, moved() {}, changed: (_, cause) => causes.push(cause) }).set(text);
  const view = EditorView.findFromDOM(host.shadowRoot.querySelector('.cm-editor'));
  view.dispatch({ selection });
  view.dispatch({ changes, userEvent });
  view.destroy();
  return causes.at(-1);
}

test('only input over a selection of all lines with text replaces the lesson', () => {
  useHappyDom();
  const [selected, cursor] = [{ anchor: 1, head: 5 }, { anchor: 5 }];
  const causeWith = (selection, userEvent) =>
    causeOf('\nling\n', selection, { from: 1, to: 5, insert: '领' }, userEvent);
  assert.equal(causeWith(selected, 'input.paste'), 'replacement');
  assert.equal(causeWith(selected, 'input.drop'), 'replacement');
  assert.equal(causeWith(selected, 'undo'), 'edit');
  assert.equal(causeWith(selected, undefined), 'edit', 'the form never replaces the lesson');
  assert.equal(causeWith(cursor, 'input.type.compose'), 'edit');
});
