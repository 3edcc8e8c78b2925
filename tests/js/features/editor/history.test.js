/** Seeded runs of two editor tabs that share the browser's storage. */

import assert from 'node:assert/strict';
import { EditorView } from '@codemirror/view';
import { createCodeEditor } from '../../../../static/js/features/editor/code_editor.js';
import { deleteMyLesson } from '../../../../static/js/saved/deleted_lessons.js';
import { readMyLessons } from '../../../../static/js/saved/my_lessons.js';
import { useHappyDom } from '../../happy_dom.js';
import { createPicker, createStorage, openTab as openLessonTab, listedTexts } from '../../saved/own_lessons.js';
import { sampleOf, test } from '../../suite.js';

/** Every lesson starts with the same id and title, so that only its history tells it from another. */
const STARTER = 'id: my-lesson\ntitle: My lesson\n';
const ACTIONS_PER_RUN = 80;

const idLineOf = (text) => text.split('\n')[0];
const withoutId = (text) => text.slice(idLineOf(text).length);
const withoutIdAndTitle = (text) => text.split('\n').slice(2).join('\n');

/** Opens a tab, whose editor saves its text as the page's does. It reloads an earlier tab if `storage` is that tab's. */
function openTab(storage = createStorage()) {
  const lesson = openLessonTab(storage, () => code.amend(lesson.text()));
  let undoneAtLastEdit = 0;
  const host = document.createElement('div');
  const code = createCodeEditor(host, {
    schema: () => null,
    moved() {},
    changed(text, cause) {
      if (cause === 'edit') {
        undoneAtLastEdit = code.undoneCount();
        lesson.edit(text, { undone: undoneAtLastEdit });
      }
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
    storage,
    undoneAtLastEdit: () => undoneAtLastEdit,
    open(text, origin, id) {
      code.set(text);
      lesson.open(text, origin, id);
    },
    /** Selects the text from a position to the end, and replaces it. */
    input(from, text, userEvent) {
      view.dispatch({ selection: { anchor: from, head: view.state.doc.length } });
      view.dispatch(view.state.replaceSelection(text), { userEvent });
    },
  };
}

function run(seed) {
  const pick = createPicker(seed);
  /** Each lesson that was not deleted, and each copy from before an Undo that still stands, with its latest text. */
  const lessons = new Set();
  const tabs = [openTab(), openTab()];
  tabs.forEach((tab) => tab.open(STARTER, 'builtin'));

  function add(text) {
    const lesson = { text };
    lessons.add(lesson);
    return lesson;
  }

  /** Adds the copy that a long Undo has just listed after the lesson. Only its id and its title may be new. */
  function addBackup(undone) {
    const { text } = readMyLessons()[1];
    assert.equal(withoutIdAndTitle(text), withoutIdAndTitle(undone), `seed ${seed}: the copy lacks the undone text`);
    return { lesson: add(text), text };
  }

  /** Makes a change that must stay within the tab's lesson, whose texts all start with its first one. */
  function edit(tab, change) {
    const before = tab.code.text();
    change();
    const after = tab.code.text();
    if (after === before) return;
    assert.ok(withoutId(after).startsWith(withoutId(tab.first)), `seed ${seed}: the history left the lesson`);
    const undone = tab.undoneAtLastEdit();
    const isListed = lessons.has(tab.own);
    const isChangedElsewhere = isListed && tab.own.text !== before;
    const hasNewId = idLineOf(after) !== idLineOf(before);
    assert.equal(hasNewId, isChangedElsewhere, `seed ${seed}: only the copy from a conflict gets a new id`);
    if (tab.undone === 0) tab.beforeUndo = before;
    const needsBackup = undone > 2 && after !== tab.beforeUndo;
    // Redo takes the copy back, but after a new edit, it stays.
    const isDiscarded = !needsBackup && undone > 0;
    if (isDiscarded && tab.backup && tab.backup.lesson.text === tab.backup.text) lessons.delete(tab.backup.lesson);
    tab.backup = needsBackup ? (tab.backup ?? addBackup(tab.beforeUndo)) : null;
    tab.undone = undone;
    if (!tab.own || isChangedElsewhere) tab.own = {};
    lessons.add(Object.assign(tab.own, { text: after }));
  }

  const began = (tab, own) => Object.assign(tab, { first: tab.code.text(), own, backup: null, undone: 0 });
  tabs.forEach((tab) => began(tab, null));

  /** Picks a lesson whose text no other has, so that the test can tell which record is its own. */
  function pickListed() {
    const isUnique = ({ text }) => listedTexts().filter((each) => each === text).length === 1;
    const lesson = pick([...lessons].filter(isUnique));
    return lesson && { lesson, id: readMyLessons().find(({ text }) => text === lesson.text).id };
  }

  const actions = {
    editInForm: (tab, line) => edit(tab, () => tab.code.change(tab.code.text() + line)),
    type: (tab, line) => edit(tab, () => tab.input(tab.code.text().length, line, 'input.type')),
    undo: (tab) => edit(tab, tab.code.undo),
    undoTwice: (tab) => [1, 2].forEach(() => edit(tab, tab.code.undo)),
    undoThrice: (tab) => [1, 2, 3].forEach(() => edit(tab, tab.code.undo)),
    redo: (tab) => edit(tab, tab.code.redo),
    openNew(tab) {
      tab.open(STARTER, 'builtin');
      began(tab, null);
    },
    openListed(tab) {
      const { lesson, id } = pickListed() ?? {};
      if (!lesson) return;
      tab.open(lesson.text, 'list', id);
      began(tab, lesson);
    },
    replaceAll(tab, line) {
      const text = pick([STARTER + line, pick([...lessons])?.text ?? STARTER]);
      const isListed = listedTexts().includes(text);
      tab.input(0, text, pick(['input.paste', 'input.type']));
      began(tab, isListed ? null : add(text));
    },
    strayLetterAndReload(tab) {
      if (!lessons.has(tab.own)) return;
      tab.input(0, 'x', 'input.type');
      actions.reload(tab);
    },
    reload(tab) {
      const expected = lessons.has(tab.own) ? tab.own.text : tab.code.text();
      tab.close();
      began(Object.assign(tab, openTab(tab.storage)), tab.own);
      assert.equal(tab.code.text(), expected, `seed ${seed}: the reload changed the lesson`);
    },
    delete() {
      const { lesson, id } = pickListed() ?? {};
      if (!lesson) return;
      deleteMyLesson(id);
      lessons.delete(lesson);
    },
  };

  for (let count = 0; count < ACTIONS_PER_RUN; count += 1) {
    const [tab, name] = [pick(tabs), pick(Object.keys(actions))];
    actions[name](tab, `# ${count}\n`);
    const latest = [...lessons].map(({ text }) => text);
    assert.deepEqual(listedTexts().sort(), latest.sort(), `seed ${seed}, action ${count}: ${name}`);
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
    causeOf('\na: b\n', selection, { from: 1, to: 5, insert: '领: 导' }, userEvent);
  assert.equal(causeWith(selected, 'input.paste'), 'replacement');
  assert.equal(causeWith(selected, 'input.drop'), 'replacement');
  assert.equal(causeWith(selected, 'undo'), 'edit');
  assert.equal(causeWith(selected, undefined), 'edit', 'the form never replaces the lesson');
  assert.equal(causeWith(cursor, 'input.type.compose'), 'edit');
});
