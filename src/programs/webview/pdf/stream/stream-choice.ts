// Chooses between one column and whole pages.
import * as z from "zod/mini";
import type { PaperGeometry } from "#reading/papers/layout/page-geometry";
import { storedValue } from "../../platform/stored";
import { earlierStreamChoice } from "../compat/stream-choice";

const stored = storedValue("one column", z.boolean());

/** The reader's last choice, which applies to every paper. */
export const streamChoice = {
  get: (): boolean | undefined => stored.get() ?? earlierStreamChoice(),
  set: stored.set,
};

/** The smallest type at which whole pages are the default, in pixels. A page of two columns is read twice over. */
const textSizeMin = { twoColumns: 16, oneColumn: 12.4 };

/** Whether one column is the default in a viewport this wide. Beside a guide, whole pages have no margin for notes. */
export function prefersStream(paper: Omit<PaperGeometry, "middles">, pixels: number, hasGuide: boolean): boolean {
  const textSize = (paper.textSize * pixels) / paper.width;
  return paper.columnWidth === undefined
    ? hasGuide || textSize < textSizeMin.oneColumn
    : textSize < textSizeMin.twoColumns;
}
