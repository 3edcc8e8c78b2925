/** Encodes and decodes the topic of a "why?" question, which elements carry in their `data-ask` attribute. */

/** @typedef {'node'|'field'|'entry'|'pair'|'message'|'link'|'client'|'event'|'all'} Topic */

/**
 * Encodes the subject of a "why?" question as a string.
 * @param {Topic} topic
 * @param {...(string|number)} parts The topic's arguments. node, message, link, client: its id. field: node, field.
 *   entry: node, index. pair: node, key. event: its number. all: none, because it covers everything that is blocked.
 * @returns {string} The value for the `data-ask` attribute.
 */
export function whyTopic(topic, ...parts) {
  return JSON.stringify([topic, ...parts]);
}

/**
 * Decodes the subject of a "why?" question that `whyTopic` encoded.
 * @param {string} text A value returned by `whyTopic`.
 * @returns {[Topic, ...any[]]}
 */
export function parseTopic(text) {
  return JSON.parse(text);
}

/**
 * Returns the subject of a "why?" question about the selected object, encoded by `whyTopic`; null if nothing is
 * selected.
 * @param {import('../../types.js').Selection|null} selection
 * @returns {string|null}
 */
export function topicOfSelection(selection) {
  if (selection?.kind === 'entry') {
    const at = selection.id.lastIndexOf(':');
    return whyTopic('entry', selection.id.slice(0, at), Number(selection.id.slice(at + 1)));
  }
  if (selection?.kind === 'event') return whyTopic('event', Number(selection.id));
  return selection && whyTopic(selection.kind, selection.id);
}
