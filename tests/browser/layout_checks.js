/** Measures the rendered page for layout.py. Each check returns one message per fault. */

window.layoutChecks = (() => {
  const MIN_FONT_SIZE = 11;

  /** The size to which text may shrink to fit a 1280×720 projector, px. */
  const MIN_PROJECTED_SIZE = 13;

  /** How far two boxes may intersect because of rounding, px. */
  const TOLERANCE = 1;

  /** The share of a text box's height, at the top and at the bottom, that has no ink. */
  const LEADING = 0.16;

  /** The objects on a stage. Each may cover its own text, but no other. */
  const OBJECTS = [
    '.card-alarm, .card-badge, .node, .client, .wall-label, .chosen',
    '.message, .trail-label, .lane-label, .lane-loss',
  ].join();
  const SHAPES = [
    '.card-frame, .alarm-box, .badge-box, .client-box, .wall-sign, .chosen-frame',
    '.message-frame, .trail-plate, .lane-plate, .lane-loss > rect',
  ].join();

  const CONTROLS = 'button, a[href], input, select, textarea, summary, [role=button], [role=slider]';

  /** Clickable content, the scrubber's own marks, the site's navigation, and the hidden skip link. */
  const NOT_CONTROLS = [
    ':is(.stage-picture, .stage-air, .trail-labels, .lanes, .state-line, .choices, .lesson-text, .lesson-body p) *',
    '.scrub-dot',
    '.story-text', // The list of moments counts once, by its Why?.
    '.site-nav *, .header[data-section] .brand',
    '.skip',
  ].join();

  const boxOf = (element) => element.getBoundingClientRect();

  const isVisible = (element) =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    !element.closest('.visually-hidden') &&
    boxOf(element).width > 1;

  const visible = (root, selector) => [...root.querySelectorAll(selector)].filter(isVisible);

  const intersects = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > TOLERANCE &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > TOLERANCE;

  const fitsWidth = (box, outer) => box.left >= outer.left - TOLERANCE && box.right <= outer.right + TOLERANCE;
  const fitsHeight = (box, outer) => box.top >= outer.top - TOLERANCE && box.bottom <= outer.bottom + TOLERANCE;
  const fits = (box, outer) => fitsWidth(box, outer) && fitsHeight(box, outer);

  function inkOf({ left, right, top, bottom, height }) {
    return { left, right, top: top + height * LEADING, bottom: bottom - height * LEADING };
  }

  function describe(element, words) {
    const kind = element.closest('[class]:not([class=""])').classList[0];
    const node = element.closest('.node')?.dataset.node;
    return `${kind} "${words.trim().slice(0, 24)}"${node ? ` of ${node}` : ''}`;
  }

  /** Returns the visible SVG texts, with their rendered font sizes. */
  const svgTexts = (root) =>
    visible(root, 'text').map((element) => ({
      element,
      name: describe(element, element.textContent),
      box: inkOf(boxOf(element)),
      size: parseFloat(getComputedStyle(element).fontSize) * element.getScreenCTM().a,
    }));

  /** Returns the visible HTML text, line by line. */
  function htmlTexts(root) {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const range = new Range();
    const lines = [];
    while (walker.nextNode()) {
      const { data, parentElement: element } = walker.currentNode;
      if (!data.trim() || element instanceof SVGElement || !isVisible(element)) continue;
      range.selectNode(walker.currentNode);
      const size = parseFloat(getComputedStyle(element).fontSize);
      const name = describe(element, data);
      lines.push(...[...range.getClientRects()].map((box) => ({ element, name, size, box: inkOf(box) })));
    }
    return lines;
  }

  const overlaps = (kind, items) =>
    items.flatMap((a, i) =>
      items.slice(i + 1).flatMap((b) => (intersects(a.box, b.box) ? [`${kind}: ${a.name} and ${b.name}`] : [])),
    );

  const tooSmall = (texts, minimum = MIN_FONT_SIZE) =>
    texts
      .filter(({ size }) => size < minimum - 0.05)
      .map(({ name, size }) => `small text: ${name} is ${size.toFixed(1)} px`);

  function checkCards(stage) {
    const cards = visible(stage, '.node .card-frame').map((frame) => ({
      name: frame.closest('.node').dataset.node,
      box: boxOf(frame),
    }));
    if (cards.length === 0) return ['empty stage: no card is visible'];
    const clipped = cards.filter(({ box }) => !fits(box, boxOf(stage)));
    const clients = visible(stage, '.client-box').map((pill) => ({ name: 'a client', box: boxOf(pill) }));
    const halos = visible(stage, '.card-halo').map((halo) => ({ name: describe(halo, ''), box: boxOf(halo) }));
    return [
      ...overlaps('overlapping cards', cards),
      ...halos.flatMap((halo) => overlaps('overlapping cards', [halo, ...clients])),
      ...clipped.map(({ name }) => `clipped card: ${name}`),
    ];
  }

  function checkStageText(stage) {
    const shapes = visible(stage, SHAPES).map((shape) => ({
      owner: shape.closest(OBJECTS),
      name: describe(shape, shape.closest(OBJECTS).textContent),
      box: boxOf(shape),
    }));
    // A violation's red block deliberately replaces the part of its card that lies under it.
    const alarms = shapes.filter(({ owner }) => owner.matches('.card-alarm'));
    const texts = [...svgTexts(stage), ...htmlTexts(stage)].filter(
      ({ element, box }) => !alarms.some((alarm) => !alarm.owner.contains(element) && fits(box, alarm.box)),
    );
    const bounds = boxOf(stage);
    const faults = texts.flatMap(({ element, name, box }) => {
      if (!fits(box, bounds)) return [`clipped text: ${name} leaves the stage`];
      if (!(element instanceof SVGElement)) return [];
      // Timers are drawn in a layer of their own, in front of their cards.
      const owner = element.closest('.dial')
        ? shapes.find((shape) => shape.owner.matches('.node') && fits(box, shape.box))?.owner
        : element.closest(OBJECTS);
      return shapes.flatMap((shape) => {
        if (shape.owner === owner) {
          const isFramed = !element.closest('.client-word'); // A client's status is next to its box.
          return isFramed && !fits(box, shape.box) ? [`clipped text: ${name} leaves its frame`] : [];
        }
        const isCovered = !shape.owner.contains(element) && intersects(box, shape.box);
        return isCovered ? [`overlapping text: ${name} and ${shape.name}`] : [];
      });
    });
    return [...faults, ...overlaps('overlapping text', texts), ...tooSmall(texts)];
  }

  /** Returns whether an ancestor cuts off a line. Text that the reader can scroll down to is not cut off. */
  function isClipped({ element, box }, canScroll = true) {
    let scrolls = false;
    for (let parent = element; parent; parent = parent.parentElement) {
      const { display, overflowX, overflowY } = getComputedStyle(parent);
      if (display === 'contents') continue;
      scrolls ||= canScroll && (overflowY === 'auto' || overflowY === 'scroll');
      if (overflowX !== 'visible' && !fitsWidth(box, boxOf(parent))) return true;
      if (overflowY !== 'visible' && !scrolls && !fitsHeight(box, boxOf(parent))) return true;
    }
    return false;
  }

  function checkText(root) {
    // The text scrolls behind this hint.
    const texts = htmlTexts(root).filter(({ element }) => !element.matches('.more-choices'));
    const clipped = texts.filter((text) => isClipped(text)).map(({ name }) => `clipped text: ${name}`);
    return [...clipped, ...overlaps('overlapping text', texts), ...tooSmall(texts)];
  }

  /** Checks every stage on the page. Compare has two. */
  function stageFaults() {
    const stages = visible(document, '.stage-picture').map((picture) => picture.parentElement);
    if (stages.length === 0) return ['empty stage: no stage is visible'];
    return stages.flatMap((stage) => [...checkCards(stage), ...checkStageText(stage)]);
  }

  /** Checks the parts of the lesson pane one by one, because its text scrolls behind its buttons. */
  const paneFaults = () => visible(document, '#lesson > *, #violation, .stage-card > .state').flatMap(checkText);

  /** Checks that an open question shows its last choice, or says that more follow. */
  function choiceFaults() {
    const last = visible(document, '#lesson .choices > .choice').at(-1);
    if (!last) return [];
    const { top, height } = boxOf(last);
    const edge = boxOf(last.closest('.lesson-body')).bottom;
    const continues = visible(document, '.more-choices').some((hint) => boxOf(hint).bottom <= edge + TOLERANCE);
    return top + height / 2 < edge || continues ? [] : [`hidden choice: ${describe(last, last.textContent)}`];
  }

  /** Checks the whole projector view, which nobody can scroll. */
  function projectorFaults() {
    const texts = htmlTexts(document.body).filter(({ element }) => !element.closest('.skip, .projector-controls'));
    const cards = visible(document, '.node .card-frame').map((element) => ({
      element,
      name: element.closest('.node').dataset.node,
      box: boxOf(element),
    }));
    const clipped = [...texts, ...cards].filter((each) => isClipped(each, false));
    const shortened = visible(document, '.card-role').filter(({ textContent }) => textContent.includes('.'));
    return [
      ...stageFaults(),
      ...clipped.map(({ name }) => `clipped on the projector: ${name}`),
      ...shortened.map((role) => `shortened role: ${describe(role, role.textContent)}`),
      ...tooSmall(texts, MIN_PROJECTED_SIZE),
    ];
  }

  /** Checks that only the page scrolls, only down, and that this uncovers each matching element. */
  function reflowFaults(selector) {
    const panes = visible(document, '.stage-card, .lesson-body').filter(
      (pane) => pane.scrollHeight > pane.clientHeight + TOLERANCE,
    );
    const covered = visible(document, selector).filter((element) => {
      scrollBy(0, boxOf(element).top + boxOf(element).height / 2 - innerHeight / 2);
      const { x, y, width, height } = boxOf(element);
      return !element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    });
    return [
      ...(document.documentElement.scrollWidth > innerWidth ? ['the page scrolls sideways'] : []),
      ...panes.map((pane) => `scrolling pane: ${pane.className}`),
      ...covered.map((element) => `unreachable: ${describe(element, element.textContent)}`),
      ...paneFaults(),
    ];
  }

  const controls = () =>
    visible(document, CONTROLS)
      .filter((control) => !control.matches(NOT_CONTROLS))
      .map((control) => control.ariaLabel ?? control.textContent.trim());

  /** Returns the position and size of Next, or of the button that replaces it; null if it cannot be clicked. */
  function nextButton() {
    const [button] = visible(document, '.lesson-next');
    if (!button) return null;
    const { x, y, width, height } = boxOf(button);
    const isOnTop = button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    return isOnTop ? [x, y, width, height].map(Math.round) : null;
  }

  /** Waits for the end of the next frame. Resize observers redraw the stage after its animation frame callbacks. */
  const nextFrame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

  /** Waits until the current model is drawn, and skips to the end of all transitions. */
  async function settle() {
    await (window.raftviz?.settled() ?? nextFrame());
    await document.fonts.ready;
    await nextFrame();
    for (const animation of document.getAnimations()) {
      // Paused animations hold the messages in position.
      const isEndless = animation.effect.getComputedTiming().endTime === Infinity;
      if (animation.playState === 'running' && !isEndless) animation.finish();
    }
    // An overwritten cell is removed by its animation's finish event.
    if (document.querySelector('.card-cell:not([data-index], [data-range])')) await nextFrame();
  }

  /** Returns whether a step's side-by-side run has appeared, or disappeared if the step has none. */
  function isComparisonReady() {
    const stages = [...document.querySelectorAll('.stage-picture')].filter(
      (picture) => isVisible(picture) && picture.querySelector('.node'),
    );
    return stages.length > 1 === Boolean(raftviz.model().screen.beside);
  }

  /** Shows a step of the open lesson, counted from 0, and returns the arrangement of its cards. */
  async function visit(index) {
    raftviz.dispatch({ type: 'lessonStep', index });
    await settle();
    // The trail's code loads late, and at once only for a step that may have a trail.
    const isReady = () => isComparisonReady() && (index === 0 || raftviz.model().trail !== undefined);
    for (let frames = 0; frames < 600 && !isReady(); frames += 2) await settle();
    if (raftviz.model().screen.beside) await settle();
    return document.querySelector('#stage .stage-picture').dataset.arrangement;
  }

  /** Visits the given steps of the open lesson, counted from 0, and measures each. */
  async function walk(indexes) {
    const steps = [];
    for (const index of indexes) {
      const arrangement = await visit(index);
      // An observer shows the hint about more choices a frame after the layout.
      if (choiceFaults().length > 0) await settle();
      steps.push({
        index: raftviz.model().step,
        faults: [...stageFaults(), ...paneFaults(), ...choiceFaults()],
        arrangement,
        controls: controls(),
        next: nextButton(),
      });
    }
    return steps;
  }

  const fontSizes = () =>
    svgTexts(document.getElementById('stage')).map(({ element, size }) => [
      element.closest('[class]:not([class=""])').classList[0],
      size,
    ]);

  return {
    visible,
    fits,
    intersects,
    inkOf,
    paneFaults,
    settle,
    stageFaults,
    reflowFaults,
    projectorFaults,
    controls,
    fontSizes,
    visit,
    walk,
  };
})();
