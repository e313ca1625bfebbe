// Merges a paper's headings with a reading plan, so that the outline lists every section and every step.
import type { PaperLine } from "../text/lines";
import { findOutline } from "../structure/outline";
import { isInRange, type LineRange } from "./plan-anchors";
import { sentenceCase } from "./suggested-plan";

interface NamedStep {
  readonly number?: string | undefined;
  readonly title?: string | undefined;
}

export interface OutlineRow<Step> extends NamedStep {
  /** 1 for a section, 2 for a subsection. */
  readonly level: number;
  /** The index of the first line; undefined for a step that this edition lacks. */
  readonly start: number | undefined;
  /** The step during which the section is read, if any. */
  readonly step: Step | undefined;
  readonly startsStep: boolean;
}

/** `ranges` has the lines of each step. Both it and `lines` are empty until the paper's text is known. */
export function outlineRows<Step extends NamedStep>(
  steps: readonly Step[],
  ranges: readonly (LineRange | undefined)[],
  lines: readonly PaperLine[],
): readonly OutlineRow<Step>[] {
  const sections = findOutline(lines);
  let previous = -1;
  const planned = steps.flatMap((step, index) => {
    if ((step.number ?? step.title) === undefined) return [];
    const start = ranges[index]?.start;
    const section = sections.find((each) => each.start === start);
    const number = section?.printedNumber ?? step.number;
    const level = section?.heading.depth ?? number?.split(".").length ?? 1;
    // A step without a position follows the one before it.
    previous = start ?? previous;
    return [
      { order: previous, row: { number, title: step.title ?? section?.title, level, start, step, startsStep: true } },
    ];
  });
  const others = sections
    .filter(({ start }) => !ranges.some((range) => range?.start === start))
    .map((section) => {
      const { start, title, printedNumber: number, heading } = section;
      // The heading of a section that is split into steps belongs to none of them.
      const isSplit = ranges.some((range) => range && isInRange(range.start, section));
      const step = isSplit ? undefined : steps[ranges.findIndex((range) => range && isInRange(start, range))];
      return { order: start, row: { number, title, level: heading.depth, start, step, startsStep: false } };
    });
  return [...planned, ...others]
    .toSorted((one, other) => one.order - other.order)
    .map(({ row }) => ({ ...row, title: row.title && sentenceCase(row.title, lines) }));
}
