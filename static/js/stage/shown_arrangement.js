/** Reads the arrangement of the cards from the page's stage, because only the stage knows what fits. */

const stagePicture = () => globalThis.document?.querySelector('#stage .stage-picture');

/**
 * Returns the layout of the cards on the page. It differs from the model's if that does not fit the window.
 * @param {Pick<import('../types.js').Model, 'screen'>} model
 * @returns {'ring'|'rows'}
 */
export function shownArrangement(model) {
  const shown = stagePicture()?.getAttribute('data-arrangement');
  return shown === 'ring' || shown === 'rows' ? shown : model.screen.arrangement;
}

/** Returns whether the projector has no room for the other arrangement. */
export const isArrangementFixed = () => Boolean(stagePicture()?.hasAttribute('data-fixed'));
