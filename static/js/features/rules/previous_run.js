/** The button that returns to the run that this one replaced. */

import { createButton, firstClickOnly } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { goBack } from '../../lib/page_url.js';
import { icon } from '../../ui/icons.js';

export const createPreviousRunButton = () =>
  createButton([icon('undo'), t('rulebook.back')], firstClickOnly(goBack), {
    class: 'quiet rules-back',
    title: t('rulebook.back.hint'),
  });
