/** An icon for each kind of event between a client and the cluster. */

export const CLIENT_ICONS = Object.freeze({
  request: '●',
  retry: '◉',
  redirect: '↪',
  ok: '✓',
  failed: '×',
  timeout: '◌',
  unknown: '?',
});

/** @typedef {keyof typeof CLIENT_ICONS} ClientIcon */
