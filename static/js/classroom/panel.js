/**
 * The teacher's dialogs. One shows the join code, link and QR code, the students' permissions, and co-presenter links.
 * The other composes a question.
 *
 * @module classroom/panel
 */

import { html, text } from '../lib/dom.js';
import { isLocalOnly, sharedBaseUrl, urlOf } from '../lib/urls.js';
import { t } from '../lib/i18n.js';
import { copy } from '../ui/clipboard.js';
import { formatJoinCode } from './bar.js';
import { createEndDialog } from './end_dialog.js';

/** @typedef {import('../types.js').Model} Model */

/** The commands that a teacher can allow students to send. */
export const STUDENT_COMMANDS = /** @type {const} */ ([
  'cut',
  'heal',
  'isolate',
  'crash',
  'restart',
  'write',
  'timeout',
  'drop',
]);

/** The maximum number of choices in a question. */
const MAX_CHOICES = 6;

/**
 * Creates the teacher's dialog with the join code, student permissions and co-presenter links.
 * @param {{
 *   model: () => Model,
 *   dispatch: import('../types.js').Dispatch,
 *   ask: (name: 'invite'|'dismiss') => Promise<any>,
 *   saveAnswers: () => Promise<void>,
 * }} source
 * @returns {{show: () => void, update: (model: Model) => void}}
 */
export function createTeachPanel({ model, dispatch, ask, saveAnswers }) {
  const endDialog = createEndDialog(saveAnswers, () => dispatch({ type: 'endClass' }));
  const code = html('p', { class: 'teach-code' });
  const where = html('p', { class: 'teach-where' });
  const qrImage = html('img', { class: 'teach-qr', alt: t('teach.qr') });
  const people = html('p', { class: 'teach-people', role: 'status' });
  const copied = html('span', { role: 'status' });
  const boxes = STUDENT_COMMANDS.map((act) => {
    const box = html('input', { type: 'checkbox', value: act, onchange: allow });
    return html('label', { class: 'row' }, [box, t(`class.act.${act}`)]);
  });
  const helper = html('input', { type: 'text', readonly: true, hidden: true, 'aria-label': t('teach.helper') });
  const helpers = html('p', { class: 'share-hint' });
  const problem = html('p', { class: 'complaint', role: 'alert' });
  const permissions = html('fieldset', { class: 'teach-acts' }, [html('legend', { text: t('teach.acts') }), ...boxes]);
  const invite = html('button', { type: 'button', text: t('teach.invite'), onclick: () => void invitePresenter() });
  const dismiss = html('button', { type: 'button', text: t('teach.takeBack'), onclick: () => void revokePresenters() });
  const more = html('section', { class: 'teach-helpers' }, [
    html('h3', { text: t('teach.helper') }),
    helpers,
    helper,
    html('div', { class: 'teach-buttons wrap-row' }, [invite, dismiss]),
  ]);
  const end = html('button', { type: 'button', class: 'danger', text: t('teach.end'), onclick: () => finish() });
  const root = html('dialog', { class: 'teach overlay', 'aria-labelledby': 'teach-title' }, [
    html('div', {}, [
      html('h2', { id: 'teach-title', text: t('teach.title') }),
      where,
      code,
      people,
      isLocalOnly() ? html('p', { class: 'complaint', text: t('teach.local') }) : null,
      html('div', { class: 'teach-buttons wrap-row' }, [
        html('button', { type: 'button', text: t('teach.copy'), onclick: () => void copyLink() }),
        copied,
      ]),
    ]),
    qrImage,
    html('div', { class: 'teach-more' }, [permissions, more, problem]),
    html('div', { class: 'teach-ends row' }, [
      end,
      html('span', { class: 'header-space' }),
      html('button', { type: 'button', class: 'primary', text: t('teach.go'), onclick: () => root.close() }),
    ]),
  ]);
  document.body.append(root);

  const link = () => `${sharedBaseUrl()}/room/${encodeURIComponent(String(model().room))}`;

  async function copyLink() {
    text(copied, t((await copy(link())) ? 'share.copied' : 'share.by-hand'));
  }

  function allow() {
    const chosen = boxes.map((each) => /** @type {HTMLInputElement} */ (each.firstElementChild));
    dispatch({ type: 'allowClass', acts: chosen.filter(({ checked }) => checked).map(({ value }) => value) });
  }

  /** @param {() => Promise<void>} act */
  async function reportErrors(act) {
    try {
      await act();
      text(problem, '');
    } catch (error) {
      text(problem, error instanceof Error ? error.message : String(error));
    }
  }

  const invitePresenter = () =>
    reportErrors(async () => {
      const { key } = await ask('invite');
      // The key goes in the fragment to keep it out of server logs and Referer headers.
      helper.value = `${link()}#steer=${key}`;
      helper.hidden = false;
      helper.select();
      text(helpers, t((await copy(helper.value)) ? 'teach.handed' : 'teach.handed.by-hand'));
    });

  const revokePresenters = () =>
    reportErrors(async () => {
      await ask('dismiss');
      helper.hidden = true;
      helper.value = '';
    });

  function finish() {
    root.close();
    endDialog.show(Boolean(model().classroom.answered));
  }

  /** The permissions last rendered. The checkboxes are updated only when these change, so a click is not reverted. */
  let acts = '';

  /** @param {Model} now */
  function draw(now) {
    const { classroom, room } = now;
    text(code, classroom.code ? formatJoinCode(classroom.code) : '');
    text(where, t('teach.where', { address: sharedBaseUrl().replace(/^https?:\/\//, '') }));
    text(people, t('class.people', { count: classroom.people ?? 0 }));
    const secure = location.protocol === 'https:' ? '?https=1' : '';
    const qrUrl = urlOf(`/room/${encodeURIComponent(String(room))}/qr.svg${secure}`);
    if (qrImage.getAttribute('src') !== qrUrl) qrImage.setAttribute('src', qrUrl);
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
      endDialog.update(Boolean(now.classroom.answered));
    },
  };
}

/**
 * Creates the dialog in which the teacher composes a question for the class.
 * @param {{model: () => Model, dispatch: import('../types.js').Dispatch}} source
 * @returns {{show: () => void}}
 */
export function createQuestionForm({ model, dispatch }) {
  const question = html('input', { type: 'text', maxlength: 300, required: true, autocomplete: 'off' });
  const nodes = html('input', { type: 'checkbox', onchange: () => updateChoiceFields() });
  const choices = Array.from({ length: MAX_CHOICES }, (_, index) =>
    html('input', {
      type: 'text',
      maxlength: 120,
      autocomplete: 'off',
      'aria-label': t('compose.choice', { place: index + 1 }),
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
    html('label', { class: 'row' }, [nodes, t('compose.nodes')]),
    typed,
    problem,
    html('div', { class: 'teach-ends row' }, [
      html('button', { type: 'button', text: t('compose.cancel'), onclick: () => root.close() }),
      html('button', { type: 'submit', class: 'primary', text: t('compose.go') }),
    ]),
  ]);
  const root = html('dialog', { class: 'compose overlay', 'aria-labelledby': 'compose-title' }, [form]);
  document.body.append(root);

  function updateChoiceFields() {
    typed.hidden = nodes.checked;
  }

  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const questionText = question.value.trim();
    const chosen = nodes.checked ? model().nodes : choices.map(({ value }) => value.trim()).filter(Boolean);
    const errorKey = !questionText ? 'compose.question.needed' : chosen.length < 2 ? 'compose.choices.needed' : null;
    text(problem, errorKey ? t(errorKey) : '');
    if (errorKey) {
      (questionText ? choices.find(({ value }) => !value.trim()) : question)?.focus();
      return;
    }
    dispatch({
      type: 'askClass',
      question: { text: questionText, choices: chosen, ...(nodes.checked && { kind: 'nodes' }) },
    });
    root.close();
    for (const each of [question, ...choices]) each.value = '';
  });

  return {
    show() {
      text(problem, '');
      updateChoiceFields();
      if (!root.open) root.showModal();
      question.focus();
    },
  };
}
