// The page on which articles are typeset, in CSS pixels, two to a PDF unit. The viewer crops stored copies by its width
// and margins, so those must not change.
import type { Slice } from "./slices";

export const articlePage = {
  textWidth: 680,
  margins: { side: 56, top: 24, bottom: 20 },
  /** How much of each margin the reader sees. The pages follow each other without the rest. */
  shown: { side: 10, end: 10 },
  /** In the narrowest column of a laptop, these come to about 16 px and just over 12 px. */
  textSize: 23,
  codeSize: 18,
} as const;

/** Returns the part of a page that the reader sees. It and the page's height are in PDF units. */
export function articleSlice(height: number): Slice {
  const { textWidth, margins, shown } = articlePage;
  return {
    kind: "page",
    left: (margins.side - shown.side) / 2,
    right: (margins.side + textWidth + shown.side) / 2,
    top: (margins.top - shown.end) / 2,
    bottom: height - (margins.bottom - shown.end) / 2,
  };
}
