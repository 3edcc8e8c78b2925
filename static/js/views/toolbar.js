/**
 * The toolbar above the stage, and the button that opens the full command form.
 *
 * @module views/toolbar
 */

import { attr, hide, html, text } from '../lib/dom.js';
import { milliseconds } from '../lib/format.js';
import { fetchWhenIdle } from '../lib/idle.js';
import { nonDefaultName } from '../lib/protocol.js';
import { t } from '../lib/i18n.js';
import { icon } from './parts/icons.js';
import { currentConfiguration } from './parts/roles.js';

/** @typedef {import('../types.js').Model} Model */
/** @typedef {import('../types.js').Tool} Tool */

/** @type {ReadonlyArray<Tool>} */
const TOOLS = ['select', 'cut', 'isolate', 'crash', 'write'];

/** Tools that students get when the class is allowed to act. Each is named after its command. */
const CLASS_TOOLS = ['cut', 'isolate', 'crash'];

/** Frames between clock updates during playback, so that it stays readable. */
const CLOCK_FRAMES = 6;

/**
 * Creates the toolbar above the cluster view, with the button that opens the command form.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createToolbar(root, dispatch) {
  const time = html('span');
  const clock = html('p', { class: 'stage-clock' }, [
    html('span', { class: 'stage-clock-name', text: `${t('stage.clock')} ` }),
    time,
  ]);
  const buttons = TOOLS.map((tool) =>
    html(
      'button',
      {
        class: 'tool soft',
        type: 'button',
        'data-tool': tool,
        'aria-label': t(`tool.${tool}`),
        onclick: () => dispatch({ type: 'tool', tool }),
      },
      [
        icon(tool),
        html('span', { text: t(`tool.${tool}`), 'data-short': tool === 'cut' ? t('tool.cut.short') : null }),
      ],
    ),
  );
  const more = html(
    'button',
    {
      class: 'tool soft',
      type: 'button',
      'data-tool': 'act',
      'aria-label': t('tool.act'),
      'aria-expanded': 'false',
      'aria-controls': 'acts',
      onclick: () => toggleCommandForm(),
    },
    [icon('act'), html('span', { text: t('tool.act') })],
  );
  const tools = html('div', { class: 'tools', role: 'toolbar', 'aria-label': t('tool.title') }, [...buttons, more]);
  let commandSent = false;
  // Phones have no space for this button in its usual spot next to the branches.
  const compare = html(
    'button',
    {
      class: 'tool soft compare-tool',
      type: 'button',
      'aria-haspopup': 'dialog',
      'aria-label': t('transport.compare'),
      title: t('transport.compare.hint'),
      onclick: () => dispatch({ type: 'compare' }),
    },
    [icon('compare'), html('span', { text: t('transport.compare') })],
  );
  const sheet = html('div', { class: 'acts', id: 'acts', hidden: true, role: 'dialog', 'aria-label': t('act.title') });
  /** @type {import('./parts/command_form.js').CommandForm|null} */
  let acts = null;
  const form = fetchWhenIdle(async () => {
    const { createCommandForm } = await import('./parts/command_form.js');
    acts = createCommandForm((action) => {
      commandSent = action.type === 'command';
      dispatch(action);
    });
    sheet.append(acts.root);
    return acts;
  });
  const joint = html('span', { class: 'stage-joint', hidden: true }, [
    html('span', { text: t('stage.joint') }),
    'C',
    html('sub', { text: 'old,new' }),
  ]);
  const heading = html('h2', { class: 'eyebrow' });
  root.append(
    html('div', { class: 'stage-title' }, [html('div', { class: 'stage-what' }, [heading, joint]), clock]),
    tools,
    compare,
    sheet,
  );

  tools.addEventListener('keydown', (event) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    const all = [...buttons, more];
    const at = all.indexOf(/** @type {HTMLButtonElement} */ (document.activeElement));
    all[(at + step + all.length) % all.length].focus();
    event.preventDefault();
    event.stopPropagation();
  });
  sheet.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape') return;
    toggleCommandForm(false);
    more.focus();
    event.stopPropagation();
  });
  document.addEventListener('pointerdown', (event) => {
    if (!sheet.hidden && event.target instanceof Node && !root.contains(event.target)) toggleCommandForm(false);
  });

  /**
   * @param {boolean} [open]
   * @param {string} [act] The command to preselect.
   */
  function toggleCommandForm(open = Boolean(sheet.hidden), act) {
    sheet.hidden = !open;
    attr(more, 'aria-expanded', open ? 'true' : 'false');
    commandSent = false;
    if (!open && lastModel?.tool === 'write') dispatch({ type: 'tool', tool: 'select' });
    if (open && lastModel?.selection) dispatch({ type: 'select', selection: null });
    if (!open) return;
    form().then(
      (loadedForm) => {
        if (sheet.hidden || !lastModel) return;
        if (act) loadedForm.choose(act);
        loadedForm.update(lastModel);
        sheet.querySelector('select')?.focus();
      },
      () => toggleCommandForm(false),
    );
  }

  /** @param {Model} model */
  function drawJoint(model) {
    const configuration = currentConfiguration(model);
    const old = configuration?.old ?? [];
    hide(joint, old.length === 0);
    attr(
      joint,
      'title',
      old.length > 0 && configuration
        ? t('stage.joint.hint', {
            old: old.join(t('comma.list')),
            members: configuration.members.join(t('comma.list')),
          })
        : null,
    );
  }

  /** @type {Model|null} */
  let lastModel = null;
  let frames = 0;
  return {
    update(model) {
      const previous = lastModel;
      lastModel = model;
      frames += 1;
      if (previous?.protocol !== model.protocol) {
        const protocol = nonDefaultName(model.protocol);
        text(heading, protocol ?? t('stage.title'));
        attr(heading, 'data-protocol', protocol !== null);
      }
      if (!model.playing || frames % CLOCK_FRAMES === 0) text(time, milliseconds(model.time));
      if (previous?.classroom !== model.classroom || previous.role !== model.role) {
        const viewerCanAct = model.role === 'viewer' && CLASS_TOOLS.some(model.may);
        attr(root, 'data-role', viewerCanAct ? 'class' : model.role);
        for (const each of [...buttons, more]) {
          const tool = String(each.getAttribute('data-tool'));
          hide(each, viewerCanAct && tool !== 'select' && !(CLASS_TOOLS.includes(tool) && model.may(tool)));
        }
      }
      if (previous?.view.nodes !== model.view.nodes) drawJoint(model);
      if (previous?.tool !== model.tool) {
        TOOLS.forEach((tool, i) => attr(buttons[i], 'aria-pressed', tool === model.tool ? 'true' : 'false'));
        if (model.tool === 'write' && previous) {
          toggleCommandForm(true, 'write');
        }
      }
      // The command succeeded, so close the form to reveal the stage.
      if (commandSent && !model.error && previous && (previous.last !== model.last || previous.branch !== model.branch))
        toggleCommandForm(false);
      if (!sheet.hidden && (previous?.view !== model.view || previous?.error !== model.error)) acts?.update(model);
    },
  };
}
