/** Finds the point of a lesson's recap, and the step, that best match a search. */

/**
 * @typedef {object} Keyword A word of the search.
 * @property {Set<string>} forms The stems that it matches.
 * @property {number} weight Higher for a rarer word.
 */

/** @typedef {{quote?: string, step?: {number: number, title: string}}} Answer A weak match is left out. */

/**
 * The share of the search's weight that a point and a step must contain. A step needs more, because a wrong one is worse
 * than none. Below the best lesson, a step often has the same words by chance.
 */
const MIN_SHARES = { best: { point: 0.15, step: 0.5 }, other: { point: 0.25, step: 0.9 } };

/** How much a match in a step's title adds to its score. */
const TITLE_WEIGHT = 0.25;

/** BM25's `k`: the lower it is, the less a repeated word counts. */
const SATURATION = 0.5;

/**
 * Returns a lesson's answer to a search.
 * @param {import('./search_index.js').SearchDocument} lesson
 * @param {number} relevance The lesson's score, as a share of the best result's.
 * @param {Keyword[]} keywords
 * @param {(text: string) => string[]} stemsOf
 * @returns {Answer}
 */
export function findAnswer({ steps = [], recap = [] }, relevance, keywords, stemsOf) {
  const totalWeight = keywords.reduce((sum, { weight }) => sum + weight, 0);

  /** Returns the share of the search's weight that some stems contain. @param {string[]} stems */
  function shareIn(stems, saturation = 0) {
    let found = 0;
    for (const { forms, weight } of keywords) {
      const count = stems.filter((stem) => forms.has(stem)).length;
      if (count > 0) found += (weight * count) / (count + saturation);
    }
    return found / totalWeight;
  }

  /** Rates a step or a point. Words that are scattered over its paragraphs do not add to its `share`. @param {string[]} lines */
  function rate(lines) {
    const stems = lines.map(stemsOf);
    const share = Math.max(...stems.map((line) => shareIn([...stems[0], ...line])));
    return { share, score: share + shareIn(stems.flat(), SATURATION) + TITLE_WEIGHT * shareIn(stems[0]) };
  }

  /** Returns the index of the best passage, or -1 if all are weak. @param {string[][]} passages @param {number} minShare */
  function bestOf(passages, minShare) {
    const ratings = passages.map(rate);
    const [best] = ratings.filter(({ share }) => share >= minShare).sort((a, b) => b.score - a.score);
    return ratings.indexOf(best);
  }

  const minShares = relevance === 1 ? MIN_SHARES.best : MIN_SHARES.other;
  const index = bestOf(steps, minShares.step / relevance);
  return {
    quote: recap[bestOf(recap, minShares.point)]?.[0],
    step: index < 0 ? undefined : { number: index + 1, title: steps[index][0] },
  };
}
