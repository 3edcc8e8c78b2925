/** Audits the recordings on standard input and prints the results, for tests/raft/prove_pseudocode.py. */

import { json } from 'node:stream/consumers';

import { audit, auditMutants } from './audit.js';

const recordings = await json(process.stdin);
console.log(JSON.stringify(process.argv.includes('--mutants') ? auditMutants(recordings) : recordings.map(audit)));
