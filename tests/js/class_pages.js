// The controllers of a class's pages, with a real room behind them. Steps animate, and messages wait for `deliver`.

import assert from 'node:assert/strict';
import { createHandlers } from '../../static/js/controllers/actions.js';
import { withClassActions } from '../../static/js/controllers/class/actions.js';
import { withLessonActions } from '../../static/js/controllers/lesson_actions.js';
import { classActivity } from '../../static/js/queries/screen/class_activity.js';
import { createDispatch } from '../../static/js/controllers/dispatch.js';
import { shownAnswers } from '../../static/js/store/classroom.js';
import { createCursors } from '../../static/js/store/cursors.js';
import { createLessonPlayer } from '../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../static/js/store/model.js';
import { createPlayer } from '../../static/js/store/player.js';
import { createStore } from '../../static/js/store/store.js';
import { flush } from './fake_dom.js';
import { useHappyDom } from './happy_dom.js';
import { request } from './room_page.js';

function createPage(welcome, options) {
  const store = createStore();
  store.opened(welcome);
  const player = createPlayer(store.journal(), 1 / 50);
  const uiState = { ...createUiState(), connection: 'open' };
  const lessonPlayer = createLessonPlayer(player, store.lesson, (step) => step in shownAnswers(uiState));
  const cursors = createCursors(player, lessonPlayer, store);
  const [outbox, timers] = [[], []];
  const room = {
    ask: (name, body = {}) => new Promise((resolve, reject) => outbox.push({ name, body, resolve, reject })),
    switchTo: (id) => room.ask('branch', { id, have: store.last(id) }).then(() => room.visit(id)),
    async visit(id) {
      store.activate(id);
      cursors.take(store.journal());
    },
  };
  const dispatch = (action) => createDispatch(classroom.handlers)(action);
  const context = { store, player, lessonPlayer, uiState, room, now: () => 0, changed() {}, dispatch };
  const actions = withLessonActions(context, createHandlers(context, { leaveCompare() {} }));
  const classroom = withClassActions(
    { ...context, showDialog() {}, ...options, later: (call) => timers.push(call) },
    {
      ...actions.handlers,
      outcome: ({ step }) => lessonPlayer.show(step, [], store.journal().now(), 0),
      showSlide: ({ page = 0 }) => void (uiState.slide = page),
    },
  );
  const model = () => createModel(store, player, lessonPlayer, uiState, () => null);
  cursors.take(store.journal());
  lessonPlayer.go(0);
  classroom.opened(welcome, false, Boolean(options.urlHasPosition), null);
  return {
    ...{ id: welcome.self, role: welcome.role, player, lessonPlayer, uiState, classroom, outbox, model },
    dispatch: (type, fields) => dispatch({ type, ...fields }),
    /** Returns the step and the activity, such as "2 vote". */
    screen: () => `${lessonPlayer.step()} ${classActivity(uiState.classroom, 'projector')}`,
    draw() {
      for (const call of timers.splice(0)) call();
      classroom.prepare();
      classroom.part.update(model());
    },
    receive(name, payload) {
      if (name === 'class') classroom.onClassChanged(payload);
      if (name === 'place') classroom.onTeacherMoved(payload);
      if (name === 'frame') store.frame(payload);
      if (name === 'branch') {
        store.branched(payload.branch, payload.active);
        cursors.take(store.journal());
      }
      actions.onRunChanged();
    },
  };
}

/** Opens a lesson's room, without pages. */
export async function openClassRoom(lesson) {
  useHappyDom();
  await request({ lesson });
  const pages = [];

  /** Delivers a page's oldest request. Its response comes before the broadcasts, and a frame follows each. */
  async function deliver(page) {
    const { name, body, resolve } = page.outbox.shift();
    const { result, error, pushes } = await request({ send: name, body, page: page.id });
    assert.equal(error, null);
    resolve(result);
    await flush();
    page.draw();
    for (const [push, payload, forTeachers] of pushes) {
      for (const each of pages) {
        if (forTeachers === null || forTeachers === (each.role === 'presenter')) each.receive(push, payload);
        each.draw();
      }
    }
  }

  /** Delivers all requests and, unless `animating`, finishes all animations. Returns the distinct screens. */
  async function settle({ animating = false } = {}) {
    for (;;) {
      await flush();
      for (const page of pages) {
        if (!animating) page.player.finish();
        page.draw();
        assert.equal(page.uiState.error, null);
      }
      const sender = pages.find(({ outbox }) => outbox.length > 0);
      if (!sender) return [...new Set(pages.map((page) => page.screen()))].join(', ');
      await deliver(sender);
    }
  }

  async function join(role, options = {}) {
    const page = createPage({ ...(await request({ join: role })), self: `${role}${pages.length}` }, options);
    page.act = (type, fields) => (page.dispatch(type, fields), settle());
    page.rejoin = async () =>
      page.classroom.opened({ ...(await request({ join: role })), self: page.id }, true, false, null);
    pages.push(page);
    page.draw();
    return page;
  }

  return { join, deliver, settle };
}
