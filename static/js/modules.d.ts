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
