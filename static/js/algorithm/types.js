/** The types of a protocol's pseudocode, and of the marks that one node step puts on it. */

/**
 * @typedef {import('../types.js').WireEvent} WireEvent
 * @typedef {import('../types.js').Entry} Entry
 * @typedef {Pick<import('../types.js').Model, 'event' | 'viewAt'>} Run
 * @typedef {import('./evidence.js').Evidence} Evidence
 * @typedef {{en: string, zh: string}} Text
 * @typedef {string | number | boolean | null} Value
 * @typedef {Value | any[]} Tree A constant, a name, or an operator followed by its operands.
 */

/**
 * @typedef {object} Line A line of a handler, as declared in a protocol's `pseudocode.py`.
 * @property {string} id Unique in its handler.
 * @property {'do' | 'persist' | 'set' | 'check' | 'if' | 'else if' | 'else' | 'for'} kind
 * @property {string[]} cites Places in the paper.
 * @property {Text} text `{test}` stands for the expression, and asterisks surround the action.
 * @property {string} test The expression, or ''.
 * @property {Tree} tree The parsed expression.
 * @property {number} depth
 * @property {string} rule The rule that changes the line, or ''.
 * @property {string} option The option that adds the line, or ''.
 * @property {boolean} aside Whether the line is raftviz's own choice.
 */

/** @typedef {{id: string, title: Text, heading: Text | null, lines: Line[]}} Handler */

/**
 * @typedef {object} Page
 * @property {Text} title
 * @property {Text[]} intro
 * @property {{label: Text, text: Text}[]} state A node's state, and the fields of the RPCs.
 * @property {Handler[]} handlers
 * @property {{name: string, text: Text}[]} names The names that the paper does not define.
 * @property {{label: Text, text: Text}[]} closing
 */

/**
 * @typedef {object} NodeStep One input to a node, and what the node did with it.
 * @property {WireEvent} input
 * @property {WireEvent[]} events
 * @property {Handler | null} handler Null if the input is not on the page.
 * @property {'complete' | 'partial' | 'unsaved' | 'aborted' | 'unknown'} progress A step is `partial` if it continues
 *   after the limit, `unsaved` until a write reaches the disk, and `aborted` if the node stopped. Its progress is
 *   `unknown` if no later event is loaded.
 */

/**
 * @typedef {object} Reading What a step's events say about a line.
 * @property {boolean} [outcome] Whether its condition held or its action happened; absent if no event tells.
 * @property {boolean} [isWitnessed] Whether an event proves that the node got this far.
 * @property {Record<string, Value>} [scope] The values of the names that are specific to the line.
 * @property {Value} [value] The variable's value after an assignment.
 * @property {number} [floor] The earlier value of a variable that never decreases.
 * @property {boolean} [isIdle] Whether there was nothing to do.
 * @property {boolean} [isPartial] Whether some peer has not been sent its request.
 * @property {boolean} [isLast] Whether the handler ends here, as the line says.
 * @property {boolean} [exits] Whether the handler ends here for a reason that is not on the page.
 * @property {boolean} [differs] Whether the action differs from the printed one.
 * @property {Record<string, boolean>} [bugs] Whether each bug, if injected, would explain a departure.
 * @property {boolean} [lacksValues] Whether the expression needs events that are not loaded.
 * @property {Pick<Row, 'conflict' | 'reports' | 'picked' | 'isRoutine'>} [details] What the row shows if the line ran.
 */

/**
 * @typedef {object} Definition What a protocol supplies to have its page marked.
 * @property {Page} page
 * @property {(step: Pick<NodeStep, 'input' | 'events'>, run: Run) => string | null} handlerId
 * @property {(event: WireEvent) => boolean} isWrite Whether an event changes persistent state.
 * @property {(handler: string, evidence: Evidence) => HandlerReading} read
 * @property {(evidence: Evidence) => boolean} mayDepart Whether the node's setup can explain a missing action.
 * @property {(evidence: Evidence) => boolean} [holdsRequest] Whether the node takes a client request without any event.
 */

/**
 * @typedef {object} HandlerReading
 * @property {Record<string, Reading>} lines The readings by line id. A line without one is left out.
 * @property {Record<string, Value>} scope The values of the names that the lines share.
 */

/**
 * @typedef {object} Algorithm A protocol's page, and the functions that mark it.
 * @property {Page} PAGE
 * @property {(sources: string[]) => Line[]} citedLines
 * @property {(run: Run, seq: number, limit: number) => NodeStep | null} stepOf
 * @property {(run: Run, from: number, to: number) => NodeStep[]} stepsBetween
 * @property {(run: Run, step: NodeStep) => {rows: Row[], also: WireEvent[]}} trace
 * @property {(step: NodeStep, rows: Row[]) => number} significance Ranks steps; 0 if the step changed nothing.
 */

/**
 * @typedef {object} Report What a promise said that its sender had accepted.
 * @property {string} node
 * @property {number} ballot Zero if it had accepted nothing.
 * @property {Entry | null} entry
 * @property {boolean} isHighest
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
 * @property {boolean} [isAltered] Whether the node was right to run the line, but did more or less than it says.
 * @property {string} [bug] The injected bug that breaks this line.
 * @property {{text: string, filled?: string}} [changed] A changed rule, and its values if it ran.
 * @property {{index: number, own: number, sent: number}} [conflict] The first conflict's terms.
 * @property {Report[]} [reports] The reports from which the line picks a value.
 * @property {Entry} [picked] The entry that the line picked.
 * @property {boolean} [isRoutine] Whether the line's test is incidental to the step, and so does not explain it.
 */

export {};
