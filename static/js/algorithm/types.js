/** The types of Raft's pseudocode, and of the marks that one node step puts on it. */

/**
 * @typedef {import('../types.js').WireEvent} WireEvent
 * @typedef {Pick<import('../store/model.js').Model, 'event' | 'viewAt'>} Run
 * @typedef {{en: string, zh: string}} Text
 * @typedef {string | number | boolean | null} Value
 * @typedef {Value | any[]} Tree A constant, a name, or an operator followed by its operands.
 */

/**
 * @typedef {object} Line A line of a handler, as declared in `raftviz/raft/pseudocode.py`.
 * @property {string} id Unique in its handler.
 * @property {'do' | 'persist' | 'set' | 'check' | 'if' | 'else if' | 'for'} kind
 * @property {string[]} cites Places in Figure 2, such as "Leaders 4".
 * @property {Text} text `{test}` stands for the expression, and asterisks surround the action.
 * @property {string} test The expression, or ''.
 * @property {Tree} tree The parsed expression.
 * @property {number} depth
 * @property {string} rule The rule that changes the line, or ''.
 * @property {string} option The option that adds the line, or ''.
 */

/** @typedef {{id: string, title: Text, lines: Line[]}} Handler */

/**
 * @typedef {object} Page
 * @property {Text[]} intro
 * @property {{label: Text, text: Text}[]} state A node's state, and the fields of the RPCs.
 * @property {Handler[]} handlers
 * @property {{name: string, text: Text}[]} names The names that Figure 2 does not define.
 */

/**
 * @typedef {object} NodeStep One input to a node, and what the node did with it.
 * @property {WireEvent} input
 * @property {WireEvent[]} events
 * @property {Handler | null} handler Null if the input is not part of basic Raft.
 */

/**
 * @typedef {object} Row A line with its marks.
 * @property {Line} line
 * @property {'ran' | 'skipped' | 'waiting' | 'pending'} state A line is `waiting` for a stalled
 *   disk, and `pending` if the step was read only up to an earlier event.
 * @property {boolean} acted Whether the line's action happened.
 * @property {Record<string, Value>} [values] The values of the expression's names.
 * @property {Value} [result] The value of the printed expression.
 * @property {Value} [actual] What an assignment really gave, if it departs.
 * @property {boolean} [departs] Whether the node did something other than the printed line.
 * @property {string} [bug] The injected bug that breaks this line.
 * @property {{text: string, filled?: string}} [changed] A changed rule, and its values if it ran.
 * @property {{index: number, own: number, sent: number}} [conflict] The first conflict's terms.
 */

export {};
