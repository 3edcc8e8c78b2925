/**
 * The lesson panel: the current step with Back and Next buttons, its questions, and notes on common
 * misconceptions. Without a lesson, it lists the latest notable events.
 *
 * @module views/lesson
 */

import { choiceOrder } from '../lib/choice_order.js';
import { attr, hide, html, text } from '../lib/dom.js';
import { milliseconds } from '../lib/format.js';
import { nextButton } from '../lib/next_button.js';
import { hasLeaders } from '../lib/protocol.js';
import { urlOf } from '../lib/urls.js';
import { t } from '../lib/i18n.js';
import { isWithheld } from '../lib/choice_verdict.js';
import { createGoal, createSummary, createExperiments } from './parts/lesson_ends.js';
import {
  comparisonText,
  createMisconception,
  createFailures,
  createHeadlines,
  createQuestion,
} from './parts/narration.js';
import { createOutcome } from './parts/outcome.js';
import { richText } from './parts/rich_text.js';
import { createTermMarker } from './parts/term_marker.js';

/** @typedef {import('../types.js').LessonInfo} LessonInfo */
/** @typedef {import('../types.js').LessonStep} LessonStep */
/** @typedef {import('../types.js').Model} Model */

/**
 * Creates the lesson panel, which shows the current step or, without a lesson, the latest notable events.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createLesson(root, dispatch) {
  const countLabel = html('span', { class: 'count-words' });
  const shortCountLabel = html('span', { class: 'count-figures', 'aria-hidden': 'true' });
  const count = html('p', { class: 'lesson-count' }, [countLabel, shortCountLabel]);
  const title = html('h2', { class: 'lesson-title' });
  const head = html('div', { class: 'lesson-head' });
  const lessonText = html('div', { class: 'lesson-text' });
  const sources = html('p', { class: 'lesson-sources' });
  const extra = html('div', { class: 'lesson-extra' });
  const body = html(
    'div',
    {
      class: 'lesson-body',
      tabindex: 0,
      role: 'group',
      'aria-label': t('lesson.body'),
      'data-below': t('lesson.choices'),
    },
    [head, title, lessonText, sources, extra],
  );
  const back = html('button', { type: 'button', text: t('lesson.back'), onclick: () => dispatch({ type: 'back' }) });
  const next = html('button', {
    class: 'primary',
    type: 'button',
    text: t('lesson.next'),
    onclick: () => dispatch({ type: 'next' }),
  });
  const home = html('button', {
    class: 'primary',
    type: 'button',
    text: t('lesson.home'),
    hidden: true,
    onclick: () => goHome(),
  });
  const onwardLabel = html('span');
  const onward = html('a', { class: 'button primary lesson-onward', hidden: true }, [onwardLabel]);
  const progress = html('progress', { class: 'lesson-progress', 'aria-label': t('lesson.progress') });
  const predict = html('button', {
    class: 'predict-toggle',
    type: 'button',
    'aria-pressed': 'false',
    title: t('guess.hint'),
    text: t('guess.toggle'),
    onclick: () => dispatch({ type: 'predict' }),
  });
  const everything = html('button', {
    class: 'quiet show-everything',
    type: 'button',
    hidden: true,
    onclick: () => dispatch({ type: 'everything' }),
  });
  const pause = html('p', { class: 'lesson-pause', 'aria-live': 'polite' });
  const actions = html('div', { class: 'lesson-actions' }, [
    back,
    next,
    home,
    onward,
    html('span', { class: 'header-space' }),
    everything,
    pause,
    predict,
    count,
    progress,
  ]);
  root.append(body, actions);

  /** @param {string} label @param {string} [short] A shorter text for small screens, if there is one. */
  function setCount(label, short = '') {
    text(countLabel, label);
    text(shortCountLabel, short);
    attr(count, 'data-short', short !== '');
  }

  /** An exported page has no links to other pages. */
  const recorded = 'recorded' in document.body.dataset;
  const desk = root.closest('.desk');

  /** Sets an attribute that the page layout depends on. @param {string} name @param {string|boolean} value */
  function setLayoutAttr(name, value) {
    if (desk) attr(desk, name, value);
  }

  /** @param {string|undefined} kind */
  function setKind(kind) {
    attr(root, 'data-kind', kind);
    setLayoutAttr('data-narration', kind ?? '');
  }
  setKind(document.body.dataset.kind);

  /** @param {boolean} hidden Whether to hide the link to the next lesson. */
  function hideOnwardLink(hidden) {
    hide(onward, hidden);
    attr(actions, 'data-onward', !hidden);
  }

  /** @type {Model|null} */
  let latest = null;
  /** @type {Model|null} */
  let lastModel = null;
  let renderedKey = '';
  const headlines = createHeadlines();

  function goHome() {
    const lessonBranch = lastModel?.branches.find((each) => each.lesson);
    if (lessonBranch) dispatch({ type: 'branch', id: lessonBranch.id });
  }

  /**
   * The prediction form, loaded on first use.
   * @type {Promise<ReturnType<typeof import('./parts/prediction.js').createPrediction>>|null}
   */
  let predictionPromise = null;

  /** @param {Model} model */
  function drawGuess(model) {
    attr(predict, 'aria-pressed', model.guess ? 'true' : 'false');
    if (!model.guess && !predictionPromise) return;
    predictionPromise ??= import('./parts/prediction.js').then(({ createPrediction }) => {
      const prediction = createPrediction(dispatch);
      body.prepend(prediction.root);
      body.scrollTop = 0;
      return prediction;
    });
    predictionPromise.then(
      (prediction) => {
        const appears = prediction.root.hidden && model.guess;
        prediction.root.hidden = !latest?.guess;
        setLayoutAttr('data-guess', !prediction.root.hidden);
        if (latest) prediction.update(latest);
        if (appears) body.scrollTop = 0;
      },
      () => {
        predictionPromise = null; // The import failed. The next frame retries.
      },
    );
  }

  const markTerms = createTermMarker(lessonText);

  /** @param {string} key @param {() => void} write */
  function renderIfChanged(key, write) {
    if (renderedKey === key) return;
    renderedKey = key;
    if (sources.previousElementSibling !== lessonText) lessonText.after(sources);
    write();
    if (lastModel) markTerms(lastModel);
    if (scrolled) body.scrollTop = 0; // Touching scrollTop needlessly would force a layout.
  }
  let scrolled = false;
  body.addEventListener('scroll', () => (scrolled = body.scrollTop > 0), { passive: true });

  /** Shows why playback is waiting. @param {Model} model */
  function drawPause(model) {
    const { waiting } = model;
    text(pause, waiting ? t(`lesson.pause.${waiting}`, { button: t(nextButton(model)) }) : '');
    hide(pause, !waiting);
    attr(root, 'data-waiting', waiting || null);
  }

  /** @param {Model} model @param {LessonInfo} lesson */
  function drawEnd(model, lesson) {
    renderIfChanged(`end ${lesson.id} ${JSON.stringify(model.answers)} ${model.role} ${model.seen.size}`, () => {
      setCount(t('lesson.end'));
      head.replaceChildren();
      text(title, t('lesson.end.title', { lesson: lesson.title }));
      lessonText.replaceChildren();
      sources.hidden = true;
      extra.replaceChildren(
        ...createSummary(model, lesson, {
          tryOut: () => dispatch({ type: 'tryOut' }),
          go: (index) => dispatch({ type: 'lessonStep', index }),
          recorded,
        }),
      );
    });
    attr(root, 'data-waiting', null);
    hide(pause, true);
    hide(home, true);
    hide(back, false);
    back.disabled = false;
    const [nextLesson] = lesson.leads ?? [];
    if (next.contains(document.activeElement)) body.focus({ preventScroll: true });
    hide(next, true);
    hideOnwardLink(recorded);
    text(onwardLabel, nextLesson ? t('lesson.onward', { lesson: nextLesson.title }) : t('home.sandbox.go'));
    attr(onward, 'href', urlOf(nextLesson ? `/lesson/${encodeURIComponent(nextLesson.id)}` : '/sandbox'));
    hide(actions, false);
    hide(progress, false);
    progress.max = lesson.steps.length;
    progress.value = lesson.steps.length;
  }

  /**
   * @param {Model} model
   * @param {LessonInfo} lesson
   * @param {LessonStep} step
   */
  function drawStep(model, lesson, step) {
    hide(actions, false);
    hide(home, true);
    hideOnwardLink(true);
    hide(next, false);
    const answer = isWithheld(step) ? -1 : (model.answers[step.index] ?? -1);
    const played = model.seq >= step.end;
    const asideKey = model.aside ? `${model.aside.from} ${model.aside.end}` : '';
    renderIfChanged(
      `step ${lesson.id} ${step.index} ${answer} ${step.predict ? played : ''} ${asideKey} ${model.role}`,
      () => {
        const failureCount = lesson.steps.reduce((sum, each) => sum + each.failures.length, 0);
        head.replaceChildren(
          ...(failureCount
            ? [html('p', { class: 'lesson-failure', role: 'note', text: t('failure.count', { count: failureCount }) })]
            : []),
          ...(step.index === 0
            ? [createGoal(lesson, model.role === 'presenter' && !recorded ? dispatch : null, !recorded)]
            : []),
        );
        setCount(
          t('lesson.step', { step: step.index + 1, of: lesson.steps.length }),
          `${step.index + 1} / ${lesson.steps.length}`,
        );
        text(title, step.title);
        richText(lessonText, step.html);
        text(sources, step.sources.join(' · '));
        sources.hidden = step.sources.length === 0;
        const answering = answer >= 0 && extra.contains(document.activeElement);
        extra.replaceChildren();
        const question = step.ask ?? step.predict;
        if (question) {
          extra.append(
            createQuestion(
              question,
              t(step.predict ? 'lesson.predict' : 'lesson.question'),
              answer,
              choiceOrder(question.choices, model.room, step.index),
              (choice) => dispatch({ type: 'answer', step: step.index, choice }),
            ),
          );
        }
        if (step.predict && answer >= 0) {
          extra.querySelector('.question')?.append(createOutcome(model, step.index, step.predict, dispatch));
        }
        if (step.differs) extra.append(createMisconception(step.differs));
        // Put the step's content before its references.
        if (step.differs && !question) extra.after(sources);
        if (recorded && step.beside) {
          extra.append(html('p', { class: 'lesson-facts', text: comparisonText(step.beside) }));
        }
        // Keep the question and the chosen answer visible together.
        if (answer >= 0) queueMicrotask(() => extra.querySelector('.question')?.scrollIntoView({ block: 'start' }));
        if (step.failures.length) extra.prepend(createFailures(step.failures));
        // The clicked button is gone, so focus the feedback, which screen readers then announce.
        if (answering) {
          const feedback = /** @type {HTMLElement|null} */ (extra.querySelector('.feedback'));
          (feedback ?? next).focus({ preventScroll: true });
        }
      },
    );
    drawPause(model);
    hide(back, false);
    back.disabled = step.index <= 0;
    text(next, t(nextButton(model)));
    hide(progress, false);
    progress.max = lesson.steps.length;
    progress.value = step.index + 1;
  }

  /** @param {Model} model */
  function drawFreePlay(model) {
    const lessonBranch = model.branches.find((each) => each.lesson);
    hide(back, true);
    hide(next, true);
    hideOnwardLink(true);
    hide(progress, true);
    hide(pause, true);
    attr(root, 'data-waiting', null);
    hide(actions, false);
    hide(home, !lessonBranch);
    const recent = headlines(model);
    const { seq: originSeq, step: from } = model.origin;
    const [event] = recent.filter((each) => each.seq > originSeq);
    const sentence = event && model.explain(event);
    renderIfChanged(
      `free ${model.role} ${model.branch} ${from?.index ?? ''} ${event?.seq ?? 0} ${recent[0]?.seq ?? 0}`,
      () => {
        setCount(from ? t('lesson.left', { step: from.index + 1 }) : '');
        head.replaceChildren();
        const watching = model.role === 'viewer';
        const fallbackTitle = recorded ? 'lesson.recorded' : watching ? 'lesson.watched' : 'lesson.own';
        text(title, sentence?.text ?? from?.title ?? t(fallbackTitle));
        if (!sentence && from) richText(lessonText, from.html);
        else lessonText.replaceChildren();
        if (!sentence) {
          lessonText.prepend(
            html('p', {
              class: 'lesson-facts',
              text: t(
                recorded
                  ? 'lesson.recording'
                  : watching
                    ? 'lesson.watch'
                    : model.session.timers === 'manual'
                      ? 'lesson.free.manual'
                      : hasLeaders(model.protocol)
                        ? 'lesson.free'
                        : 'lesson.free.asked',
              ),
            }),
          );
        }
        const cited = (sentence ?? from)?.sources ?? [];
        text(sources, cited.join(' · '));
        sources.hidden = cited.length === 0;
        const experiments = from && model.session.lesson ? createExperiments(model.session.lesson) : null;
        extra.replaceChildren(...(experiments ? [experiments] : []));
        const before = recent.filter((each) => each !== event);
        if (before.length > 0) {
          extra.append(
            html(
              'ol',
              { class: 'recent', 'aria-label': t('lesson.before') },
              before.map((each) =>
                html('li', {}, [
                  html(
                    'button',
                    {
                      class: 'recent-event',
                      type: 'button',
                      onclick: () => dispatch({ type: 'seekSeq', seq: each.seq }),
                    },
                    [
                      html('span', { class: 'event-time', text: milliseconds(each.time) }),
                      html('span', { text: model.explain(each)?.text ?? '' }),
                    ],
                  ),
                ]),
              ),
            ),
          );
        }
      },
    );
  }

  /**
   * Hides features that the lesson has not introduced yet, unless the reader chooses to show everything.
   * @param {Model} model
   */
  function drawScreen({ screen }) {
    if (screen === lastScreen) return;
    lastScreen = screen;
    setLayoutAttr('data-hidden', screen.hidden.join(' '));
    hide(everything, !screen.gradual);
    const less = screen.hidden.length === 0;
    text(everything, t(less ? 'screen.less' : 'screen.everything'));
    attr(everything, 'title', t(less ? 'screen.less.hint' : 'screen.everything.hint'));
  }
  /** @type {Model['screen']|null} */
  let lastScreen = null;

  return {
    update(model) {
      latest = model;
      drawGuess(model);
      drawScreen(model);
      const same =
        lastModel &&
        lastModel.seq === model.seq &&
        lastModel.step === model.step &&
        lastModel.waiting === model.waiting &&
        lastModel.lesson === model.lesson &&
        lastModel.answers === model.answers &&
        lastModel.branch === model.branch &&
        lastModel.ended === model.ended &&
        lastModel.aside === model.aside &&
        lastModel.explain === model.explain;
      if (same) return;
      lastModel = model;
      attr(root, 'data-ended', Boolean(model.lesson && model.ended));
      if (model.session.nodes.length > 0) setKind(model.session.kind);
      const step = model.lesson?.steps[Math.max(0, model.step)];
      setLayoutAttr(
        'data-asks',
        Boolean(model.lesson && !model.ended && step && (step.ask ?? step.predict) && !(step.index in model.answers)),
      );
      if (model.lesson && model.ended) drawEnd(model, model.lesson);
      else if (model.lesson && step) drawStep(model, model.lesson, step);
      else drawFreePlay(model);
    },
  };
}
