// Types for the globals and imports that come without any.

/** The oldest supported version of each browser in `browserslist`. The build defines it. */
declare const OLDEST_BROWSERS: Record<string, string>;

declare module '*.woff2' {
  /** The file's URL, relative to the bundle. */
  const url: string;
  export default url;
}

declare module 'gifenc' {
  type Palette = number[][];
  type Pixels = Uint8Array | Uint8ClampedArray;
  interface Encoder {
    writeFrame(
      index: Uint8Array,
      width: number,
      height: number,
      options?: {
        palette?: Palette;
        delay?: number;
        repeat?: number;
        transparent?: boolean;
        transparentIndex?: number;
        dispose?: number;
      },
    ): void;
    finish(): void;
    bytes(): Uint8Array<ArrayBuffer>;
  }
  const gifenc: {
    GIFEncoder(): Encoder;
    quantize(rgba: Pixels, maxColors: number): Palette;
    applyPalette(rgba: Pixels, palette: Palette): Uint8Array;
  };
  export default gifenc;
}

declare module 'pdfjs-resources' {
  /** pdf.js's character maps and symbol fonts, in base64 by file name. The build makes this module. */
  const files: Record<string, string>;
  export default files;
}

declare module 'pdfjs-dist/legacy/build/pdf.worker.mjs';
declare module 'pdfjs-dist/wasm/*';
