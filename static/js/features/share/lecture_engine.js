/** Gets the engine that ends a lecture's file. A server builds it at the first download, and a website has it as a file. */

import { describeError } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { isSite, urlOf } from '../../lib/urls.js';
import { post } from '../../site/post.js';

/** How often the page asks about a running build, ms. */
const POLL_INTERVAL = 500;

/**
 * Waits until the server has the engine, or has given up.
 * @param {(text: string) => void} onStep
 * @returns {Promise<{ready: boolean, problem?: import('../../types.js').ErrorInfo}>}
 */
async function awaitBuild(onStep) {
  let status = await post('/api/lecture/engine?retry=1');
  while (status.step) {
    /** @type {'download'|'compile'|'pack'} */
    const step = status.step;
    onStep(t(`offline.engine.step.${step}`));
    await new Promise((resume) => setTimeout(resume, POLL_INTERVAL));
    status = await post('/api/lecture/engine');
  }
  return status;
}

/**
 * Returns the engine's markup, or null and a warning that says why the file will be only a recording. A server that is
 * set up without the engine gives no warning.
 * @param {(text: string) => void} onStep Receives a description of the current step.
 * @returns {Promise<{engine: Blob|null, warning: string}>} Rejects with a user-facing message if the server is gone.
 */
export async function fetchEngine(onStep) {
  const { ready, problem } = isSite() ? { ready: true, problem: undefined } : await awaitBuild(onStep);
  if (!ready) return { engine: null, warning: problem ? describeError(problem) : '' };
  onStep(t('offline.engine.step.fetch'));
  const engine = await fetch(urlOf(isSite() ? '/engine/lecture.txt' : '/api/lecture/engine.txt'))
    .then((response) => (response.ok ? response.blob() : null))
    .catch(() => null);
  return { engine, warning: engine ? '' : t('offline.engine.lost') };
}
