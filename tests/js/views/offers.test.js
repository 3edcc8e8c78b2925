// Pins the controls, menu items and keys of every kind of page, for every seat. Style sheets may hide more of them.
// To regenerate offers.txt, run this file with UPDATE=yes. Then check that only the intended cells have changed.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';

import { loadAlgorithm } from '../../../static/js/algorithm/index.js';
import { presentsOnF5 } from '../../../static/js/queries/screen/presenting.js';
import { emptyClassroom } from '../../../static/js/store/classroom.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { createHelp } from '../../../static/js/ui/help/help.js';
import { overflowMenu } from '../../../static/js/views/header/header_menus.js';
import { createViews } from '../../../static/js/views/index.js';
import { menuFor, quickItemsFor } from '../../../static/js/views/stage/menu_items.js';
import { findForks } from '../../../static/js/views/story/story_forks.js';
import { moreGroups } from '../../../static/js/views/tools/tool_menus.js';
// These are loaded now, so that their lazy imports end within a flush.
import '../../../static/js/views/inspect/branches.js';
import '../../../static/js/views/inspect/events.js';
import '../../../static/js/views/inspect/safety.js';
import '../../../static/js/views/inspect/why/why.js';
import '../../../static/js/views/lesson/completion.js';
import '../../../static/js/views/story/story_list.js';
import { flush } from '../fake_dom.js';
import { closeWindows, useHappyDom } from '../happy_dom.js';
import { SKELETON, all, request, texts } from '../room_page.js';
import { test } from '../suite.js';

const TABLE = new URL('offers.txt', import.meta.url);

const CONTROLS = 'button, a[href], input, select';

/** Lists that come from the course or a protocol, and would change the record with every new entry. */
const CONTENT =
  '.dropdown-steps, .segments, .rule-list, .settings fieldset, .lesson-text, .completion > :not(.completion-head)';

/** The regions of the page, by the ids of their elements. */
const REGIONS = ['header', 'lesson', 'past', 'stage-notes', 'suggestion', 'bar'];

const SEATS = {
  owner: { role: 'presenter' },
  teacher: { role: 'presenter', classroom: { taught: true } },
  copy: { role: 'presenter', classroom: { from: 'class' } },
  guest: { role: 'viewer' },
  student: { role: 'viewer', classroom: { taught: true, following: true } },
  reader: { role: 'presenter', isExported: true },
  exported: { role: 'viewer', isExported: true },
};

const challenge = (kind, allow) => ({ challenge: { kind, start: 1, allow } });
const program = (source) => ({ program: { name: '', source, unsupported: [], needSaves: [] } });

/** Every kind of page. A lesson appears three times: at a step, at its summary and in an experiment. */
const PAGES = {
  sandbox: {},
  lesson: { isLesson: true },
  summary: { isLesson: true, isEnded: true },
  experiment: { isLesson: true, isBranched: true },
  challenge: { session: challenge('break', ['crash', 'restart', 'split', 'partition', 'heal', 'write', 'option']) },
  roleplay: { session: challenge('node', []) },
  program: { session: program('live') },
  recording: { session: program('recording') },
  trace: { session: program('trace') },
};

/** Returns the responses with which a lesson, an experiment in it, and a sandbox with two branches open. */
async function openRooms() {
  const lesson = await request({ lesson: 'election' });
  await request({ command: { crash: 'node3' }, at: { branch: lesson.branch, seq: lesson.events.at(-1).seq } });
  const experiment = await request({ join: 'presenter' });
  const { branch } = await request({ sandbox: {} });
  for (const command of [{ advance: 400 }, { crash: 'node3' }]) await request({ command });
  const { seq } = (await request({ join: 'presenter' })).events.findLast(({ kind }) => kind === 'command');
  await request({ command: { option: { bugs: ['vote-twice'] } }, at: { branch, seq: seq - 1 } });
  return { lesson, experiment, sandbox: await request({ join: 'presenter' }) };
}

function openPage(rooms, { isLesson, isEnded, isBranched, session }, { role, classroom, ...file }) {
  const welcome = structuredClone(isBranched ? rooms.experiment : isLesson ? rooms.lesson : rooms.sandbox);
  const store = createStore();
  store.opened({ ...welcome, role, session: { ...welcome.session, ...session } });
  const player = createPlayer(store.journal(), 1);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => true);
  if (store.lesson()) lessonPlayer.go(isEnded ? store.lesson().steps.length - 1 : 0);
  else player.seekSeq(store.journal().last());
  const uiState = { ...createUiState(), connection: 'open', room: 'room', everything: true, ...file };
  uiState.classroom = { ...emptyClassroom(), ...classroom };
  const model = () => ({ ...createModel(store, player, lessonPlayer, uiState, () => null), ended: Boolean(isEnded) });

  useHappyDom();
  Object.assign(document, { fonts: new EventTarget() });
  for (const name of ['CustomEvent', 'DOMParser', 'NodeFilter', 'Range', 'Text']) globalThis[name] = window[name];
  document.body.innerHTML = SKELETON;
  document.getElementById('inspect-head').remove();
  // Drawing the cluster would take most of the time, and a stage without a size draws nothing.
  globalThis.ResizeObserver = class {
    observe() {}
    unobserve() {}
    disconnect() {}
  };
  const views = createViews(() => {});
  let shown = null;
  async function draw(choices) {
    Object.assign(uiState, choices);
    const next = model();
    for (const view of views) view.update(next, shown);
    shown = next;
    await flush();
  }
  return { model, draw };
}

function nameOf(control) {
  const label = control.getAttribute('aria-label') ?? (control.closest('label') ?? control).textContent;
  return label.trim().slice(0, 50) || control.name || control.className;
}

const controlsIn = (root) =>
  root
    ? all(CONTROLS, root)
        .filter((each) => !each.closest(CONTENT))
        .map(nameOf)
    : [];

/** Lists what a page offers, as "place: name". */
async function listOffers({ model, draw }) {
  const found = [];
  const add = (place, names) => found.push(...names.map((name) => `${place}: ${name}`));
  await draw();
  for (const id of REGIONS) add(id, controlsIn(document.getElementById(id)));
  add('summary', controlsIn(document.querySelector('.completion')));
  for (const button of all('#header [popovertarget]')) {
    const menu = document.getElementById(button.getAttribute('popovertarget'));
    menu.showPopover();
    await flush();
    add(menu.id, controlsIn(menu));
    if (button.id === 'more-button') assert.ok(all('.dropdown-group > *', menu).length <= 9, menu.textContent);
    add(
      menu.id,
      texts('.settings fieldset label', menu).flatMap((label) => /^(Timers|Latency)/.exec(label)?.[0] ?? []),
    );
    menu.hidePopover();
  }
  const phoneMenu = overflowMenu(model(), () => {}, { isPhone: true, hasNav: false });
  add('phone menu', phoneMenu.flatMap(controlsIn));

  await draw({ trying: true });
  add('bar', controlsIn(document.getElementById('stage-tools')));
  const labels = (items) => items.map(({ label }) => label);
  if (all('[data-tool=more]').length > 0) add('more tools', labels(moreGroups(model()).flatMap(({ items }) => items)));
  add('node', labels(quickItemsFor(model(), 'node1')));
  add(
    'node menu, group',
    menuFor(model(), { kind: 'node', id: 'node1' }).items.map(({ group }) => group),
  );
  add('story', findForks(model()).length > 0 ? ['Switch'] : []);

  for (const tab of ['panel-why', 'panel-safety', 'branches']) {
    await draw({ inspect: true, tab, override: { step: model().step, tab: true } });
    add(tab, controlsIn(document.getElementById(tab)));
    if (tab === 'panel-why') add('tabs', controlsIn(document.querySelector('.tab-list')));
  }

  createHelp(() => {}).show(model());
  add('keys', texts('.help kbd'));
  add('help', controlsIn(document.querySelector('.help-foot')));
  add('keys', presentsOnF5(model()) ? ['F5 presents'] : []);
  return found;
}

test.slow('each kind of page offers each seat its recorded controls', async (context) => {
  const { CustomEvent } = globalThis;
  context.after(() => Object.assign(globalThis, { CustomEvent }));
  await loadAlgorithm('raft');
  const rooms = await openRooms();
  const offered = new Map();
  for (const [name, page] of Object.entries(PAGES)) {
    for (const [seat, user] of Object.entries(SEATS)) {
      for (const control of await listOffers(openPage(rooms, page, user))) {
        offered.set(control, (offered.get(control) ?? new Set()).add(`${name} ${seat}`));
      }
      await closeWindows();
    }
  }
  const seats = Object.keys(SEATS);
  const row = (cellOf) => Object.keys(PAGES).map((name) => cellOf(name).padEnd(Math.max(name.length, seats.length)));
  const lines = [...offered.keys()].sort().map((control) => {
    const cellOf = (name) =>
      seats.map((seat) => (offered.get(control).has(`${name} ${seat}`) ? seat[0] : '.')).join('');
    return [...row(cellOf), control].join(' ');
  });
  const heading = [
    `Each letter is a seat: ${seats.join(', ')}.`,
    row((name) => name)
      .join(' ')
      .trimEnd(),
  ];
  const table = `${[...heading, ...lines].join('\n')}\n`;
  if (process.env.UPDATE === 'yes') writeFileSync(TABLE, table);
  assert.equal(table, readFileSync(TABLE, 'utf8'));
});

test.slow("a lecture file with the engine offers an owner's controls, except for other pages", async (context) => {
  const { CustomEvent } = globalThis;
  context.after(() => Object.assign(globalThis, { CustomEvent }));
  await loadAlgorithm('raft');
  const rooms = await openRooms();
  for (const page of [PAGES.sandbox, PAGES.experiment]) {
    const owner = await listOffers(openPage(rooms, page, SEATS.owner));
    await closeWindows();
    const solo = await listOffers(openPage(rooms, page, { role: 'presenter', isLiveFile: true }));
    const links = all('a[href^="/"]').filter((each) => !each.closest('[hidden], [popover]'));
    assert.deepEqual(links.map(nameOf), []);
    await closeWindows();
    const isTool = (name) => /^(bar|node|more tools|branches|panel-why|tabs)\b/.test(name);
    assert.deepEqual(solo.filter(isTool), owner.filter(isTool));
  }
});
