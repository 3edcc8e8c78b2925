/** The dialog in which the teacher moves the class to another lesson, or takes it on a detour. */

import { returnLabel, startDetour } from '../../queries/screen/detour.js';
import { createButton, firstClickOnly, html, text } from '../../lib/dom.js';
import { readLatestDraft } from '../../saved/latest_draft.js';
import { listMyLessons } from '../../saved/lesson_index.js';
import { migrateLessons } from '../../saved/my_lessons.js';
import { fetchMyLesson } from '../../saved/record_downloads.js';
import { syncRecords } from '../../saved/record_sync.js';
import { labelLessons } from '../../saved/lesson_titles.js';
import { messageOf } from '../../lib/error_text.js';
import { fetchOrExplain } from '../../lib/fetch_or_explain.js';
import { language, t } from '../../lib/i18n.js';
import { DEFAULT_NODE_COUNT, NODE_COUNTS } from '../../queries/cluster/node_counts.js';
import { DRAFT_PREFIX } from '../../queries/lesson/lesson_plan.js';
import { ruleSandboxUrl } from '../../queries/screen/rule_editing.js';
import { urlOf } from '../../lib/urls.js';

/** @typedef {{id: string, title: string, courseNumber: number|null, minutes: number|null}} LessonCard */

const readDraftLessons = () => listMyLessons().filter(({ kind }) => kind === 'lesson');

/** Returns the target that moves a class to one of the user's lessons. Rejects with a user-facing message. @param {string} id */
async function fetchDraftTarget(id) {
  const lesson = await fetchMyLesson(id);
  if (!lesson) throw new Error(t('mine.missing'));
  return { draft: lesson.text };
}

/**
 * Creates the dialog, which lists the detours, the editor's lessons, the class's own and then the whole course.
 * @param {Pick<import('../../controllers/class/parts.js').ClassSource, 'model'|'ask'|'dispatch'>} source
 * @returns {{root: HTMLElement, show: () => void}}
 */
export function createLessonPicker({ model, ask, dispatch }) {
  const title = html('h2', { id: 'lesson-picker-title', text: t('class.goto') });
  const detours = html('section', { class: 'stack' });
  const nodes = html(
    'select',
    {},
    NODE_COUNTS.map((count) => html('option', { value: count, text: count })),
  );
  nodes.value = String(DEFAULT_NODE_COUNT);
  const hint = html('p', { class: 'hint' });
  const list = html('div', { class: 'class-picks stack' });
  const problem = html('p', { class: 'complaint', role: 'alert' });
  /** @type {HTMLDialogElement} */
  const root = html('dialog', { class: 'compose class-picker overlay', 'aria-labelledby': title.id }, [
    title,
    detours,
    hint,
    list,
    problem,
    html('div', { class: 'teach-ends row' }, [createButton(t('compose.cancel'), () => root.close())]),
  ]);

  /** @param {unknown} error */
  const showProblem = (error) => text(problem, messageOf(error));

  /** Returns the draft that the class is in, if it is one of the user's lessons. This browser's copy comes first. */
  function currentDraft() {
    const { lesson, draft } = model().session;
    const matches = draft && lesson ? readDraftLessons().filter(({ slug }) => slug === lesson.id) : [];
    return matches.find((each) => each.text !== undefined) ?? matches.at(0);
  }

  /**
   * @param {string} name
   * @param {string} detail
   * @param {{lesson: string}|(() => Promise<{draft: string}>)} target
   * @param {boolean} isCurrent
   */
  function item(name, detail, target, isCurrent) {
    async function move() {
      try {
        await ask('goto', { ...(typeof target === 'function' ? await target() : target), language: language() });
        root.close();
      } catch (error) {
        showProblem(t('class.goto.failed', { title: name, problem: messageOf(error) }));
      }
    }
    return createButton([html('strong', { text: name }), html('span', { text: detail })], firstClickOnly(move), {
      class: isCurrent ? 'multiline primary' : 'multiline',
      'aria-current': isCurrent && 'true',
    });
  }

  /** @param {LessonCard} card */
  function lessonItem({ id, title: name, courseNumber: number, minutes }) {
    const facts = [
      number ? t('header.number', { number }) : t('course.deeper'),
      ...(minutes ? [t('catalogue.minutes', { count: minutes })] : []),
    ];
    const { lesson, draft } = model().session;
    return item(name, facts.join(' · '), { lesson: id }, !draft && id === lesson?.id);
  }

  /** Creates the items of the user's own lessons. */
  function draftItems() {
    const [open, current] = [readLatestDraft().id, currentDraft()?.id];
    return labelLessons(readDraftLessons()).map(({ lesson: { id }, title: name, detail }) => {
      const details = [id === open && t('class.goto.draft.open'), detail];
      return item(name, details.filter(Boolean).join(' · '), () => fetchDraftTarget(id), id === current);
    });
  }

  /** Creates the item of a draft that the room stores, which any device can open. @param {{id: string, title: string}} draft */
  const plannedDraftItem = ({ id, title: name }) => item(name, '', { lesson: id }, id === model().classroom.lesson);

  /** @param {string} heading @param {HTMLElement[]} items */
  const group = (heading, items) =>
    items.length > 0 ? [html('section', { class: 'stack' }, [html('h3', { text: heading }), ...items])] : [];

  /** Returns the warning that this dialog cannot bring the class back to where it is, if that is so. */
  function returnWarning() {
    const { session, classroom } = model();
    if (!session.lesson) return classroom.detour?.lesson ? '' : t('class.goto.own');
    const isPlanned = classroom.drafts?.some(({ id }) => id === `${DRAFT_PREFIX}${session.lesson?.id}`);
    return session.draft && !isPlanned && !currentDraft() ? t('class.goto.elsewhere') : '';
  }

  function drawDetours() {
    const { classroom, session, protocol } = model();
    /** @param {import('../../lib/i18n.js').TranslationKey} label @param {string} url */
    const offer = (label, url) =>
      createButton(t(label), () => startDetour(ask, classroom, `${url}&nodes=${nodes.value}`).catch(showProblem));
    const resume = createButton(t(returnLabel(classroom)), () => dispatch({ type: 'endDetour' }), { class: 'primary' });
    detours.replaceChildren(
      html('p', { class: 'hint', text: t('class.detour.hint') }),
      html('div', { class: 'wrap-row' }, [
        ...(classroom.detour ? [resume] : []),
        offer('class.detour.sandbox', urlOf(`/sandbox?protocol=${session.program ? 'raft' : protocol.name}`)),
        offer('rulebook.open', ruleSandboxUrl(session.lesson?.id)),
        html('label', { class: 'row' }, [t('header.new.nodes'), nodes]),
      ]),
    );
  }

  async function load() {
    await migrateLessons();
    const experiments = t(model().classroom.byTeacher ? 'class.goto.kept' : 'class.goto.discarded');
    text(hint, `${t('class.goto.hint')} ${experiments} ${returnWarning()}`.trim());
    const response = await fetchOrExplain(urlOf(`/api/lessons.json?lang=${language()}`));
    if (!response.ok) throw new Error(t('error.unreached'));
    /** @type {{lessons: LessonCard[]}} */
    const { lessons } = await response.json();
    const { plan = [], drafts = [] } = model().classroom;
    const planned = plan.flatMap((id) => [
      ...lessons.filter((each) => each.id === id).map(lessonItem),
      ...drafts.filter((each) => each.id === id).map(plannedDraftItem),
    ]);
    list.replaceChildren(
      ...group(t('mine.title'), draftItems()),
      ...group(t('class.goto.plan'), planned),
      ...group(t('header.home'), lessons.map(lessonItem)),
    );
    list.querySelector('.primary')?.scrollIntoView({ block: 'nearest' });
  }

  /** Lists the lessons that only the server had. The class does not wait for them. */
  async function addSyncedLessons() {
    if ((await syncRecords()).isChanged && root.open) await load();
  }

  return {
    root,
    show() {
      drawDetours();
      text(problem, '');
      list.replaceChildren();
      if (!root.open) root.showModal();
      load().then(addSyncedLessons).catch(showProblem);
    },
  };
}
