// Ties an area of a page to nearby text, usually its caption, by which it is found in another version of the paper.
import type { Landmark } from "../../model/note";
import { withoutLabel } from "../structure/captions";
import { findFloats, type PaperFloat } from "../structure/floats";
import { areaOf, type PdfBox, sharedArea } from "../../model/pdf-box";
import { joinLines, type PaperLine } from "../text/lines";
import type { PaperText } from "../text/paper-text";

/** Where a landmark is in a PDF. */
interface Sighting {
  readonly page: number;
  /** How far it is from where it was, in PDF units. */
  readonly right: number;
  readonly up: number;
  /** Set if the landmark is a caption. */
  readonly float?: PaperFloat | undefined;
}

/** A shorter line recurs too often. */
const lineLengthMin = 24;
const textLengthMax = 400;
/** The share of an area, or of a figure, that must lie in the other. */
const overlapMin = 0.3;
/** The share of words that two versions of a caption must have in common. */
const likenessMin = 0.6;
const sightingsMax = 3;

const overlapOf = (one: PdfBox, other: PdfBox): number => sharedArea(one, other) / Math.min(areaOf(one), areaOf(other));

const captionOf = ({ captionLines }: PaperFloat): string => joinLines(captionLines).slice(0, textLengthMax);

/** Returns the caption of the figure in an area, or else the nearest line. For a whole page, returns its first line. */
export function landmarkOf(paper: PaperText, page: number, area: PdfBox | undefined): Landmark | undefined {
  const { lines } = paper;
  const distance = ({ left, right, top }: PaperLine): number =>
    area ? Math.hypot(left + right - area.left - area.right, 2 * top - area.top - area.bottom) : 0;
  const [float] = findFloats(lines)
    .filter(({ line, box }) => line.page === page && area && overlapOf(box, area) >= overlapMin)
    .toSorted((one, other) => distance(one.line) - distance(other.line));
  const line =
    float?.line ??
    lines
      .filter((each) => each.page === page && !each.isInMargin && each.text.length >= lineLengthMin)
      .toSorted((one, other) => distance(one) - distance(other))[0];
  const round = (units: number): number => Math.round(100 * units) / 100;
  if (!line) return undefined;
  const start = paper.offsetOf({ page, piece: line.pieces[0], offset: 0 });
  return { text: float ? captionOf(float) : line.text, left: round(line.left), top: round(line.top), start };
}

/** Returns the likeliest places first. A caption may have been renumbered and edited, but a line must be unchanged. */
export function findLandmark(lines: readonly PaperLine[], { text, left, top }: Landmark): readonly Sighting[] {
  const captions = findFloats(lines)
    .map((float) => ({ float, line: float.line, likeness: likenessOf(captionOf(float), text) }))
    .filter(({ likeness }) => likeness >= likenessMin)
    .toSorted((one, other) => other.likeness - one.likeness);
  const sameLines = lines.filter((line) => line.text === text).map((line) => ({ line, float: undefined }));
  return [...captions, ...sameLines]
    .slice(0, sightingsMax)
    .map(({ line, float }) => ({ page: line.page, right: line.left - left, up: line.top - top, float }));
}

/** Returns the Dice coefficient of two captions' words. A label counts only if there is nothing else. */
function likenessOf(one: string, other: string): number {
  const wordsOf = (caption: string): ReadonlySet<string> =>
    new Set((withoutLabel(caption) || caption).toLowerCase().match(/[\p{L}\p{N}]+/gu));
  const some = wordsOf(one);
  const others = wordsOf(other);
  return (2 * [...some].filter((word) => others.has(word)).length) / (some.size + others.size);
}

export const shiftBox = (box: PdfBox, { right, up }: Pick<Sighting, "right" | "up">): PdfBox => ({
  left: box.left + right,
  right: box.right + right,
  bottom: box.bottom + up,
  top: box.top + up,
});
