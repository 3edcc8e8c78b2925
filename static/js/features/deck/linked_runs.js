/** Finds the runs that a deck's links and written addresses ask for. */

import { messageOf } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { isTypedLesson } from '../../lib/typed_lesson.js';
import { linkedEdition } from '../../queries/lesson/lesson_editions.js';
import { DRAFT_PREFIX } from '../../queries/lesson/lesson_plan.js';
import { listMyLessons } from '../../saved/lesson_index.js';
import { postPatiently } from '../../site/post.js';
import { readLessonToRun } from '../publish/lesson_link.js';
import { parseRunFragment, unpack } from '../share/packing.js';
import { addressesOn, parseAddress } from './addresses.js';
import { isSameContent } from './placements.js';
import { fetchEditionSteps, fetchOutline, recordLesson, sourceOf } from './run_content.js';

/** @import { Target } from './addresses.js' */
/** @import { Placement } from './placements.js' */
/** @import { Content, Outline } from './run_content.js' */

/**
 * @typedef {object} Course
 * @property {(id: string) => boolean} isOffered Whether the course has a lesson.
 * @property {string} editions The ids of the lessons' earlier editions, separated by spaces.
 */

/** @typedef {{content: Content, outline: Outline, step: number}} Linked `step` counts from 1. */

/** Removes the comments in which publishing notes the release, and the fixes that a lesson runs with. */
const withoutReleaseLines = (/** @type {string} */ source) => source.replace(/^# raftviz-.*/gm, '').trim();

/**
 * Finds the own lesson from which a link was published. Unlike the link, it has the presenter notes.
 * @param {string} source
 * @returns {Promise<Content|null>}
 */
async function findOriginal(source) {
  const { readHeader } = await import('../../lib/lesson_header.js');
  const { slug } = readHeader(source);
  for (const { id } of listMyLessons().filter((each) => each.slug === slug)) {
    const content = { lesson: `${DRAFT_PREFIX}${id}` };
    // An own lesson that no longer runs is not the published one.
    const published = await sourceOf(content)
      .then((text) => postPatiently('/api/publish', text))
      .catch(() => null);
    if (published && withoutReleaseLines(published.source) === withoutReleaseLines(source)) return content;
  }
  return null;
}

/** Decodes the saved run in a link. @param {string|null} packed */
const unpackRun = (packed) => unpack(packed ?? '').catch(() => Promise.reject(new Error(t('run.damaged'))));

/**
 * Returns what an address shows. Rejects with a user-facing message if that cannot be a run.
 * @param {Target} target
 * @param {Course} course
 * @returns {Promise<Content>}
 */
async function contentOf({ kind, id = '', url: { hash, search } }, { isOffered }) {
  if (kind === 'room') throw new Error(t('deck.link.room'));
  if (kind === 'sandbox') return { sandbox: search.slice(1) };
  if (kind === 'lesson') {
    if (!isOffered(id)) throw new Error(t('deck.link.unknown', { id: id.slice(0, 60) }));
    return { lesson: id };
  }
  if (!hash) throw new Error(t('deck.link.cut'));
  if (kind === 'run') return { source: await recordLesson({ session: await unpackRun(parseRunFragment(hash)) }) };
  const draft = await readLessonToRun(hash);
  const packed = isTypedLesson(hash) ? null : new URLSearchParams(hash.slice(1)).get('s');
  if (packed !== null) return { source: await recordLesson({ session: await unpackRun(packed), draft }) };
  return (await findOriginal(draft)) ?? { source: draft };
}

/**
 * Returns the step that an address names, or 0. An event counts in the link's edition of the lesson. Every edition has
 * the same step numbers, so the run can be the current one, which is the only one that the file's engine can repeat.
 * @param {Target} target
 * @param {Outline['steps']} steps
 * @param {Course} course
 */
async function stepOf({ id, url: { searchParams } }, steps, { editions }) {
  const [step, event] = ['step', 'event'].map((name) => Number.parseInt(searchParams.get(name) ?? '') || 0);
  if (step || !event) return step;
  const edition = linkedEdition({ lesson: id, event: String(event), editions }, searchParams);
  return (edition ? await fetchEditionSteps(edition) : steps).findIndex(({ end }) => event <= end) + 1;
}

/**
 * Returns the run that an address shows, and the step at which it opens.
 * @param {string} address
 * @param {Course} course
 * @returns {Promise<Linked>} Rejects with a user-facing message.
 */
export async function readAddress(address, course) {
  const target = parseAddress(address);
  if (!target) throw new Error(t('deck.link.foreign'));
  const content = await contentOf(target, course);
  const outline = await fetchOutline(content);
  const { steps, title } = outline;
  if (steps.length === 0) return { content, outline, step: 1 };
  const step = await stepOf(target, steps, course);
  if (step > steps.length) throw new Error(t('deck.link.step', { title, step, count: steps.length }));
  return { content, outline, step: Math.max(1, step) };
}

/**
 * Adds the run of a link. It starts at the link's step. It ends at a second link to its lesson on the same page, or
 * else before the step at which the deck returns to the lesson.
 * @param {Placement[]} runs Those of the earlier links.
 * @param {number} page
 * @param {string} address
 * @param {Linked} linked
 */
function addRun(runs, page, address, { content, outline, step }) {
  const earlier = runs.findLast((run) => isSameContent(run, content));
  if (earlier?.page === page) {
    const steps = [earlier.first, earlier.last ?? earlier.first, step];
    if (step !== earlier.first) Object.assign(earlier, { first: Math.min(...steps), last: Math.max(...steps) });
    earlier.links.push(address);
    return;
  }
  if (earlier && earlier.first < step) earlier.last ??= step - 1;
  runs.push({ ...content, title: outline.title, page, first: step, links: [address] });
}

/**
 * Returns a deck's runs, and why any other address of raftviz gives none. An address that stays on the next page, as in
 * an overlay, counts only on its last page.
 * @param {{text: string, links: {url: string}[]}[]} pages
 * @param {Course} course
 * @param {AbortSignal} signal
 * @returns {Promise<{runs: Placement[], problems: string[]}>}
 */
export async function findRuns(pages, course, signal) {
  const addresses = pages.map((page) => addressesOn(page, course.isOffered));
  /** @type {Placement[]} */
  const runs = [];
  const problems = [];
  for (const [index, found] of addresses.entries()) {
    const page = index + 1;
    for (const { address, isWritten } of found) {
      if (addresses[index + 1]?.some((each) => each.address === address)) continue;
      signal.throwIfAborted();
      try {
        addRun(runs, page, address, await readAddress(address, course));
      } catch (error) {
        const isLong = ['run', 'published'].includes(parseAddress(address)?.kind ?? '');
        const problem = isWritten && isLong ? t('deck.link.written') : messageOf(error);
        problems.push(t('deck.problem', { page, problem }));
      }
    }
  }
  return { runs, problems };
}
