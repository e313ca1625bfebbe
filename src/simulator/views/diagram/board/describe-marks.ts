// Reads a board's marks aloud. A simulation's own description is written from the whole state, so it cannot be used
// for a picture of which parts are covered. Roles and props are described separately, for every board.
import { clamp } from "#base/numbers";
import { upperFirst } from "#base/text";
import type { Board, Extent, GridMark, LanesMark, LogsMark, Mark, MarkList } from "./contract";
import { present } from "./draw";
import { childrenOf, isGridRow, isGroup, isNode, pinsOf } from "./tree";

const join = (parts: MarkList<string>, separator = ", "): string => parts.filter(Boolean).join(separator);

const withDetail = (text: string | undefined, detail: string | undefined): string =>
  text && detail ? `${text} (${detail})` : join([text, detail]);

/** Returns "" if there are no words to put under the heading. */
const headed = (heading: string | undefined, words: string): string => words && join([heading, words], ": ");

const nameOf = (mark: Mark | undefined): string => (mark && isNode(mark) ? (mark.name ?? mark.id) : listOf([mark]));

const listOf = (marks: MarkList<Mark>): string => join(present(marks).flatMap(clausesOf));

function gridClauses({ heads = [], rows }: GridMark): readonly string[] {
  const ofRows = rows.flatMap((row) => {
    if (!isGridRow(row)) return clausesOf(row);
    const cells = row.cells.map((cell, column) => listOf([cell]) && join([nameOf(heads[column]), listOf([cell])]));
    return headed(nameOf(row.head), join(cells, "; ")) || listOf([row.head]);
  });
  return [...heads.filter(isNode).flatMap(clausesOf), ...ofRows];
}

const logsClauses = ({ client, summary, rows, cards }: LogsMark): readonly string[] => [
  headed(nameOf(client?.head), listOf(client?.marks ?? [])),
  listOf([summary]),
  ...rows.map(({ head, note, cells, status }) => headed(nameOf(head), listOf([note, ...cells, status]))),
  ...present(cards).map(({ from, to, text, detail, cells = [], status, verdict }) =>
    headed(`${from} to ${join(to)}`, join([withDetail(text, detail), listOf([...cells, status, verdict])])),
  ),
];

/** Reads each lane from its start, with the marks that lie nearest to it. */
function lanesClauses(lanes: LanesMark): readonly string[] {
  const startOf = (place: number | Extent): number => (typeof place === "number" ? place : place[0]);
  const pins = pinsOf(lanes).toSorted((a, b) => startOf(a.x) - startOf(b.x));
  return lanes.heads.map((head, lane) => {
    const own = pins.filter(({ y }) => clamp(Math.round(startOf(y)), 0, lanes.heads.length - 1) === lane);
    return headed(nameOf(head), listOf([isNode(head) && head.holds, ...own.map(({ mark }) => mark)]));
  });
}

function clausesOf(mark: Mark): readonly string[] {
  if (isNode(mark)) return [headed(nameOf(mark), listOf([mark.holds]))];
  if (isGroup(mark) && mark.title) return [headed(mark.title, join(mark.marks.flatMap(clausesOf), "; "))];
  if (mark.kind === "grid") return gridClauses(mark);
  if (mark.kind === "lanes") return lanesClauses(mark);
  if (mark.kind === "logs") return logsClauses(mark);
  if (mark.kind === "label") return [withDetail(mark.text, mark.detail)];
  if (mark.kind === "quorum") return mark.unused ? [] : [mark.text ?? `${mark.votes.length} of ${mark.needs} votes`];
  if (mark.kind === "time bar")
    return [headed(mark.heading, join(mark.lanes.flat().map(({ text, detail }) => withDetail(text, detail))))];
  if (mark.kind !== "cell") return childrenOf(mark).flatMap(clausesOf);
  const { state, heading, icon, text = icon, detail } = mark;
  const words = withDetail(text === "?" ? "unknown" : text, join([detail, state === "discarded" && "struck out"]));
  return state === "unused" ? [] : [headed(heading, words)];
}

export function describeMarks({ root, arrows }: Pick<Board, "root" | "arrows">): string {
  const labels = present(arrows).map(({ text, state }) => text && `“${text}”${state === "lost" ? " (lost)" : ""}`);
  return [...clausesOf(root), headed("Arrows", join(labels))]
    .filter(Boolean)
    .map((clause) => upperFirst(/[.?!]$/.test(clause) ? clause : `${clause}.`))
    .join(" ");
}
