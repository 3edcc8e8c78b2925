/** Shows the whole algorithm, unmarked, in a dialog. Closing it returns the reader to where they were. */

import { loadAlgorithm } from '../../../algorithm/index.js';
import { createButton, html } from '../../../lib/dom.js';
import { messageOf } from '../../../lib/error_text.js';
import { t } from '../../../lib/i18n.js';
import { protocolNamed } from '../../../queries/cluster/protocol.js';
import { localized, renderLines } from './lines.js';

/** @param {string} title @param {HTMLElement} content */
const section = (title, content) => html('section', {}, [html('h3', { text: title }), content]);

/** @param {string[][]} pairs Each name and its meaning. */
const definitions = (pairs) =>
  html(
    'dl',
    {},
    pairs.flatMap(([name, meaning]) => [html('dt', { text: name }), html('dd', { text: meaning })]),
  );

/** @param {import('../../../algorithm/types.js').Algorithm} algorithm @param {string} protocol @param {string[]} sources */
function renderPage({ PAGE, citedLines }, protocol, sources) {
  const cited = citedLines(sources);
  const state = PAGE.state.map(({ label, text }) => [localized(label), localized(text)]);
  const names = PAGE.names.map(({ name, text }) => [name, localized(text)]);
  return [
    ...PAGE.intro.map((each) => html('p', { text: localized(each) })),
    section(t('algorithm.page.state'), definitions(state)),
    ...PAGE.handlers.map(({ title, heading, lines }) => {
      const rows = lines.map((line) => ({ line }));
      const label = heading ? localized(heading) : t('algorithm.page.handler', { input: localized(title) });
      return section(label, renderLines(rows, protocolNamed(protocol), { cited }));
    }),
    section(t('algorithm.page.names'), definitions(names)),
    ...PAGE.closing.map(({ label, text }) => section(localized(label), html('p', { text: localized(text) }))),
  ];
}

/** Scrolls to the handler with the most cited lines, and further if its first one is out of view. @param {Element} body */
function scrollToCited(body) {
  const groups = [...body.children].map((each) => each.querySelectorAll('[data-cited]'));
  const [line] = groups.sort((a, b) => b.length - a.length)[0];
  line?.closest('section')?.scrollIntoView({ block: 'start' });
  line?.scrollIntoView({ block: 'nearest' });
}

/** Opens a protocol's page at the lines that `sources` cite. @param {string} protocol @param {string[]} [sources] */
export async function openAlgorithm(protocol, sources = []) {
  if (document.querySelector('.algorithm-page[open]')) return;
  const title = html('h2', { id: 'algorithm-title', text: t('algorithm.show') });
  const body = html('div', { class: 'algorithm-page-body', tabindex: 0, role: 'group', 'aria-labelledby': title.id });
  /** @type {HTMLDialogElement} */
  const dialog = html('dialog', { class: 'algorithm-page overlay', 'aria-labelledby': title.id }, [
    html('div', { class: 'algorithm-page-head' }, [
      html('div', {}, [title, html('p', { class: 'hint', text: sources.join(' · ') })]),
      createButton(t('keys.close'), () => dialog.close()),
    ]),
    body,
  ]);
  // The second click of a double-click on a citation may land on the backdrop.
  dialog.addEventListener('click', ({ target, detail }) => target === dialog && detail <= 1 && dialog.close());
  // Escape must not also close the panel underneath.
  dialog.addEventListener('keydown', (event) => event.key === 'Escape' && event.stopPropagation());
  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  body.focus();
  try {
    const algorithm = await loadAlgorithm(protocol);
    title.textContent = localized(algorithm.PAGE.title);
    body.append(...renderPage(algorithm, protocol, sources));
    // The state is described at the top.
    if (!sources.every((source) => /state|persistent/i.test(source))) scrollToCited(body);
  } catch (error) {
    body.append(html('p', { role: 'alert', text: messageOf(error) }));
  }
}
