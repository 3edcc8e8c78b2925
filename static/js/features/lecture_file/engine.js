/** Lends an offline file's engine to its pages, and shows in the list what the file offers with or without it. */

import { prepareWorker, whenParsed } from '../../site/file_worker.js';
import { unpack } from './items.js';

/** @import { EngineProblem } from '../../lib/lecture_frame.js' */

/** Whether the file was written with the engine. The browser may not have read that far yet. */
export const hasEngine = document.body.hasAttribute('data-has-engine');

/** Fills in the license notices when they are first opened. */
function offerLicenses() {
  const details = document.getElementById('licenses');
  async function show() {
    await whenParsed();
    details?.querySelector('pre')?.append(await unpack(document.getElementById('engine-licenses')));
  }
  details?.addEventListener('toggle', show, { once: true });
}

/** Says in the list why the file is only a recording, and hides what needs the engine. @param {EngineProblem} problem */
function drawProblem(problem) {
  for (const each of /** @type {NodeListOf<HTMLElement>} */ (
    document.querySelectorAll('[data-problem], [data-sandbox]')
  )) {
    each.hidden = each.dataset.problem !== problem;
  }
}

/** Creates the owner of the engine. Python starts only when a page or `warmUp` asks for it. */
export function createFileEngine() {
  const worker = prepareWorker();
  /** @type {EngineProblem|null} */
  let problem = null;
  /** Whether the user has been shown the problem, in the list or in a lesson. */
  let isReported = false;

  /** Makes the file a recording until it is reloaded. @param {EngineProblem} cause */
  function giveUp(cause) {
    problem = cause;
    isReported = false;
    drawProblem(cause);
  }

  if (hasEngine) offerLicenses();
  else giveUp('missing');
  return {
    problem: () => problem,
    giveUp,
    isReported: () => isReported,
    markReported: () => void (isReported = true),
    /** @param {MessagePort} port */
    connect: (port) => void worker.connect(port),
    warmUp() {
      if (!problem) worker.warmUp();
    },
  };
}
