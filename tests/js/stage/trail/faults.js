// Checks a trail against the raw events of its run.

import { verdictOf } from '../../../../static/js/queries/cluster/messages.js';
import { wordingOf } from '../../../../static/js/stage/trail/labels.js';

/** Returns what the events up to the cursor say became of a message. */
function fateOf({ events, seq }, { id }) {
  const end = events.find(
    (each) =>
      each.seq <= seq &&
      each.changes.some(([path, value]) => path[0] === 'messages' && Number(path[1]) === id && value === null),
  );
  return { seq: end?.seq, fate: { message_delivered: 'delivered', message_dropped: 'lost' }[end?.kind] ?? 'flying' };
}

/** Lists how an exchange's label or arrows differ from what happened. */
function faultsOfExchange(model, exchange) {
  const { request, reply } = exchange;
  const { verdict, fate, entries } = wordingOf(exchange, model);
  const last = reply ?? request;
  const legs = [...new Set([request, last])];
  const carried = legs.flatMap(({ message }) => message.entries ?? []);
  const rules = {
    'a message has its fate': legs.every((leg) => fateOf(model, leg.message).fate === leg.fate),
    'a request has ended': request.fate !== 'flying',
    "the verdict is the reply's": verdict === (last.message.reply ? verdictOf(last.message, model.protocol) : null),
    'only a message that has not arrived has a note': Boolean(fate) === (last.fate !== 'delivered'),
    'the entries were sent': entries.every((entry) => carried.includes(entry)),
    'no arrow crosses a wall': legs.every(
      ({ isDrawn, why, message }) =>
        !isDrawn || why === 'cut' || !model.view.links[`${message.from}>${message.to}`]?.cut,
    ),
  };
  if (reply) {
    const [asked, answer] = [request.message, reply.message];
    rules['a reply returns'] = answer.type === asked.type && answer.from === asked.to && answer.to === asked.from;
    rules['a reply follows the delivery'] =
      request.fate === 'delivered' && fateOf(model, asked).seq < model.arrow(answer.id).sentSeq;
    rules["a reply repeats its request's fields"] =
      (answer.requestTerm ?? asked.term) === asked.term &&
      (answer.prevLogIndex ?? asked.prevLogIndex) === asked.prevLogIndex;
  }
  return Object.keys(rules).flatMap((rule) => (rules[rule] ? [] : `${rule}: message ${request.message.id}`));
}

/** Lists the rules that a trail breaks. */
export function faultsOf(model, { exchanges, receded }) {
  const pairs = new Set(exchanges.map(({ hub, peer }) => [hub, peer].sort().join()));
  return [
    ...exchanges.flatMap((each) => faultsOfExchange(model, each)),
    ...(pairs.size < exchanges.length ? ['a pair of nodes has two exchanges'] : []),
    ...(new Set(exchanges.map(({ hub }) => hub)).size > 2 ? ['there are more than two hubs'] : []),
    ...receded.flatMap((id) => (id in model.view.messages ? [] : `message ${id} recedes, but is not in flight`)),
  ];
}
