/** A pdf.js text item. Coordinates are in PDF units, measured from the lower left corner of the page. */
export interface TextPiece {
  readonly text: string;
  readonly endsLine: boolean;
  /** Start of the baseline. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly font: string;
  /** Set for text that does not run horizontally, such as a watermark or an axis label. */
  readonly rotated?: boolean;
  /** The direction of the baseline, in radians anticlockwise. `width` is measured along it. */
  readonly angle?: number;
  /** In a saved article, the depth of the heading that holds this piece. */
  readonly heading?: number;
  /** In a saved article's code, the white space between the previous visible character and this piece's first. */
  readonly codeGap?: string;
  /** In a saved article, the language of the listing that starts with this piece, if it is stated. */
  readonly language?: string;
}

/** A saved article starts with its title, which it marks as a heading. */
export const isArticleText = (pages: readonly (readonly TextPiece[])[]): boolean =>
  pages[0]?.some(({ heading }) => heading) === true;

/** Expands ligatures and turns control characters into spaces. The result is never shorter than the input. */
export function normalizeGlyphs(text: string): string {
  return text
    .replaceAll(/[\ufb00-\ufb06]/g, (ligature) => ligature.normalize("NFKC"))
    // oxlint-disable-next-line no-control-regex
    .replaceAll(/[\0-\x1f\x7f\u00a0]/g, " ");
}
