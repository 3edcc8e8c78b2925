/** Ranks node steps, to find the one that a text and its trail are about. */

import { isCut } from '../../../queries/cluster/links.js';

/** @import { Algorithm, NodeStep, Row } from '../../../algorithm/types.js' */
/** @import { Model } from '../../../types.js' */

/**
 * Returns the cited lines that a step ran.
 * @param {Algorithm} algorithm
 * @param {Model} model
 * @param {NodeStep} step
 * @param {string[]} sources
 * @returns {Row[]}
 */
export function citedRows({ citedLines, trace }, model, step, sources) {
  const cited = citedLines(sources);
  return trace(model, step).rows.filter(({ line, state }) => state === 'ran' && cited.includes(line));
}

/** Returns whether the picture contradicts a step's message. @param {Model} model @param {NodeStep} step */
function isOutdated({ view }, { input: { kind, node, data } }) {
  if (kind !== 'message_delivered' || node === null) return false;
  return isCut(view.links, data.from, node) || [data.from, node].some((id) => view.nodes[id]?.crashed);
}

/**
 * Returns the index of the most relevant step. Each criterion breaks the ties of the one before it.
 * @param {Algorithm} algorithm
 * @param {Model} model
 * @param {NodeStep[]} steps
 * @param {string[]} sources
 */
export function mostRelevant(algorithm, model, steps, sources) {
  const markedNodes = model.screen.marked.map((each) => each.split(' ')[0]);
  const ranks = steps.map((step, index) => {
    const { rows } = algorithm.trace(model, step);
    const cited = citedRows(algorithm, model, step, sources);
    const score = algorithm.significance(step, rows);
    const criteria = [
      rows.some(({ bug }) => bug),
      cited.some(({ acted }) => acted),
      cited.length > 0,
      !isOutdated(model, step),
      score > 0,
      step.handler !== null,
      markedNodes.includes(String(step.input.node)),
      score,
      !step.input.data.reply,
      index,
    ];
    return criteria.map(Number);
  });
  ranks.sort((a, b) => a.map((value, i) => b[i] - value).find(Boolean) ?? 0);
  return ranks[0]?.at(-1) ?? 0;
}
