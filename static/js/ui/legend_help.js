/**
 * The legend of stage icons in the help dialog.
 *
 * @module ui/legend_help
 */

import { CLIENT_ICONS } from '../lib/client_icons.js';
import { html, svg } from '../lib/dom.js';
import { logMarksOf, logIcon } from '../lib/log_icons.js';
import { hasLeaders, hasOwnerColor, roleStyle, supportsCommand, purposeOf } from '../lib/protocol.js';
import { BARS, CLOCK, DOTS, DRUM, HOURGLASS, PLATTER } from '../lib/icon_shapes.js';
import { hasTranslation, t } from '../lib/i18n.js';

const STANDINGS = /** @type {const} */ (['learner', 'outside']);

/** The node icons: CSS class, disk state, and legend key. */
const NODE_ICONS = /** @type {const} */ ([
  ['node-disk', 'written', 'written'],
  ['node-disk', 'unwritten', 'unwritten'],
  ['node-disk', 'stalled', 'stalled'],
  ['node-lease', null, 'lease'],
  ['node-clock', null, 'clock'],
]);

const CLIENT_EVENTS = /** @type {Array<keyof typeof CLIENT_ICONS>} */ (Object.keys(CLIENT_ICONS));

/**
 * @param {Element} icon
 * @param {string} name
 * @param {string} meaning
 */
const row = (icon, name, meaning) =>
  html('tr', {}, [
    html('td', { class: 'sign-place' }, [html('span', { class: 'sign', 'aria-hidden': 'true' }, [icon])]),
    html('td', {}, [html('b', { text: name }), ` ${meaning}`]),
  ]);

/** Returns a striped gradient of several node colors, for icons that take the color of a node. */
const ownerGradient = () =>
  svg('defs', {}, [
    svg(
      'linearGradient',
      { id: 'owners' },
      [0, 1, 2].flatMap((i) => [i, i + 1].map((edge) => svg('stop', { offset: edge / 3, 'data-owner': i + 1 }))),
    ),
  ]);

/**
 * Creates a miniature node in a given role for the help dialog's legend.
 * @param {string} role
 * @param {string} [standing]
 * @param {string} [state]
 */
function roleIcon(role, standing, state = '') {
  const owned = hasOwnerColor(role);
  const circles = [
    ['node-ring', 13],
    ['node-disc', 10.5],
  ].map(([name, r]) => svg('circle', { class: String(name), r }));
  return svg('svg', { viewBox: '-16 -16 32 32' }, [
    ...(owned ? [ownerGradient()] : []),
    svg(
      'g',
      { class: `node ${state}`, 'data-role': roleStyle(role), 'data-standing': standing ?? null, 'data-owned': owned },
      circles,
    ),
  ]);
}

/**
 * Creates a node's disk, lease or clock icon for the help dialog's legend.
 * @param {string} kind
 * @param {string|null} state
 */
function nodeStatusIcon(kind, state) {
  const paths =
    {
      'node-disk': [
        ['disk-drum', DRUM],
        ['disk-top', PLATTER],
        ['disk-bars', BARS],
        ['disk-dots', DOTS],
      ],
      'node-lease': [['', HOURGLASS]],
      'node-clock': [['', CLOCK]],
    }[kind] ?? [];
  const wide = state !== null && state !== 'written';
  return svg('svg', { viewBox: wide ? '-10 -14 28 28' : '-12 -12 24 24' }, [
    svg('g', { class: 'node', 'data-role': 'leader' }, [
      svg(
        'g',
        { class: `${kind} on`, 'data-disk': state },
        paths.map(([name, d]) => svg('path', { class: name, d })),
      ),
    ]),
  ]);
}

/**
 * Returns the legend's explanation of a message type; empty if there is none.
 * @param {string} type
 * @param {import('../lib/protocol.js').Protocol} protocol
 */
function messageMeaning(type, { heartbeat }) {
  const keys = [...(type === heartbeat ? [`sign.${type}.heartbeat`] : []), `sign.${type}`];
  const key = keys.find(hasTranslation);
  return key ? t(key) : '';
}

/** @param {string} type */
const messageIcon = (type) =>
  html('span', { class: 'message', 'data-purpose': purposeOf(type), 'data-owned': hasOwnerColor(type) }, [
    html('span', { class: 'message-dot' }),
  ]);

/** Returns an icon with three dots in different node colors. */
const ownerIcon = () =>
  svg(
    'svg',
    { viewBox: '-12 -12 24 24' },
    [1, 2, 3].map((owner) => svg('circle', { class: 'owner-dot', 'data-owner': owner, cx: (owner - 2) * 7, r: 3.4 })),
  );

/**
 * @param {import('../lib/protocol.js').Protocol} protocol
 * @returns {HTMLElement} A table of the icons that the protocol uses.
 */
export function createIconLegend(protocol) {
  const roles = /** @type {import('../types.js').Role[]} */ (Object.keys(protocol.roles));
  return html('table', { class: 'signs' }, [
    html('tbody', {}, [
      ...roles.map((role) => row(roleIcon(role), t(`role.${role}`), t(`sign.${role}`))),
      row(roleIcon('crashed'), t('role.crashed'), t('sign.crashed')),
      ...(hasLeaders(protocol)
        ? [row(roleIcon('leader', undefined, 'replaced'), t('role.replaced'), t(`sign.replaced.${protocol.term}`))]
        : []),
      ...(supportsCommand(protocol, 'add_node') ? STANDINGS : []).map((standing) =>
        row(roleIcon('follower', standing), t(`standing.${standing}`), t(`sign.${standing}`)),
      ),
      ...NODE_ICONS.filter(([, , name]) => name !== 'lease' || protocol.readModes.includes(name)).map(
        ([kind, state, name]) => row(nodeStatusIcon(kind, state), t(`disk.${name}`), t(`sign.${name}`)),
      ),
      ...logMarksOf(protocol).map(({ mark, name }) => row(logIcon(mark), t(`log.mark.${name}`), t(`sign.log.${name}`))),
      ...CLIENT_EVENTS.filter((name) => name !== 'redirect' || hasLeaders(protocol)).map((name) =>
        row(
          html('span', { class: 'client-sign', text: CLIENT_ICONS[name] }),
          t(`client.sign.${name}`),
          t(`sign.client.${name}`),
        ),
      ),
      ...Object.keys(protocol.messages).map((type) => row(messageIcon(type), type, messageMeaning(type, protocol))),
      ...(protocol.owned ? [row(ownerIcon(), t('sign.owner'), t('sign.owner.says'))] : []),
    ]),
  ]);
}
