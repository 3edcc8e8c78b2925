/** The forms that the stage menu opens for the selected node, link, message or client. */

import { votersOf } from '../queries/cluster/quorums.js';
import { t } from '../lib/i18n.js';
import { forceForm } from './forced_cluster.js';
import { clockForm, createSelect, field, nodeChoiceForm, numberInput, readNumber } from './forms.js';
import { proposeForm } from './propose_form.js';
import { bugsForm, optionsForm } from './option_forms.js';

/** @import { Model } from '../types.js' */
/** @import { Form } from './forms.js' */
/** @typedef {(model: Model, id: string) => Form} MenuForm Describes a form for the selected object with this id. */

/** Maximum message delay and link latency, ms, matching the server. */
const MAX_DELAY_MS = 3_600_000;

/** Sets a link's latency, loss and duplication, in one or both directions. @type {MenuForm} */
function linkForm(model, id) {
  const [a, b] = id.split('>');
  const link = model.view.links[id];
  const latency = (link?.latency ?? model.session.timing.latency).map((us) => us / 1000);
  const [low, high] = latency.map((ms) => numberInput(ms, MAX_DELAY_MS));
  const [loss, duplication] = [link?.loss, link?.duplicate].map((share) =>
    numberInput(Math.round((share ?? 0) * 100), 100),
  );
  const direction = createSelect([
    ['both', t('act.way.both')],
    ['there', `${a} → ${b}`],
    ['back', `${b} → ${a}`],
  ]);
  return {
    fields: [
      field(t('act.way'), direction),
      field(t('form.least'), low),
      field(t('form.most'), high),
      field(t('form.loss'), loss),
      field(t('form.twice'), duplication),
    ],
    label: t('form.link.do'),
    read() {
      const [minLatency, maxLatency, lost, doubled] = [low, high, loss, duplication].map(readNumber);
      if (minLatency === null || maxLatency === null || minLatency > maxLatency)
        return t('form.latency.wrong', { most: MAX_DELAY_MS });
      if (lost === null || doubled === null) return t('form.share.wrong');
      const directions = [
        { from: a, to: b },
        { from: b, to: a },
      ].filter((_, i) => direction.value === 'both' || direction.value === ['there', 'back'][i]);
      return directions.map((each) => ({
        link: { ...each, latency: [minLatency, maxLatency], loss: lost / 100, duplicate: doubled / 100 },
      }));
    },
  };
}

/** Delays an in-flight message by a given number of milliseconds. @type {MenuForm} */
function delayForm(_, id) {
  const input = numberInput(50, MAX_DELAY_MS);
  return {
    fields: [field(t('form.delay'), input)],
    label: t('form.delay.do'),
    read() {
      const by = readNumber(input);
      return by === null
        ? t('form.delay.wrong', { most: MAX_DELAY_MS })
        : { delay: { messages: { id: Number(id) }, by } };
    },
  };
}

/** Transfers a node's leadership to one of the others. @type {MenuForm} */
function transferForm(model, id) {
  const others = createSelect(votersOf(model).filter((each) => each !== id));
  return nodeChoiceForm(t('form.to'), others, t('act.transfer.do'), (to) => ({ transfer: { to } }));
}

/** The items that open a form of the bottom bar: its button, and the command. @type {Record<string, string[]>} */
export const BAR_FORMS = {
  write: ['choose-write-tool', 'write'],
  read: ['choose-write-tool', 'read'],
  delete: ['choose-write-tool', 'delete'],
  retry: ['choose-write-tool', 'retry'],
  self: ['choose-write-tool', 'client'],
  side: ['sides-tool', 'partition'],
};

/** The forms that open inside the menu. @type {Record<string, MenuForm>} */
export const MENU_FORMS = {
  transfer: transferForm,
  clock: ({ view }, id) => clockForm(id, view.nodes[id]?.clock ?? 1),
  rules: optionsForm,
  force: forceForm,
  link: linkForm,
  delay: delayForm,
  propose: proposeForm,
  bugs: bugsForm,
};
