// Edits a board for a guide's stage: removes its callout, and covers whatever would answer an open question.
import type { Board, CellMark, GridMark, LogsMark, Mark } from "./contract";
import { describeMarks } from "./describe-marks";
import { draw, present } from "./draw";
import { describeProp } from "./props/describe-prop";
import { coveredProp, withoutVerdict } from "./props/mask-prop";
import { allMarks, isGridRow, isGroup, isNode, isProp, mapMarks } from "./tree";

/** Removes the callout and its room, so that the rest of the picture fills the stage. */
export function withoutCallout(board: Board): Board {
  const root = mapMarks(board.root, (mark) => {
    if (mark.kind === "grid")
      return { ...mark, rows: mark.rows.filter((row) => isGridRow(row) || row.kind !== "callout") };
    if (!isGroup(mark)) return mark;
    const marks = mark.marks.filter(({ kind }) => kind !== "callout");
    return marks.length > 0 ? { ...mark, marks } : draw.space(0.01);
  });
  return { ...board, root, focus: undefined };
}

/** Removes the callout's room, and all its words but the title. It is then placed wherever it covers least. */
export function withBriefCallout(board: Board): Board {
  const focus = calloutOf(board);
  return { ...withoutCallout(board), focus: focus && { ...focus, text: undefined } };
}

export const calloutOf = (board: Board): Board["focus"] =>
  allMarks(board.root).find((mark) => mark.kind === "callout")?.focus ?? board.focus;

export interface Mask {
  /** Returns whether the node or mark with this id is hidden. */
  hidesId(id: string): boolean;
  /** Returns whether a text mentions something that is hidden. */
  hidesText(text: string): boolean;
}

const questionCell = ({ id, size, width, shape, heading }: Omit<CellMark, "kind">): CellMark =>
  draw.cell(id, { size, width, shape, heading, state: "empty", text: "?" });

/** Empties one mark, and keeps its size. */
function covered(mark: Mark): Mark {
  if (isProp(mark)) return coveredProp(mark);
  if (isNode(mark)) return { ...mark, role: undefined, tint: undefined, badge: undefined, mood: undefined };
  if (mark.kind === "cell") return mark.state === "unused" ? mark : questionCell(mark);
  if (mark.kind === "quorum") return { ...mark, votes: [], text: "" };
  if (mark.kind === "time bar") return { ...mark, lanes: mark.lanes.map(() => []) };
  if (mark.kind !== "label") return mark;
  const { id, align, width, detail } = mark;
  return draw.label(id, "", { align, width, detail: detail === undefined ? undefined : "" });
}

/** Covers the columns of hidden heads. An empty place also gets a “?”, because a missing cell is evidence too. */
function coverColumns(grid: GridMark, { hidesId }: Mask): GridMark {
  const isHidden = (grid.heads ?? []).map((head) => "id" in head && hidesId(head.id ?? ""));
  const rows = grid.rows.map((row, at) => {
    if (!isGridRow(row)) return row;
    const model = present(row.cells).find((cell) => cell.kind === "cell" && cell.state !== "unused");
    const cells = row.cells.map((cell, column) => {
      if (!isHidden[column]) return cell;
      return model?.kind === "cell"
        ? questionCell({ ...model, id: `hidden ${at} ${column}` })
        : cell && mapMarks(cell, covered);
    });
    return { ...row, cells };
  });
  return { ...grid, rows };
}

/** Covers the rows of hidden nodes, and removes the cards that are hidden or that such a node sends or receives. */
function coverRows(logs: LogsMark, { hidesId, hidesText }: Mask): LogsMark {
  const rows = logs.rows.map((row) =>
    hidesId(row.head.id) ? { head: row.head, cells: row.cells.map(questionCell) } : row,
  );
  const cards = present(logs.cards).filter(
    ({ id, from, to, text = "" }) => ![id, from, ...to].some(hidesId) && !hidesText(text),
  );
  return { ...logs, rows, cards };
}

const idsOf = (marks: readonly Mark[]): readonly string[] =>
  marks.flatMap((mark) => ("id" in mark && mark.id !== undefined ? [mark.id] : []));

/** Removes the numbers on a board's icons, which may belong to a mechanism that is still to be introduced. */
function withoutBadges(board: Board): Board {
  const bare = <T extends object>(content: T): T => ({ ...content, badge: undefined });
  return {
    ...board,
    root: mapMarks(board.root, (mark) =>
      mark.kind === "time bar" ? { ...mark, lanes: mark.lanes.map((spans) => spans.map(bare)) } : bare(mark),
    ),
    message: (...parameters) => {
      const message = board.message?.(...parameters);
      return message && bare(message);
    },
  };
}

/** Covers the hidden marks with their contents, the verdicts, and every line that touches a covered mark. */
export function masked(whole: Board, mask: Mask): Board {
  const { hidesId, hidesText } = mask;
  const board = hidesId("badges") ? withoutBadges(whole) : whole;
  const mentions = (...texts: readonly (string | undefined)[]): boolean => texts.some((text) => hidesText(text ?? ""));
  const coveredIds = new Set<string>();
  const cover = (mark: Mark): Mark => {
    for (const id of idsOf(allMarks(mark))) coveredIds.add(id);
    return mapMarks(mark, covered);
  };
  const root = mapMarks(board.root, (mark) => {
    if (mark.kind === "grid") return coverColumns(mark, mask);
    if (mark.kind === "logs") return coverRows(mark, mask);
    if ("id" in mark && hidesId(mark.id ?? "")) return cover(mark);
    if (isProp(mark)) return mentions(describeProp(mark)) ? cover(mark) : withoutVerdict(mark);
    if (isNode(mark)) return { ...mark, mood: undefined, role: mentions(mark.role) ? undefined : mark.role };
    if (mark.kind === "cell") {
      const replaced = typeof mark.replaced === "object" ? mark.replaced.text : mark.replaced;
      if (mentions(mark.text, mark.detail)) return cover(mark);
      return mentions(replaced) || hidesId(`${mark.id} replaced`) ? { ...mark, replaced: undefined } : mark;
    }
    if (mark.kind !== "label") return mark;
    if (mark.tone === "good" || mark.tone === "bad" || mentions(mark.text)) return cover(mark);
    // A heading's colour may announce its result.
    return { ...mark, tint: undefined, detail: mentions(mark.detail) ? "" : mark.detail };
  });
  const remaining = idsOf(allMarks(root));
  for (const id of idsOf(allMarks(board.root))) if (!remaining.includes(id)) coveredIds.add(id);
  const isVisible = (ids: readonly string[]): boolean => !ids.some((id) => coveredIds.has(id) || hidesId(id));
  const arrows = present(board.arrows).filter(
    ({ id, from, to, text }) => isVisible([id, from, to].flat()) && !mentions(text),
  );
  // A solid or dashed vote would tell whether its partly covered quorum is complete.
  const votes = present(board.capsules).flatMap(({ cells }) => (isVisible(cells) ? [] : cells));
  const withoutResult = (mark: Mark): Mark =>
    mark.kind === "cell" && votes.includes(mark.id) && (mark.state === "final" || mark.state === "pending")
      ? { ...mark, state: "context" }
      : mark;
  return {
    ...board,
    root: mapMarks(root, withoutResult),
    description: describeMarks({ root, arrows }),
    arrows,
    capsules: present(board.capsules).filter(({ id, cells }) => isVisible([id, ...cells])),
    dividers: present(board.dividers).filter(({ id, text }) => !hidesId(id) && !hidesText(text)),
    // A comparison is a verdict.
    comparisons: [],
    // A watch may be derived from any hidden value, without naming it.
    watches: undefined,
    message: (message, from, to, id) =>
      hidesId(from) || hidesId(to) ? { hidden: true } : board.message?.(message, from, to, id),
  };
}
