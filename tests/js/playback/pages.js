// Several pages of one server, on a fake clock.

import assert from 'node:assert/strict';

import { useHappyDom } from '../happy_dom.js';
import { all, texts } from '../room_page.js';
import { createNetwork } from './network.js';
import { openPage } from './page.js';

/** Returns the words of "Last" on a page. */
export const lastOn = ({ root }) => root.querySelector('.caption-last').title;

/** Returns the visible button whose text or label starts with `name`, if there is one. */
export const findButton = (name, root) =>
  all('button', root).find((each) => (each.textContent || (each.getAttribute('aria-label') ?? '')).startsWith(name));

/** Starts a server for one test. `options` are those of `createNetwork`. */
export async function startPages(context, options) {
  useHappyDom();
  context.mock.property(globalThis, 'CustomEvent', window.CustomEvent);
  const network = await createNetwork(options);
  context.after(network.close);
  const pages = new Set();
  let count = 0;

  /** Lets time pass until `condition` holds, and returns how much was needed, ms. */
  async function until(condition, limit = 30_000) {
    const started = network.now();
    do {
      assert.ok(network.now() - started <= limit, `timed out: ${condition}`);
      await network.advance();
      for (const page of pages) page.draw();
    } while (![...pages].every((page) => page.model()) || !condition());
    return network.now() - started;
  }

  function wait(ms = 400) {
    const end = network.now() + ms;
    return until(() => network.now() >= end, Infinity);
  }

  /**
   * Opens a page. Its `act` dispatches an action and waits for every page to respond. Its `run` sends commands, and
   * jumps to their end.
   */
  async function open(address, settings) {
    const page = openPage(network, `page${(count += 1)}`, address, settings);
    page.act = (type, fields) => (page.dispatch({ type, ...fields }), wait());
    page.run = async (...commands) => {
      for (const command of commands) {
        await page.act('command', { command });
        await until(page.isSettled);
        assert.equal(page.model().error, null);
        await page.act('toEnd');
      }
    };
    page.save = async (request) => (await Promise.all([page.requestSave(request), wait()]))[0].session;
    pages.add(page);
    await wait();
    return page;
  }

  return {
    until,
    wait,
    open,
    /** Reloads a page in its tab, which keeps its `sessionStorage`. */
    reload: (page, settings) => (pages.delete(page), open(page.close(), settings)),
    /** Clicks a button, and waits for every page to respond. */
    press(name, root) {
      const button = findButton(name, root);
      assert.ok(button, `no button "${name}" among ${texts('button', root)}`);
      button.click();
      return wait();
    },
    /** Presses a key on a page that listens to keys, and waits for every page to respond. */
    pressKey(key, modifiers) {
      document.body.dispatchEvent(new window.KeyboardEvent('keydown', { key, bubbles: true, ...modifiers }));
      return wait();
    },
    /** Starts a class, and returns a student's page and a remote. */
    async teach(page) {
      await page.act('teach', { on: true });
      const { room } = page.model();
      return [await open({ room }), await open({ room, token: page.token() })];
    },
  };
}
