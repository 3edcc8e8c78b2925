/** Evaluates the pseudocode's parsed expressions. */

/** @import { Tree, Value } from './types.js' */

/** @type {Record<string, (...operands: any[]) => Value>} The operators, named as in Python's `ast`. */
const OPERATORS = {
  And: (...operands) => operands.every(Boolean),
  Or: (...operands) => operands.some(Boolean),
  Not: (a) => !a,
  Eq: (a, b) => a === b,
  Lt: (a, b) => a < b,
  LtE: (a, b) => a <= b,
  Gt: (a, b) => a > b,
  GtE: (a, b) => a >= b,
  Add: (a, b) => a + b,
  Sub: (a, b) => a - b,
  Div: (a, b) => a / b,
  min: Math.min,
};

/**
 * Returns an expression's result, and the values of the names in it.
 * @param {Tree} tree
 * @param {Record<string, Value>} scope
 */
export function evaluate(tree, scope) {
  /** @type {Record<string, Value>} */
  const values = {};
  /** @type {(part: Tree) => Value} */
  const visit = (part) => {
    if (Array.isArray(part)) return OPERATORS[part[0]](...part.slice(1).map(visit));
    if (typeof part !== 'string') return part;
    values[part] = scope[part];
    return scope[part];
  };
  return { result: visit(tree), values };
}
