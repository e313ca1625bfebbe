// Puts unused text into the schedule. Each use is an ordinary edit of the plan, so it changes only the rows it names.
import { editPlan, meetingOn, type PlanEdit } from "#reading/planner/edit-plan";
import { findMeeting, type LibraryPaper, type Plan, type PlannedMeeting } from "#reading/planner/plan";
import { openSlotTitle } from "#reading/model/session";
import { readPastedPapers } from "../pasted-papers";
import { lineShape } from "../similar";
import { findLinks } from "../text/links";
import { readTypedDate } from "../typed-cells";
import { type MarkedLine, unusedIn } from "./lines";
import type { UnusedText } from "./spans";

export type Use = "title" | "date" | "presenter" | "paper" | "meeting";

export interface UnusedMark extends UnusedText {
  readonly line: MarkedLine;
  /** The key of the row that the text most likely describes. */
  readonly row: string | undefined;
  /** The same for marks of one kind, at the same position in lines or columns that look alike. */
  readonly shape: string;
}

/**
 * Returns the mark for each unused text. A line outside the rows describes the row above it, unless it follows a line
 * of a shape that also precedes the first row, such as a heading: then it introduces the row below.
 */
export function marksOf(lines: readonly MarkedLine[]): ReadonlyMap<UnusedText, UnusedMark> {
  const marks = new Map<UnusedText, UnusedMark>();
  const introductions = new Set<string>();
  let above: string | undefined;
  let isIntroduction = true;
  for (const [at, line] of lines.entries()) {
    const found = line.isHeader ? [] : shapesIn(line);
    above = line.rows[0] ?? above;
    if (above === undefined) for (const { shape } of found) introductions.add(shape);
    isIntroduction = line.rows.length === 0 && (isIntroduction || found.some(({ shape }) => introductions.has(shape)));
    const below = isIntroduction ? lines.find((next, index) => index > at && next.rows.length > 0) : undefined;
    for (const { unused, shape } of found) marks.set(unused, { ...unused, line, shape, row: below?.rows[0] ?? above });
  }
  return marks;
}

const shapesIn = ({ cells, text }: MarkedLine): readonly { readonly unused: UnusedText; readonly shape: string }[] =>
  cells.flatMap((cell) =>
    unusedIn({ cells: [cell] }).map((unused, at, all) => {
      const nth = all.slice(0, at).filter(({ kind }) => kind === unused.kind).length;
      return { unused, shape: [cell.name || lineShape(text), unused.kind, nth].join() };
    }),
  );

interface UseContext {
  readonly library: readonly LibraryPaper[];
  readonly today: string;
  readonly dayFirst: boolean;
}

/** A row has one title, date and presenter, so of several marks for one of them, the first counts. */
export function withMarksUsed(plan: Plan, use: Use, marks: readonly UnusedMark[], context: UseContext): Plan {
  const isRepeatable = use === "paper" || use === "meeting";
  return marks
    .filter((mark, at) => isRepeatable || marks.findIndex(({ row }) => row === mark.row) === at)
    .reduce((next, mark) => {
      const meeting = findMeeting(next, mark.row ?? "");
      const edit =
        use === "meeting" ? newMeeting(next, mark, context) : meeting && fill(next, meeting, use, mark, context);
      return edit ? editPlan(next, edit) : next;
    }, plan);
}

const wordsOf = ({ kind, value }: UnusedText): string => (kind === "link" ? (findLinks(value)[0]?.label ?? "") : value);

function fill(
  plan: Plan,
  meeting: PlannedMeeting,
  use: Exclude<Use, "meeting">,
  mark: UnusedMark,
  context: UseContext,
): PlanEdit | undefined {
  const { key, papers } = meeting;
  const { paper = { title: "", link: "" } } = readPastedPapers(mark.value, context.library)[0] ?? {};
  switch (use) {
    case "title": {
      const title = wordsOf(mark);
      const link = papers[0]?.link || (mark.kind === "link" ? paper.link : "");
      return title === "" ? undefined : { kind: "paper", key, index: 0, paper: { ...papers[0], title, link } };
    }
    case "date": {
      const slot = readTypedDate(wordsOf(mark), plan, meeting, context);
      return slot && { kind: "date", key, slot };
    }
    case "presenter":
      return { kind: "describe", key, field: "presenter", text: wordsOf(mark) || meeting.presenter };
    case "paper": {
      // A link without a title completes a paper without a link.
      const index = paper.title === "" ? papers.findIndex(({ link, file }) => link === "" && !file) : -1;
      const unlinked = papers[index];
      if (unlinked) return { kind: "paper", key, index, paper: { ...unlinked, link: paper.link } };
      return { kind: "paper", key, index: papers.length, paper: { ...paper, title: paper.title || paper.link } };
    }
  }
}

/** The meeting takes both its date and its paper from the mark's line, if that has them. */
function newMeeting(plan: Plan, mark: UnusedMark, context: UseContext): PlanEdit {
  const texts = [mark, ...unusedIn(mark.line)];
  const first = (wanted: UnusedText["kind"]): UnusedText | undefined => texts.find(({ kind }) => kind === wanted);
  const date = first("date");
  const subject = mark.kind === "date" ? (first("link") ?? first("words")) : mark;
  const [added] = readPastedPapers(subject?.value ?? "", context.library);
  const paper = {
    ...added?.paper,
    title: added?.paper.title || (added?.paper.link ?? ""),
    link: added?.paper.link ?? "",
  };
  const meeting = meetingOn({ name: added?.name ?? "", paper });
  const slot =
    date && readTypedDate(date.value, plan, { day: findMeeting(plan, mark.row ?? "")?.day ?? "", time: "" }, context);
  return { kind: "insert", meeting: { ...meeting, ...slot, ...(!added && { title: openSlotTitle, papers: [] }) } };
}
