// Whether the reader's own papers open with their derived reading plan.
import * as z from "zod/mini";
import type { PaperGeometry } from "#reading/papers/layout/page-geometry";
import { storedValue } from "../../platform/stored";

export const storedLayout = storedValue(
  "paper layout",
  z.looseObject({ hasPlan: z.optional(z.boolean()), isWide: z.optional(z.boolean()) }),
);

/** In a narrower window, a paper without a plan has no pane. */
export const roomForFigures = "(width >= 900px)";

/** Lines of more ems than this would be hard to read in half of a laptop's page, so the pane narrows for them. */
const lineEmsMax = 33;

/** An article's code needs the room too. */
export const hasLongLines = (geometry: PaperGeometry | undefined): boolean =>
  geometry !== undefined &&
  (geometry.isArticle === true || (geometry.columnWidth ?? geometry.width) / geometry.textSize > lineEmsMax);
