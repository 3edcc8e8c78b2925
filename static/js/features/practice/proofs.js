/** The box that offers "Watch it happen": its button, its caption, and the choice among a question's proofs. */

import { attr, createButton, hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { fetchWhenIdle } from '../../lib/idle.js';
import { icon } from '../../ui/icons.js';
import { fetchProof } from './loading.js';
import { markedUp } from './markup.js';

/** @import { Question } from './picture.js' */

const loadPlayer = fetchWhenIdle(() => import('./watch.js'));

/**
 * @param {Question} question It has at least one proof.
 * @param {string[]} mistakes The wrongly judged choices. The first that is a node with a proof starts selected.
 * @param {HTMLElement} stage The parent of `picture`, where a proof plays in its place.
 * @param {HTMLElement} picture
 * @returns {{element: HTMLElement, close: () => void}} `close` stops the player.
 */
export function createProofs({ version, kind, seed, feedback: { proofs } }, mistakes, stage, picture) {
  /** @param {string|undefined} node */
  const proofOf = (node) => proofs.findIndex((proof) => proof.node === node);
  const rows = /** @type {HTMLElement[]} */ ([...picture.querySelectorAll('.practice-row[data-row]')]);
  const button = createButton([icon('play'), t('practice.watch')], play, { 'aria-describedby': 'proof-caption' });
  const caption = html('p', { id: 'proof-caption' });
  const failure = html('p', { class: 'practice-failure', role: 'alert' });
  const radios = proofs.map((_, index) =>
    html('input', {
      type: 'radio',
      name: 'proof',
      class: 'visually-hidden',
      'aria-describedby': 'proof-caption',
      onchange: () => select(index),
    }),
  );
  const options = proofs.map(({ node }, index) =>
    html('label', {}, [radios[index], node ?? t('practice.watch.run', { number: index + 1 })]),
  );
  let selected = 0;
  let isClosed = false;
  /** @type {{close: () => void}|null} */
  let player = null;

  /** @param {number} index */
  function select(index) {
    selected = index;
    radios[index].checked = true;
    caption.replaceChildren(...markedUp(proofs[index].caption));
    for (const row of rows) attr(row, 'data-watched', proofs.length > 1 && row.dataset.row === proofs[index].node);
    if (player) void play().then(() => radios[index].focus());
  }

  function onBack() {
    player = null;
    hide(picture, false);
    button.focus();
  }

  async function play() {
    text(failure, '');
    const loaded = await loadPlayer().catch(() => null);
    if (!loaded) return text(failure, t('error.unreached'));
    if (isClosed) return;
    player?.close();
    hide(picture, true);
    player = loaded.watchProof(stage, {
      fetchRun: () => fetchProof({ version: String(version), kind, seed: String(seed) }, selected),
      sheet: stage.dataset.sheet ?? '',
      caption: caption.textContent ?? '',
      onBack,
    });
  }

  for (const row of rows) {
    const index = proofOf(row.dataset.row);
    if (index < 0 || proofs.length === 1) continue;
    attr(row, 'data-clickable', true);
    row.addEventListener('click', () => select(index));
  }
  select(mistakes.map(proofOf).find((index) => index >= 0) ?? 0);

  const group = { class: 'practice-runs', role: 'radiogroup', 'aria-label': t('practice.watch.choose') };
  return {
    element: html('div', { class: 'practice-watch' }, [
      button,
      caption,
      proofs.length > 1 ? html('div', group, options) : null,
      failure,
    ]),
    close() {
      isClosed = true;
      player?.close();
    },
  };
}
