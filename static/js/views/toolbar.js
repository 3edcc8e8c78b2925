/**
 * The toolbar above the stage, and the button that opens the full command form.
 *
 * @module views/toolbar
 */

import { attr, hide, html, text } from '../lib/dom.js';
import { milliseconds } from '../lib/format.js';
import { fetchWhenIdle } from '../lib/idle.js';
import { unusualName } from '../lib/protocol.js';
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
      onclick: () => toggleActs(),
    },
    [icon('act'), html('span', { text: t('tool.act') })],
  );
  const tools = html('div', { class: 'tools', role: 'toolbar', 'aria-label': t('tool.title') }, [...buttons, more]);
  let asked = false;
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
      asked = action.type === 'command';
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
    const turn = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!turn) return;
    const all = [...buttons, more];
    const at = all.indexOf(/** @type {HTMLButtonElement} */ (document.activeElement));
    all[(at + turn + all.length) % all.length].focus();
    event.preventDefault();
    event.stopPropagation();
  });
  sheet.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape') return;
    toggleActs(false);
    more.focus();
    event.stopPropagation();
  });
  document.addEventListener('pointerdown', (event) => {
    if (!sheet.hidden && event.target instanceof Node && !root.contains(event.target)) toggleActs(false);
  });

  /**
   * @param {boolean} [open]
   * @param {string} [act] The command to preselect.
   */
  function toggleActs(open = Boolean(sheet.hidden), act) {
    sheet.hidden = !open;
    attr(more, 'aria-expanded', open ? 'true' : 'false');
    asked = false;
    if (!open && drawn?.tool === 'write') dispatch({ type: 'tool', tool: 'select' });
    if (open && drawn?.selection) dispatch({ type: 'select', selection: null });
    if (!open) return;
    form().then(
      (made) => {
        if (sheet.hidden || !drawn) return;
        if (act) made.choose(act);
        made.update(drawn);
        sheet.querySelector('select')?.focus();
      },
      () => toggleActs(false),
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
  let drawn = null;
  let frames = 0;
  return {
    update(model) {
      const was = drawn;
      drawn = model;
      frames += 1;
      if (was?.protocol !== model.protocol) {
        const protocol = unusualName(model.protocol);
        text(heading, protocol ?? t('stage.title'));
        attr(heading, 'data-protocol', protocol !== null);
      }
      if (!model.playing || frames % CLOCK_FRAMES === 0) text(time, milliseconds(model.time));
      if (was?.classroom !== model.classroom || was.role !== model.role) {
        const acts = model.role === 'viewer' && CLASS_TOOLS.some(model.may);
        attr(root, 'data-role', acts ? 'class' : model.role);
        for (const each of [...buttons, more]) {
          const tool = String(each.getAttribute('data-tool'));
          hide(each, acts && tool !== 'select' && !(CLASS_TOOLS.includes(tool) && model.may(tool)));
        }
      }
      if (was?.view.nodes !== model.view.nodes) drawJoint(model);
      if (was?.tool !== model.tool) {
        TOOLS.forEach((tool, i) => attr(buttons[i], 'aria-pressed', tool === model.tool ? 'true' : 'false'));
        if (model.tool === 'write' && was) {
          toggleActs(true, 'write');
        }
      }
      // The command succeeded, so close the form to reveal the stage.
      if (asked && !model.error && was && (was.last !== model.last || was.branch !== model.branch)) toggleActs(false);
      if (!sheet.hidden && (was?.view !== model.view || was?.error !== model.error)) acts?.update(model);
    },
  };
}
