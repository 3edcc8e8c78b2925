/** The part of Settings that needs a new cluster: the protocol, size, starting logs, seed and roles. */

import { attr, hide, html, text } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';
import { NODE_COUNTS } from '../../../queries/cluster/node_counts.js';
import { protocolNamed, usablePart } from '../../../queries/cluster/protocol.js';
import { PROTOCOLS } from '../../../queries/cluster/protocols.js';
import { urlOf } from '../../../lib/urls.js';
import { field, numberInput } from '../../../commands/forms.js';
import { defaultNodeIds, keptSettings } from './kept_settings.js';
import { setupFields } from './setup_fields.js';
import { offers } from '../../../queries/screen/offers.js';

const MAX_SEED = 999_999_999;

/** The protocols whose starting state can be entered at /possible (raftviz/course/possible/grid.py). */
const PROTOCOLS_WITH_GRID = ['raft', 'paxos'];

/**
 * Creates a titled group of radio buttons that look like a segmented control.
 * @param {'protocol'|'nodes'} name
 * @param {Array<[value: string|number, label: string|number]>} options
 * @param {string|number} current
 */
function choices(name, options, current) {
  const title = t(`header.new.${name}`);
  const radios = options.map(([value]) => html('input', { type: 'radio', name, value, checked: value === current }));
  const labels = radios.map((radio, i) => html('label', {}, [radio, html('span', { text: options[i][1] })]));
  return {
    root: html('div', { class: `sandbox-${name}` }, [
      html('p', { class: 'dropdown-title hint', text: title }),
      html('div', { class: 'segments', role: 'radiogroup', 'aria-label': title }, labels),
    ]),
    value: () => String(radios.find(({ checked }) => checked)?.value ?? current),
  };
}

/**
 * Creates the checkbox that carries the current run's changed rules into the new sandbox.
 * @param {Record<string, string>} rules
 */
function keepRulesField(rules) {
  const texts = Object.entries(rules).map(([name, expression]) => `${name}=${expression}`);
  const box = html('input', { type: 'checkbox', name: 'rules', value: texts.join(';'), checked: true });
  return { box, label: html('label', { class: 'tick' }, [box, html('span', { text: t('header.new.rules') })]) };
}

/**
 * Creates the form, set to the protocol and size of the current run.
 * @param {() => import('../../../types.js').Model} latest
 * @returns {HTMLFormElement}
 */
export function createSandboxForm(latest) {
  const model = latest();
  const nodes = choices(
    'nodes',
    NODE_COUNTS.map((count) => [count, count]),
    Math.min(Math.max(model.nodes.length, NODE_COUNTS[0]), Math.max(...NODE_COUNTS)),
  );
  const form = html('form', { class: 'dropdown-form', action: urlOf('/sandbox') }, [
    nodes.root,
    html('div', { class: 'sandbox-submit' }, [html('button', { class: 'primary', text: t('header.new') })]),
  ]);
  if (!offers(model, 'otherProtocols')) return form;

  const protocols = choices(
    'protocol',
    Object.values(PROTOCOLS).map(({ name }) => [name, t(`protocol.${name}`)]),
    model.protocol.name,
  );
  const about = html('p', { class: 'sandbox-about hint' });
  const seed = numberInput(null, MAX_SEED, { name: 'seed', step: 1, placeholder: t('header.new.random') });
  const givenLogs = html('a', { class: 'sandbox-logs', text: t('settings.logs') });
  const specific = html('div', { class: 'stack' });
  const current = html('p', { class: 'hint', text: t('header.seed', { seed: model.session.seed ?? '' }) });
  current.hidden = model.session.seed === undefined || !offers(model, 'settings');
  const settings = html('div', { class: 'rule-list stack' }, [specific, field(t('home.seed'), seed), current]);
  nodes.root.before(protocols.root, about);
  nodes.root.after(settings, givenLogs);

  const { rules } = model.view.options;
  const keep = keepRulesField(rules ?? {});
  settings.before(keep.label);

  function showProtocol() {
    const protocol = protocolNamed(protocols.value());
    keep.label.hidden = keep.box.disabled = !(rules && protocol.optionsWithRules);
    const usable = keep.box.checked && !keep.box.disabled ? usablePart(protocol, { rules }) : protocol;
    const options = protocol.name === model.protocol.name && offers(model, 'settings') ? model.view.options : undefined;
    const created = setupFields(usable, () => Number(nodes.value()), options);
    text(about, t(`home.protocol.${protocol.name}`));
    attr(givenLogs, 'href', urlOf(`/possible?protocol=${protocol.name}`));
    hide(givenLogs, !offers(model, 'pages') || !PROTOCOLS_WITH_GRID.includes(protocol.name));
    specific.replaceChildren(created.root);
    return created;
  }
  let fields = showProtocol();
  protocols.root.addEventListener('change', () => (fields = showProtocol()));
  keep.box.addEventListener('change', () => (fields = showProtocol()));
  nodes.root.addEventListener('change', () => fields.update());
  form.addEventListener('formdata', ({ formData }) => {
    if (!seed.value) formData.delete('seed');
    const kept = keptSettings(latest(), protocols.value(), defaultNodeIds(Number(nodes.value())));
    for (const [name, value] of [...kept, ...Object.entries(fields.parameters())]) formData.set(name, String(value));
  });
  return form;
}
