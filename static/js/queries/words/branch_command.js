/** Puts the commands in a branch's description into words. */

/** Returns a command's sentence. @param {import('../../types.js').Say} say @param {import('../../types.js').Model['explain']} explain */
export const commandText = (say, explain) =>
  explain({ seq: 0, time: 0, kind: say[0], node: null, cause: null, data: {}, changes: [], say })?.text ?? '';
