// Reads a state's picture without laying it out.
import { type AdaptedBoard, idsOn } from "#simulator/lab-kit/public/adapt-board";
import { type RunPosition, diagramSourceOf } from "#simulator/lab-kit/story/diagram-of-run";
import { violationCallout } from "#simulator/lab-kit/story/violations";
import { present } from "#simulator/views/diagram/board/draw";
import { allMarks } from "#simulator/views/diagram/board/tree";

/** Returns the board, its marks, and the callout that the user sees: the violation's, or else the picture's own. */
export function drawnBoard(position: RunPosition, live = false) {
  const { picture: board, violation, hidesCallout } = diagramSourceOf(position, { live });
  if (typeof board !== "object") throw new Error(`${position.lab.id} draws no board.`);
  const { dangling }: AdaptedBoard = board;
  if (dangling) throw new Error(`The board refers to “${dangling[0]}”, but no mark has that id.`);
  const marks = allMarks(board.root);
  const own = hidesCallout ? undefined : (marks.find((mark) => mark.kind === "callout")?.focus ?? board.focus);
  return { board, marks, callout: violation ?? own };
}

const wordFields = ["name", "role", "heading", "title", "text", "detail", "badge", "description"];

/**
 * Returns a line for each mark, span and arrow with words, such as "S1: leader" or "S1 value: apple | 2 votes", and one
 * that begins "callout: ". The fields are in the order of `wordFields`.
 */
export function labelLines(position: RunPosition, live: boolean): readonly string[] {
  const { board, marks, callout } = drawnBoard(position, live);
  const spans = marks.flatMap((mark) => (mark.kind === "time bar" ? mark.lanes.flat() : []));
  const items = [
    ...marks,
    ...spans,
    ...marks.flatMap((mark) => (mark.kind === "logs" ? present(mark.cards) : [])),
    ...present(board.arrows),
    ...present(board.dividers),
    ...present(board.comparisons),
    { id: "callout", ...callout },
  ];
  return items.flatMap((item) => {
    const words = wordFields.map((field): unknown => Reflect.get(item, field)).filter(Boolean);
    return "id" in item && words.length > 0 ? [`${item.id}: ${words.join(" | ")}`] : [];
  });
}

/** Describes each mark that the callout of a violation names but the picture lacks. The player ignores such a mark. */
export function missingMarks(position: RunPosition, live = false): readonly string[] {
  const violation = position.lab.picture && violationCallout(position);
  if (!violation) return [];
  const ids = idsOn(drawnBoard(position, live).board);
  const missing = violation.on.filter((id) => !ids.has(id));
  return missing.map((id) => `the violation of “${violation.invariant}” names [${id}], but no mark has that id`);
}
