/**
 * The Share popover: three links, each with a description and a copy button.
 *
 * @module export/share
 */

import { html, text } from '../lib/dom.js';
import { sharedBaseUrl } from '../lib/urls.js';
import { t } from '../lib/i18n.js';
import { copy } from '../ui/clipboard.js';
import { MAX_LINK_LENGTH, liveLink, momentLink, pack, runLink } from './links.js';
import { downloadSession } from './session_file.js';

/** @typedef {import('../types.js').Model} Model */

/** How long a button shows "Copied", ms. */
const COPIED_DURATION = 2500;

/**
 * Creates the Share popover with links to the current run.
 * @param {{
 *   model: () => Model,
 *   ask: (name: 'save', request: Record<string, any>) => Promise<any>,
 *   openExport: () => void,
 *   teach: () => void,
 * }} source
 * @returns {{show: (anchor: Element|null) => void}}
 */
export function createShare({ model, ask, openExport, teach }) {
  const root = html('div', {
    class: 'share',
    id: 'share',
    popover: 'auto',
    role: 'dialog',
    'aria-labelledby': 'share-title',
  });

  /**
   * @param {'live'|'moment'|'run'} name
   * @param {string} title
   * @param {string} hint
   */
  function row(name, title, hint) {
    const link = html('input', { type: 'text', readonly: true, 'aria-label': title, onfocus: () => link.select() });
    const button = html('button', {
      type: 'button',
      text: t('share.copy'),
      'aria-label': t('share.copy.what', { what: title }),
    });
    const hintElement = html('p', { class: 'share-hint', text: hint });
    button.addEventListener('click', async () => {
      text(button, t((await copy(link.value)) ? 'share.copied' : 'share.by-hand'));
      link.select();
      setTimeout(() => text(button, t('share.copy')), COPIED_DURATION);
    });
    const root = html('section', { class: 'share-row', 'data-link': name }, [
      html('h3', { text: title }),
      hintElement,
      html('div', { class: 'share-line' }, [link, button]),
    ]);
    return { root, link, button, hintElement };
  }
  const live = row('live', t('share.live'), t('share.live.hint'));
  const moment = row('moment', t('share.moment'), '');
  const run = row('run', t('share.run'), '');
  const file = html('button', { type: 'button', text: t('share.run.file'), hidden: true });
  run.root.append(file);
  const more = html('button', {
    type: 'button',
    class: 'quiet',
    text: t('share.more'),
    onclick: () => {
      root.hidePopover();
      openExport();
    },
  });
  const teachButton = html('button', {
    type: 'button',
    text: t('teach.button'),
    title: t('teach.button.hint'),
    onclick: () => {
      root.hidePopover();
      teach();
    },
  });
  root.append(
    html('h2', { class: 'visually-hidden', id: 'share-title', text: t('header.share') }),
    teachButton,
    live.root,
    moment.root,
    run.root,
    more,
  );
  document.body.append(root);

  /** @type {any} */
  let saved = null;
  file.addEventListener('click', () => {
    if (saved) downloadSession(saved, model().session.title);
  });

  /** @param {ReturnType<typeof row>} of @param {string|null} url */
  function fill(of, url) {
    of.link.value = url ?? '';
    of.button.disabled = url === null;
    /** @type {HTMLElement} */ (of.link.parentElement).hidden = url === null;
  }

  async function fillRun() {
    const { branch, seq } = model();
    fill(run, null);
    file.hidden = true;
    text(run.hintElement, t('share.run.making'));
    try {
      saved = (await ask('save', { moment: { branch, seq } })).session;
      const url = runLink(sharedBaseUrl(), await pack(saved));
      const short = url.length <= MAX_LINK_LENGTH;
      fill(run, short ? url : null);
      file.hidden = short;
      text(run.hintElement, short ? t('share.run.hint') : t('share.run.long'));
    } catch (error) {
      text(run.hintElement, error instanceof Error ? error.message : String(error));
    }
  }

  return {
    show(anchor) {
      if (root.matches(':popover-open')) {
        root.hidePopover();
        return;
      }
      const now = model();
      teachButton.hidden = now.role === 'viewer';
      const target = {
        origin: sharedBaseUrl(),
        room: now.room,
        branch: now.branch,
        event: now.seq,
        compare: now.compare,
        lesson: now.lesson ? { id: now.lesson.id, step: Math.max(0, now.step) } : null,
      };
      fill(live, liveLink(target));
      fill(moment, momentLink(target));
      text(moment.hintElement, t(now.lesson ? 'share.moment.lesson' : 'share.moment.room', { event: now.seq }));
      void fillRun();
      root.showPopover();
      live.button.focus();
      root.addEventListener(
        'toggle',
        () => {
          if (anchor instanceof HTMLElement && document.activeElement === document.body) anchor.focus();
        },
        { once: true },
      );
    },
  };
}
