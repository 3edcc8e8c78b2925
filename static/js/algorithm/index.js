/** Raft's pseudocode, and the lines that a node ran. Load this module with `import()` on first use. */

export { citedLines } from './citations.js';
export { PAGE } from './page.js';
export { stepOf, stepsBetween } from './steps.js';
export { trace } from './trace.js';
