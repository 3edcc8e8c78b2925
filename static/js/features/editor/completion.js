/**
 * Autocompletion for lesson YAML. The context at the cursor is derived from indentation and braces, and the suggestions
 * come from the lesson JSON Schema.
 */

/** @typedef {Record<string, any>} Schema */

/**
 * @typedef {object} CursorContext
 * @property {Array<string|number>} path The path from the root: keys, and 0 for a list item.
 * @property {boolean} isKey Whether the cursor is in a key rather than a value.
 * @property {string} prefix The part of the key or value typed so far.
 * @property {string[]} existingKeys The keys already present in the mapping.
 */

/** @typedef {{label: string, detail: string, isKey: boolean, required: boolean}} Completion */

const KEY = /^([A-Za-z_][\w-]*):(?:\s|$)/;

/**
 * Parses one line of YAML into its indentation, list dashes, key and remaining text.
 * @param {string} line
 * @returns {{indent: number, items: number[], key: string|null, rest: string, at: number}} `items` holds the columns of
 *   the dashes; `at` is the column of the text after them.
 */
function parseLine(line) {
  let at = line.length - line.trimStart().length;
  const indent = at;
  const items = [];
  while (/^-(\s|$)/.test(line.slice(at))) {
    items.push(at);
    at += 1 + (line.slice(at + 1).match(/^\s*/)?.[0].length ?? 0);
  }
  const text = line.slice(at);
  const key = KEY.exec(text)?.[1] ?? null;
  return { indent, items, key, rest: key ? text.slice(key.length + 1).trimStart() : text, at };
}

/**
 * Finds the YAML path at a column from the indentation of the preceding lines.
 * @param {string[]} lines
 * @param {number} column
 * @param {boolean} isItem Whether a list item's dash is at the column.
 * @returns {{path: Array<string|number>, taken: string[]}}
 */
function blockPath(lines, column, isItem) {
  /** @type {Array<string|number>} */
  const path = [];
  const taken = [];
  let limit = column;
  let siblings = true;
  let inList = isItem; // A list's dashes may be in the same column as its key.
  for (const line of [...lines].reverse()) {
    if (!line.trim() || line.trimStart().startsWith('#')) continue;
    const { items, key, at } = parseLine(line);
    if (key && at === limit && siblings) taken.push(key);
    if (key && (at < limit || (inList && at === limit))) {
      path.unshift(key);
      limit = at;
      siblings = false;
      inList = false;
    }
    for (const dash of [...items].reverse()) {
      if (dash >= limit) continue;
      path.unshift(0);
      limit = dash;
      siblings = false;
      inList = true;
    }
    if (limit === 0 && !siblings && !inList) break;
  }
  return { path, taken };
}

/**
 * Finds the YAML path within the braces and brackets that are still open at the end of the text.
 * @param {string} text
 * @returns {{path: Array<string|number>, open: boolean, tail: string, taken: string[], brace: boolean}}
 */
function flowPath(text) {
  /** @type {Array<{brace: boolean, key: string|null, from: number, taken: string[]}>} */
  const stack = [];
  let quote = '';
  for (let i = 0; i < text.length; i += 1) {
    const char = text[i];
    const inner = stack.at(-1);
    if (quote) {
      if (char === quote) quote = '';
    } else if (char === '"' || char === "'") quote = char;
    else if (char === '{' || char === '[') stack.push({ brace: char === '{', key: null, from: i + 1, taken: [] });
    else if ((char === '}' || char === ']') && inner) stack.pop();
    else if (char === ',' && inner) {
      inner.key = null;
      inner.from = i + 1;
    } else if (char === ':' && inner && /[\s{[]|^$/.test(text[i + 1] ?? '') && inner.key === null) {
      inner.key = text.slice(inner.from, i).trim();
      inner.taken.push(inner.key);
      inner.from = i + 1;
    }
  }
  /** @type {Array<string|number>} */
  const path = [];
  for (const { brace, key } of stack) {
    if (!brace && key === null) path.push(0);
    else if (key !== null) path.push(...(brace ? [key] : [0, key]));
  }
  const last = stack.at(-1);
  return {
    path,
    open: stack.length > 0,
    tail: last ? text.slice(last.from).trimStart() : '',
    taken: last?.taken ?? [],
    brace: Boolean(last && last.key === null),
  };
}

/**
 * @param {string} text
 * @param {number} position
 * @returns {CursorContext|null} The completion context at the position; null in a comment or block scalar.
 */
export function contextAt(text, position) {
  const lines = text.slice(0, position).split('\n');
  const line = /** @type {string} */ (lines.pop());
  if (/(^|\s)#/.test(line)) return null;
  const { items, key, rest, at, indent } = parseLine(line);
  const outer = blockPath(lines, items[0] ?? at, items.length > 0);
  const above = [...lines].reverse().find((each) => each.trim());
  if (above && /[|>][+-]?\s*$/.test(above) && indent > parseLine(above).at) return null;
  const path = [...outer.path, ...items.map(() => 0)];
  if (key !== null) path.push(key);
  const inside = flowPath(key === null ? line.slice(at) : rest);
  if (inside.open) {
    return { path: [...path, ...inside.path], isKey: inside.brace, prefix: inside.tail, existingKeys: inside.taken };
  }
  if (key !== null) return { path, isKey: false, prefix: rest, existingKeys: [] };
  return { path, isKey: true, prefix: line.slice(at), existingKeys: items.length > 0 ? [] : outer.taken };
}

/**
 * Returns the alternatives that a JSON Schema allows, with `$ref`, `anyOf`, `oneOf` and `allOf` expanded.
 * @param {Schema} root
 * @param {Schema} schema
 * @returns {Schema[]}
 */
function alternatives(root, schema) {
  if (schema.$ref) {
    const target = String(schema.$ref)
      .split('/')
      .slice(1)
      .reduce((at, name) => at?.[name], /** @type {any} */ (root));
    return target ? alternatives(root, target) : [];
  }
  const choices = schema.anyOf ?? schema.oneOf ?? schema.allOf;
  return choices ? [schema, ...choices.flatMap((/** @type {Schema} */ each) => alternatives(root, each))] : [schema];
}

/**
 * @param {Schema} root
 * @param {Array<string|number>} path
 * @returns {Schema[]} All schemas that may apply to a value at this path.
 */
function schemasAt(root, path) {
  let here = alternatives(root, root);
  for (const step of path) {
    here = here
      .flatMap((schema) => {
        if (typeof step === 'number') return schema.items ? [schema.items] : [];
        if (schema.properties && Object.hasOwn(schema.properties, step)) return [schema.properties[step]];
        const patterns = Object.entries(schema.patternProperties ?? {}).filter(([pattern]) =>
          new RegExp(pattern, 'u').test(String(step)),
        );
        if (patterns.length > 0) return patterns.map(([, value]) => value);
        return typeof schema.additionalProperties === 'object' ? [schema.additionalProperties] : [];
      })
      .flatMap((schema) => alternatives(root, schema));
  }
  return here;
}

/**
 * Returns the keys or values that the lesson editor suggests at the cursor, based on the JSON Schema. Required keys
 * come first.
 * @param {Schema} root
 * @param {CursorContext} context
 * @param {string[]} nodes The names of the cluster's nodes.
 * @returns {Completion[]}
 */
export function suggestions(root, context, nodes = []) {
  /** @type {Map<string, Completion>} */
  const found = new Map();
  const add = (/** @type {Completion} */ each) => {
    // Descriptions are Markdown, but the list shows plain text.
    if (!found.has(each.label)) found.set(each.label, { ...each, detail: each.detail.replaceAll('`', '') });
  };
  for (const schema of schemasAt(root, context.path)) {
    if (context.isKey) {
      for (const [label, value] of Object.entries(/** @type {Record<string, Schema>} */ (schema.properties ?? {}))) {
        const alone = Object.keys(schema.properties).length === 1;
        add({
          label,
          detail: (alone && schema.description) || value.description || value.title || '',
          isKey: true,
          required: !alone && (schema.required ?? []).includes(label),
        });
      }
      if (schema.patternProperties || typeof schema.additionalProperties === 'object') {
        for (const label of nodes) add({ label, detail: '', isKey: true, required: false });
      }
      // The start of a list item may be a key or a value.
      if (context.path.at(-1) === 0) {
        for (const value of schema.enum ?? []) add({ label: String(value), detail: '', isKey: false, required: false });
      }
    } else {
      const values =
        schema.enum ?? ('const' in schema ? [schema.const] : schema.type === 'boolean' ? [true, false] : []);
      for (const value of values) {
        add({ label: String(value), detail: schema.description ?? '', isKey: false, required: false });
      }
      if (schema.type === 'string') {
        for (const label of nodes) add({ label, detail: '', isKey: false, required: false });
      }
    }
  }
  return [...found.values()]
    .filter(({ label, isKey }) => !isKey || !context.existingKeys.includes(label))
    .sort((a, b) => Number(b.required) - Number(a.required));
}

/** The keys whose values are command lists. */
export const COMMAND_LIST_KEYS = ['do', 'after', 'setup', 'solution'];

/**
 * @param {Schema} root
 * @param {CursorContext} context The context at which a command starts.
 * @param {string} command The command's name.
 * @param {string[]} nodes The names of the cluster's nodes.
 * @returns {string} A default argument that completes the command, such as "true" or a node name; empty if there is no
 *   default or the key is not a command.
 */
export function defaultValue(root, context, command, nodes) {
  const within = context.path.filter((step) => typeof step === 'string').at(-1);
  if (!COMMAND_LIST_KEYS.includes(String(within))) return '';
  const path = [...context.path, command];
  return suggestions(root, { path, isKey: false, prefix: '', existingKeys: [] }, nodes)[0]?.label ?? '';
}

/**
 * @param {string} text The lesson's YAML source.
 * @returns {string[]} The lesson's node names, either listed explicitly or generated from its node count.
 */
export function nodesOf(text) {
  const given = /^\s*(?:cluster:\s*\{\s*)?nodes:\s*(\d|\[[^\]]*\])/m.exec(text)?.[1] ?? '3';
  if (given.startsWith('[')) {
    return given
      .slice(1, -1)
      .split(',')
      .map((name) => name.trim().replace(/^["']|["']$/g, ''))
      .filter(Boolean);
  }
  return Array.from({ length: Number(given) }, (_, i) => `node${i + 1}`);
}
