/** A plain sandbox's timing, matching the server. */

/** @type {import('../../types.js').Timing} */
export const DEFAULT_TIMING = { election_timeout: [150000, 300000], heartbeat: 50000, latency: [10000, 20000] };
