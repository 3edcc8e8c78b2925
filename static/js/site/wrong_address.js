/** Explains why a static website cannot load its assets, if it is not at the address that it was built for. */

/**
 * Returns the explanation for a page whose assets are missing, or '' if its address is not the cause.
 * @param {{protocol: string, pathname: string}} address
 * @param {string} assets The URL path of the page's assets folder.
 * @param {DOMStringMap} page Its `file` in the site, and the texts `disk` and `moved` (see raftviz/site/head.py).
 */
export function explainAddress({ protocol, pathname }, assets, { file, disk = '', moved = '' }) {
  if (protocol === 'file:') return disk;
  const path = pathname.replace(/(\/|\/index\.html)?$/, '/index.html');
  if (!file || !path.endsWith(file)) return '';
  const base = path.slice(0, -file.length);
  return assets.startsWith(`${base}/assets/`) ? '' : moved.replace('{base}', () => base || '/');
}
