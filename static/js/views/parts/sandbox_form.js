/** The cluster menu's form, which opens a new sandbox with any protocol, size, seed, options, roles and bugs. */

import { html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { NODE_COUNTS } from '../../lib/node_counts.js';
import { protocolNamed, usablePart } from '../../lib/protocol.js';
import { PROTOCOLS } from '../../lib/protocols.js';
import { urlOf } from '../../lib/urls.js';
import { field, numberInput } from './forms.js';
import { bugFields, linkLeaseOptions, optionField } from './option_fields.js';
import { offeredOptions } from './options.js';
import { setupFields } from './setup_fields.js';

const MAX_SEED = 999_999_999;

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
    root: html('div', {}, [
      html('p', { class: 'dropdown-title hint', text: title }),
      html('div', { class: 'segments', role: 'radiogroup', 'aria-label': title }, labels),
    ]),
    value: () => String(radios.find(({ checked }) => checked)?.value ?? current),
  };
}

/**
 * Creates the fields for a protocol's options, cluster setup and bugs.
 * @param {import('../../lib/protocol.js').Protocol} protocol
 * @param {() => number} nodeCount
 */
function protocolFields(protocol, nodeCount) {
  const options = offeredOptions(protocol).map((option) => optionField(option));
  linkLeaseOptions(options.map(({ control }) => control));
  const setup = setupFields(protocol, nodeCount);
  const bugs = bugFields(protocol);
  const mistakes = html('details', { class: 'mistakes', hidden: Object.keys(protocol.mistakes).length === 0 }, [
    html('summary', { text: t('mistake.title') }),
    html('p', { class: 'tick-hint', text: t('mistake.about') }),
    bugs.root,
  ]);
  return {
    elements: [...options.map(({ label }) => label), setup.root, mistakes],
    update: setup.update,
    /** Makes the form's data hold only the choices that differ from the defaults. @param {FormData} data */
    write(data) {
      for (const { option, value } of options) {
        if (value() === (option.choices?.[0][0] ?? null)) data.delete(option.name);
      }
      for (const [name, value] of Object.entries(setup.parameters())) data.set(name, String(value));
      if (bugs.chosen().length > 0) data.set('bugs', bugs.chosen().join(','));
    },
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
 * @param {import('../../types.js').Model} model
 * @returns {HTMLFormElement}
 */
export function createSandboxForm(model) {
  const nodes = choices(
    'nodes',
    NODE_COUNTS.map((count) => [count, count]),
    Math.min(Math.max(model.nodes.length, NODE_COUNTS[0]), Math.max(...NODE_COUNTS)),
  );
  const form = html('form', { class: 'dropdown-group dropdown-form', action: urlOf('/sandbox') }, [
    nodes.root,
    html('div', { class: 'sandbox-submit' }, [html('button', { class: 'primary', text: t('header.new') })]),
  ]);
  if (model.session.program?.source === 'live') return form;

  const protocols = choices(
    'protocol',
    Object.values(PROTOCOLS).map(({ name }) => [name, t(`protocol.${name}`)]),
    model.protocol.name,
  );
  protocols.root.classList.add('sandbox-protocols');
  const about = html('p', { class: 'sandbox-about hint' });
  const seed = numberInput(null, MAX_SEED, { name: 'seed', step: 1, placeholder: t('header.new.random') });
  const specific = html('div', { class: 'stack' });
  const settings = html('details', { class: 'sandbox-settings', open: location.hash === '#setup' }, [
    html('summary', { text: t('header.new.options') }),
    html('div', { class: 'rule-list stack' }, [field(t('home.seed'), seed), specific]),
  ]);
  nodes.root.before(protocols.root, about);
  nodes.root.after(settings);

  const { rules } = model.view.options;
  const keep = keepRulesField(rules ?? {});
  settings.before(keep.label);

  function showProtocol() {
    const protocol = protocolNamed(protocols.value());
    keep.label.hidden = keep.box.disabled = !(rules && protocol.optionsWithRules);
    const usable = keep.box.checked && !keep.box.disabled ? usablePart(protocol, { rules }) : protocol;
    const created = protocolFields(usable, () => Number(nodes.value()));
    text(about, t(`home.protocol.${protocol.name}`));
    specific.replaceChildren(...created.elements);
    return created;
  }
  let fields = showProtocol();
  protocols.root.addEventListener('change', () => (fields = showProtocol()));
  keep.box.addEventListener('change', () => (fields = showProtocol()));
  nodes.root.addEventListener('change', () => fields.update());
  form.addEventListener('invalid', () => (settings.open = true), true);
  form.addEventListener('formdata', ({ formData }) => {
    if (!seed.value) formData.delete('seed');
    fields.write(formData);
  });
  return form;
}
