/** Finds a lesson's top-level keys without the YAML parser, which would add 100 KB to every page that needs them. */

/** Matches the comments, code fence and `---` line before a lesson's first key or its opening brace. */
const PREAMBLE = /^\ufeff?(?:[^\S\n]*(?:(?:#|%|```|~~~).*|---(?:[^\S\n]+(?:#.*)?)?)?\r?\n)*[^\S\n]*/;

/** Matches a key, a quoted string, a comment or a bracket in YAML's flow style. */
const FLOW_TOKEN = /["']?(\w+)["']?\s*:|"(?:\\.|[^"\\])*"|\B'[^']*'|\s#.*|[[\]{}]|\w+/g;

/** @param {string} body A lesson in braces. */
function flowKeys(body) {
  const keys = [];
  let depth = 0;
  for (const match of body.matchAll(FLOW_TOKEN)) {
    const [token, key] = match;
    if (key && depth === 1) keys.push(match);
    else if (token === '{' || token === '[') depth += 1;
    else if (token === '}' || token === ']') depth -= 1;
  }
  return keys;
}

/** @param {string} body @param {string} indent That of the lesson's first key. */
const blockKeys = (body, indent) => [
  ...body.matchAll(new RegExp(`(?:^|\\n${indent})[\\u200b\\u2060\\ufeff]*["']?(\\w+)["']?\\s*:`, 'g')),
];

/**
 * Splits a lesson before its first key or opening brace, and finds its keys.
 * @param {string} source
 * @returns {{preamble: string, body: string, indent: string, isFlow: boolean, keys: Map<string, number>}} `keys` maps
 *   each lowercase key to the position in `body` after its colon.
 */
export function scanKeys(source) {
  const preamble = PREAMBLE.exec(source)?.[0] ?? '';
  const body = source.slice(preamble.length);
  const indent = preamble.slice(preamble.lastIndexOf('\n') + 1).replace('\ufeff', '');
  const isFlow = body.startsWith('{');
  const matches = isFlow ? flowKeys(body) : blockKeys(body, indent);
  const keys = new Map(matches.map((match) => [match[1].toLowerCase(), Number(match.index) + match[0].length]));
  return { preamble, body, indent, isFlow, keys };
}
