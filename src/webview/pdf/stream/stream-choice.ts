// Chooses between one column and whole pages.
import * as z from "zod/mini";
import type { PaperGeometry } from "../../../reading/papers/page-geometry";
import { storedValue } from "../../platform/stored";
import { earlierStreamChoice } from "../compat/stream-choice";

const stored = storedValue("one column", z.boolean());

/** The reader's last choice, which applies to every paper. */
export const streamChoice = {
  get: (): boolean | undefined => stored.get() ?? earlierStreamChoice(),
  set: stored.set,
};

/** The smallest type at which whole pages are the default, in pixels. Beside a guide, they have no margin for notes. */
const textSizeMin = { withGuide: 16, alone: 12.4 };

/** Whether one column is the default in a viewport this wide. It costs a single-column paper nothing. */
export function prefersStream(paper: Omit<PaperGeometry, "middles">, pixels: number, hasGuide: boolean): boolean {
  const textSize = (paper.textSize * pixels) / paper.width;
  return hasGuide ? paper.columnWidth === undefined || textSize < textSizeMin.withGuide : textSize < textSizeMin.alone;
}
