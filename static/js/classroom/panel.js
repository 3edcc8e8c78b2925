/**
 * The teacher's dialogs. One shows the join code, link and QR code, the students' permissions, and co-presenter links.
 * The other composes a question.
 *
 * @module classroom/panel
 */

import { html, text } from '../lib/dom.js';
import { isOnlyHere, sharedHome, urlOf } from '../lib/urls.js';
import { t } from '../lib/i18n.js';
import { copy } from '../ui/clipboard.js';
import { spoken } from './bar.js';

/** @typedef {import('../types.js').Model} Model */

/** The commands that a teacher can allow students to send. */
export const ACTS = /** @type {const} */ (['cut', 'heal', 'isolate', 'crash', 'restart', 'write', 'timeout', 'drop']);

/** The maximum number of choices in a question. */
const CHOICES = 6;

/**
 * @param {{
 *   model: () => Model,
 *   dispatch: import('../types.js').Dispatch,
 *   ask: (name: 'invite'|'dismiss') => Promise<any>,
 * }} source
 * @returns {{show: () => void, update: (model: Model) => void}}
 */
export function createTeachPanel({ model, dispatch, ask }) {
  const code = html('p', { class: 'teach-code' });
  const where = html('p', { class: 'teach-where' });
  const picture = html('img', { class: 'teach-qr', alt: t('teach.qr') });
  const people = html('p', { class: 'teach-people', role: 'status' });
  const copied = html('span', { role: 'status' });
  const boxes = ACTS.map((act) => {
    const box = html('input', { type: 'checkbox', value: act, onchange: allow });
    return html('label', {}, [box, t(`class.act.${act}`)]);
  });
  const helper = html('input', { type: 'text', readonly: true, hidden: true, 'aria-label': t('teach.helper') });
  const helpers = html('p', { class: 'share-hint' });
  const problem = html('p', { class: 'complaint', role: 'alert' });
  const hands = html('fieldset', { class: 'teach-acts' }, [html('legend', { text: t('teach.acts') }), ...boxes]);
  const invite = html('button', { type: 'button', text: t('teach.invite'), onclick: () => void handOn() });
  const dismiss = html('button', { type: 'button', text: t('teach.takeBack'), onclick: () => void takeBack() });
  const more = html('section', { class: 'teach-helpers' }, [
    html('h3', { text: t('teach.helper') }),
    helpers,
    helper,
    html('div', { class: 'teach-buttons' }, [invite, dismiss]),
  ]);
  const end = html('button', { type: 'button', class: 'danger', text: t('teach.end'), onclick: () => finish() });
  const root = html('dialog', { class: 'teach', 'aria-labelledby': 'teach-title' }, [
    html('div', { class: 'teach-in' }, [
      html('h2', { id: 'teach-title', text: t('teach.title') }),
      where,
      code,
      people,
      isOnlyHere() ? html('p', { class: 'complaint', text: t('teach.local') }) : null,
      html('div', { class: 'teach-buttons' }, [
        html('button', { type: 'button', text: t('teach.copy'), onclick: () => void copyLink() }),
        copied,
      ]),
    ]),
    picture,
    html('div', { class: 'teach-more' }, [hands, more, problem]),
    html('div', { class: 'teach-ends' }, [
      end,
      html('span', { class: 'header-space' }),
      html('button', { type: 'button', class: 'primary', text: t('teach.go'), onclick: () => root.close() }),
    ]),
  ]);
  document.body.append(root);

  const link = () => `${sharedHome()}/room/${encodeURIComponent(String(model().room))}`;

  async function copyLink() {
    text(copied, t((await copy(link())) ? 'share.copied' : 'share.by-hand'));
  }

  function allow() {
    const chosen = boxes.map((each) => /** @type {HTMLInputElement} */ (each.firstElementChild));
    dispatch({ type: 'allowClass', acts: chosen.filter(({ checked }) => checked).map(({ value }) => value) });
  }

  /** @param {() => Promise<void>} act */
  async function trying(act) {
    try {
      await act();
      text(problem, '');
    } catch (error) {
      text(problem, error instanceof Error ? error.message : String(error));
    }
  }

  const handOn = () =>
    trying(async () => {
      const { key } = await ask('invite');
      // The key goes in the fragment to keep it out of server logs and Referer headers.
      helper.value = `${link()}#steer=${key}`;
      helper.hidden = false;
      helper.select();
      text(helpers, t((await copy(helper.value)) ? 'teach.handed' : 'teach.handed.by-hand'));
    });

  const takeBack = () =>
    trying(async () => {
      await ask('dismiss');
      helper.hidden = true;
      helper.value = '';
    });

  function finish() {
    if (!confirm(t('teach.end.sure'))) return;
    root.close();
    dispatch({ type: 'endClass' });
  }

  /** The permissions last rendered. The checkboxes are updated only when these change, so a click is not reverted. */
  let acts = '';

  /** @param {Model} now */
  function draw(now) {
    const { classroom, room } = now;
    text(code, classroom.code ? spoken(classroom.code) : '');
    text(where, t('teach.where', { address: sharedHome().replace(/^https?:\/\//, '') }));
    text(people, t('class.people', { count: classroom.people ?? 0 }));
    const secure = location.protocol === 'https:' ? '?https=1' : '';
    const address = urlOf(`/room/${encodeURIComponent(String(room))}/qr.svg${secure}`);
    if (picture.getAttribute('src') !== address) picture.setAttribute('src', address);
    for (const each of acts === classroom.acts.join() ? [] : boxes) {
      const box = /** @type {HTMLInputElement} */ (each.firstElementChild);
      box.checked = classroom.acts.includes(box.value);
    }
    acts = classroom.acts.join();
    more.hidden = end.hidden = classroom.helper;
    dismiss.hidden = !classroom.helpers;
    if (helper.hidden) text(helpers, t('teach.helper.hint', { count: classroom.helpers ?? 0 }));
  }

  return {
    show() {
      draw(model());
      text(copied, '');
      if (!root.open) root.showModal();
    },
    update(now) {
      if (root.open) draw(now);
    },
  };
}

/**
 * @param {{model: () => Model, dispatch: import('../types.js').Dispatch}} source
 * @returns {{show: () => void}}
 */
export function createQuestionForm({ model, dispatch }) {
  const question = html('input', { type: 'text', maxlength: 300, required: true, autocomplete: 'off' });
  const nodes = html('input', { type: 'checkbox', onchange: () => offer() });
  const choices = Array.from({ length: CHOICES }, (_, place) =>
    html('input', {
      type: 'text',
      maxlength: 120,
      autocomplete: 'off',
      'aria-label': t('compose.choice', { place: place + 1 }),
    }),
  );
  const typed = html('fieldset', { class: 'compose-choices' }, [
    html('legend', { text: t('compose.choices') }),
    ...choices,
  ]);
  const problem = html('p', { class: 'complaint', role: 'alert' });
  const form = html('form', { method: 'dialog', novalidate: true }, [
    html('h2', { id: 'compose-title', text: t('class.ask') }),
    html('label', {}, [html('span', { text: t('compose.question') }), question]),
    html('label', { class: 'compose-nodes' }, [nodes, t('compose.nodes')]),
    typed,
    problem,
    html('div', { class: 'teach-ends' }, [
      html('button', { type: 'button', text: t('compose.cancel'), onclick: () => root.close() }),
      html('button', { type: 'submit', class: 'primary', text: t('compose.go') }),
    ]),
  ]);
  const root = html('dialog', { class: 'compose', 'aria-labelledby': 'compose-title' }, [form]);
  document.body.append(root);

  function offer() {
    typed.hidden = nodes.checked;
  }

  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const words = question.value.trim();
    const chosen = nodes.checked ? model().nodes : choices.map(({ value }) => value.trim()).filter(Boolean);
    const wrong = !words ? 'compose.question.needed' : chosen.length < 2 ? 'compose.choices.needed' : null;
    text(problem, wrong ? t(wrong) : '');
    if (wrong) {
      (words ? choices.find(({ value }) => !value.trim()) : question)?.focus();
      return;
    }
    dispatch({ type: 'askClass', question: { text: words, choices: chosen, ...(nodes.checked && { kind: 'nodes' }) } });
    root.close();
    for (const each of [question, ...choices]) each.value = '';
  });

  return {
    show() {
      text(problem, '');
      offer();
      if (!root.open) root.showModal();
      question.focus();
    },
  };
}
