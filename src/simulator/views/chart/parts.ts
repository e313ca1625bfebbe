// Labels and labelled bars that several charts share.
import { type Box, centreOf, inflateRect, type Size } from "../draw/geometry";
import type { Colour } from "../draw/colours";
import { type Marks, rect, target, text, textBox, type TextMark } from "../draw/marks";
import { isNarrow } from "./chart-view";
import type { RichText } from "../draw/rich-text";
import { type Font, measureText } from "../draw/text-metrics";
import { isClear, placeLabel, spaceAmong } from "../draw/labels";
import { toBox, toRect } from "../draw/rects";

/** Returns the font sizes of a chart's labels and of its headings. */
export const fontSizes = (size: Size): { readonly small: number; readonly large: number } =>
  isNarrow(size) ? { small: 12, large: 14 } : { small: 14, large: 17 };

export const wholePercent = (percent: number): string => `${Math.round(percent)} %`;

/** Returns the first wording that fits `width`, or no text if none does. */
export const firstFitting = (wordings: readonly RichText[], width: number, font: Font): RichText =>
  wordings.find((wording) => measureText(wording, font) <= width) ?? "";

/** Draws a filled bar with the first wording that fits inside it. */
export function labelledBar(box: Box, fill: Colour, wordings: readonly RichText[], size: number): Marks {
  const font = { size, bold: true };
  const centre = centreOf(box);
  return [
    rect(box, { fill, radius: 3 }),
    text(centre, firstFitting(wordings, box.width - 6, font), { ...font, colour: "paper", align: "middle" }),
  ];
}

interface MoveButton {
  readonly label: string;
  /** See `TargetMark.move`. */
  readonly move: string;
  readonly isChosen?: boolean;
}

/** Draws a row of buttons that play moves, from the left edge of `row`. With a `group`, they are radio buttons. */
export function moveButtons(buttons: readonly MoveButton[], row: Box, font: Font, group?: string): Marks {
  let x = row.x;
  return buttons.map(({ label, move, isChosen = false }) => {
    const box = { ...row, x, width: measureText(label, font) + row.height * 0.8 };
    x += box.width + 8;
    const centre = centreOf(box);
    return [
      rect(box, { fill: isChosen ? "orange" : "paper", stroke: "orange", weight: 1.5, radius: box.height / 2 }),
      text(centre, label, { ...font, colour: isChosen ? "paper" : "orange", align: "middle" }),
      { ...target(`move ${move}`, box, label, move), ...(group !== undefined && { choice: { group, isChosen } }) },
    ];
  });
}

const LABEL_GAP = 3;
const RANK_COST = 100;

/**
 * Places labels in order of importance. Each label is a list of alternatives, and the first one that lies within
 * `bounds` and overlaps neither `obstacles` nor earlier labels is drawn. If none does, the label is omitted.
 * `rate` adds to an alternative's cost, in places on its list, so that a later one may be preferred.
 */
export function labelsThatFit(
  labels: readonly (readonly TextMark[])[],
  bounds: Box,
  obstacles: readonly Box[] = [],
  rate?: (box: Box) => number,
): readonly TextMark[] {
  const space = spaceAmong(
    obstacles.map(toRect),
    inflateRect({ ...toRect(bounds), width: bounds.width + LABEL_GAP }, 0.5),
  );
  return labels.flatMap((alternatives) => {
    const spots = alternatives.map((label, rank) => {
      const { x, y, width, height } = toRect(textBox(label));
      return { x, y, width: width + LABEL_GAP, height, label, cost: rank * RANK_COST };
    });
    // However much `rate` adds, an alternative that fits must beat one that does not.
    const clear = spots.filter((spot) => isClear(spot, space));
    return placeLabel(clear, space, rate && ((spot) => rate(toBox(spot)) * RANK_COST))?.label ?? [];
  });
}

/** Puts each label on a plate, so that no line runs between its letters. */
export const onPlates = (labels: readonly TextMark[]): Marks =>
  labels.map((label) => {
    const box = textBox(label);
    return [rect({ ...box, x: box.x - 2, width: box.width + 4 }, { fill: "paper", opacity: 0.88, radius: 3 }), label];
  });
