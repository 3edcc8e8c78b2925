/** Finds the pages of a deck again in its corrected PDF, by their text. */

/** Returns a line without its spaces, and with `#` for each number. @param {string} line */
const patternOf = (line) => line.replace(/\d+/g, '#').replace(/\s/g, '');

/**
 * Returns each page's text without the lines that most pages have. Such a footer holds the date and the slide's number,
 * so it changes on every page when one slide is inserted.
 * @param {string[]} texts
 */
function withoutFooters(texts) {
  const pages = texts.map((text) => text.split('\n'));
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const lines of pages) {
    for (const pattern of new Set(lines.map(patternOf))) counts.set(pattern, (counts.get(pattern) ?? 0) + 1);
  }
  const isFooter = (/** @type {string} */ line) => Number(counts.get(patternOf(line))) > Math.max(1, pages.length / 2);
  return pages.map((lines) => lines.filter((line) => !isFooter(line)).join(''));
}

/** Lists the numbers of the pages that have each text. @param {string[]} texts */
function numbersByText(texts) {
  /** @type {Map<string, number[]>} */
  const numbers = new Map();
  for (const [index, text] of texts.entries()) {
    const key = text.replace(/\s/g, '');
    numbers.set(key, [...(numbers.get(key) ?? []), index + 1]);
  }
  return numbers;
}

/**
 * Maps each earlier page's number to that of the page with the same text. If several pages share a text, they match
 * in order, but only if there are as many as before. Otherwise any match would be a guess.
 * @param {string[]} before
 * @param {string[]} after
 * @returns {[number, number][]}
 */
function matchTexts(before, after) {
  const now = numbersByText(after);
  return [...numbersByText(before)].flatMap(([text, numbers]) => {
    const found = now.get(text);
    return found?.length === numbers.length ? numbers.map((number, index) => [number, found[index]]) : [];
  });
}

/**
 * Returns the new number of each page that a corrected PDF still has.
 * @param {string[]} before The text of each page.
 * @param {string[]} after
 * @returns {Map<number, number>} The numbers count from 1.
 */
export function matchPages(before, after) {
  // A picture's only text may be its slide number, which says nothing about the picture.
  const exact = matchTexts(before, after).filter(([number]) => /\p{L}/u.test(before[number - 1]));
  return new Map([...matchTexts(withoutFooters(before), withoutFooters(after)), ...exact]);
}
