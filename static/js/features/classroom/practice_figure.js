/** The text and the picture of a practice question that the class is voting on. */

import { hide, html } from '../../lib/dom.js';
import { markedUp, paragraph } from '../practice/markup.js';
import { createPicture } from '../practice/picture.js';
import { practiceFeedback, practiceTexts } from './poll.js';

/**
 * Creates the parts, which each screen arranges in its own way. They are hidden for any other question.
 * @param {{explains?: boolean}} [options] `explains` adds the reason to the verdict on each node.
 * @returns {{
 *   prompt: HTMLElement,
 *   picture: HTMLElement,
 *   update: (question: import('../../store/classroom.js').ClassQuestion|null) => void,
 * }}
 */
export function createPracticeFigure({ explains = false } = {}) {
  const prompt = html('div', { class: 'class-prompt', hidden: true });
  const picture = html('div', { class: 'class-picture', hidden: true });
  let shownKey = '';

  /** @param {import('../practice/picture.js').Note|undefined} note */
  const createNote = (note) =>
    html('p', { class: 'class-note' }, [
      html('strong', {}, markedUp(note?.headline ?? '')),
      ...(explains && note?.reason ? [' ', ...markedUp(note.reason)] : []),
    ]);

  return {
    prompt,
    picture,
    update(question) {
      const key = `${question?.id} ${question?.open}`;
      if (key === shownKey) return;
      shownKey = key;
      const texts = question && practiceTexts(question);
      const feedback = (question && !question.open && practiceFeedback(question)) || undefined;
      /** @param {{node: string}} row */
      const side = (row) => createNote(feedback?.notes.find(({ node }) => node === row.node));
      const drawn = texts && createPicture(texts.picture, { feedback, ...(feedback?.notes.length && { side }) });
      prompt.replaceChildren(...(texts?.prompt ?? []).map(paragraph));
      picture.replaceChildren(drawn ?? '');
      hide(prompt, !texts);
      hide(picture, !drawn);
    },
  };
}
