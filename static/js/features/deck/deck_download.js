/** Downloads a deck with its runs. The teacher's copy also records the layout, which saved/lecture_file.js reads. */

import { messageOf } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { deckLessons, downloadDeck } from './deck_file.js';
import { sourceOf } from './run_content.js';

/** @import { FileDeck } from '../../saved/lecture_file.js' */
/** @import { DeckPage, DeckRun } from './deck_file.js' */
/** @import { Layout, Placement } from './placements.js' */

/** Returns a deck's title, which is its file name without the extension. @param {Layout} layout */
export const titleOfDeck = ({ name }) => name.replace(/\.pdf$/i, '') || name;

/**
 * Returns a run as the file takes it, with the latest text of an own lesson.
 * @param {Placement} placement
 * @returns {Promise<DeckRun>}
 */
async function toFileRun(placement) {
  const { title, page, first, last, sandbox, lesson } = placement;
  const position = { title, page: Number(page) };
  if (sandbox !== undefined) return { ...position, sandbox };
  const source = await sourceOf(placement).catch((error) => {
    throw new Error(t('offline.failed', { title, error: messageOf(error) }));
  });
  return { ...position, first, last, ...(source === undefined ? { id: lesson } : { source }) };
}

/**
 * Returns the record of a layout, in which each run names its lesson by its index in the file.
 * @param {Layout} layout
 * @param {DeckRun[]} fileRuns
 * @returns {FileDeck}
 */
function toRecord({ name, texts, runs, removedLinks }, fileRuns) {
  const lessons = /** @type {Partial<DeckRun>[]} */ (deckLessons(fileRuns));
  const recorded = runs.map(({ title, first, last, links, isByHand, sandbox }, index) => {
    const { id, source, page } = fileRuns[index];
    const lesson = lessons.findIndex((each) => each.id === id && each.source === source);
    return {
      title,
      page,
      first,
      last,
      links,
      isByHand,
      ...(sandbox === undefined ? { lesson } : { sandbox }),
    };
  });
  return { name, texts, runs: recorded, removedLinks };
}

/**
 * Returns the layout that a teacher's copy records.
 * @param {FileDeck} record
 * @param {string[]} lessons What each of the file's lessons is now called in a lecture.
 * @returns {Layout}
 */
export function fromRecord({ name, texts, runs, removedLinks }, lessons) {
  const placements = runs.map(({ lesson, sandbox, title, page, first, last, links, isByHand }) => {
    const content = sandbox === undefined ? { lesson: lessons[Number(lesson)] } : { sandbox };
    return { ...content, title, page, first, last, links, isByHand };
  });
  return { name, texts, runs: placements, removedLinks };
}

/**
 * Creates a deck's file and saves it.
 * @param {Layout} layout
 * @param {DeckPage[]} pdfPages
 * @param {Omit<Parameters<typeof downloadDeck>[0], 'title'|'pages'|'runs'>} options
 * @returns {ReturnType<typeof downloadDeck>} Rejects with a user-facing message.
 */
export async function downloadLayout(layout, pdfPages, options) {
  const count = layout.runs.filter(({ page }) => page === null).length;
  if (count > 0) throw new Error(t('deck.unplaced.first', { count }));
  const runs = await Promise.all(layout.runs.map(toFileRun));

  /** Returns the run that a link opens: the next one that has it, or else the last. @param {string} url @param {number} page */
  function findLinked(url, page) {
    const linked = runs.filter((_, index) => layout.runs[index].links.includes(url)).sort((a, b) => a.page - b.page);
    return linked.find((run) => run.page >= page) ?? linked.at(-1);
  }

  const pages = pdfPages.map((page, index) => ({
    ...page,
    links: page.links.map((link) => ({ ...link, run: findLinked(link.url, index + 1) })),
  }));
  const deck = options.isForTeacher ? toRecord(layout, runs) : undefined;
  return downloadDeck({ ...options, title: titleOfDeck(layout), pages, runs, deck });
}
