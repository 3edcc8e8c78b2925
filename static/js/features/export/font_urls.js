/**
 * URLs of the complete fonts. Only the bundler can import font files, so import this module lazily from code that also
 * runs in Node.
 */

import inter from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2';
import mono from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2';

/** @param {'Inter'|'JetBrains Mono'} family @returns {URL} */
export const fontUrl = (family) => new URL(family === 'Inter' ? inter : mono, import.meta.url);
