// Finds the values that a turn's picture showed on the way to a win, and no longer shows anywhere.
import type { CellMark } from "../../views/diagram/board/contract";
import { allMarks } from "../../views/diagram/board/tree";
import { diagramSourceOf } from "../diagram-of-run";
import { movesOf, type Turn } from "./turn";

export interface LostValue {
  /** The id of the cell that showed it last, in state `cursor`. */
  readonly cell: string;
  readonly cursor: number;
  readonly text: string;
  readonly tint: string;
}

const LOST_MAX = 3;
/** The states before this many of the latest moves are searched, and the one before the winning step. */
const MOVES_SEARCHED = 3;

function cellsAt(turn: Turn, cursor: number): readonly CellMark[] {
  const { picture } = diagramSourceOf({ ...turn, cursor }, { live: true });
  const marks = picture && typeof picture !== "function" ? allMarks(picture.root) : [];
  return marks.filter((mark) => mark.kind === "cell");
}

const isBlank = ({ state }: CellMark): boolean => state === "unused" || state === "empty";

/**
 * A value is lost if no cell shows its text, even struck out, and either the last step replaced it or its cell has been
 * blank since an earlier move. A counter that keeps its tint has merely moved on, and a cell that has scrolled away is
 * not blank.
 */
export function lostValues(turn: Turn): readonly LostValue[] {
  const remaining = cellsAt(turn, turn.cursor);
  const moves = movesOf(turn).slice(-MOVES_SEARCHED);
  const earlier = new Set([turn.cursor - 1, ...moves.map(({ before }) => before).toReversed()]);
  const lost = [...earlier].flatMap((cursor) =>
    cellsAt(turn, cursor).flatMap((cell): LostValue | [] => {
      const { id, text, tint, state } = cell;
      if (!text || tint === undefined || isBlank(cell) || state === "discarded" || state === "wrong") return [];
      if (remaining.some((one) => one.text === text || (one.id === id && one.replaced !== undefined))) return [];
      const successor = remaining.find((one) => one.id === id);
      const isEmptied = successor !== undefined && isBlank(successor);
      const isReplaced = cursor === turn.cursor - 1 && successor?.tint !== tint;
      return isEmptied || isReplaced ? { cell: id, cursor, text, tint } : [];
    }),
  );
  return lost.filter(({ text }, at) => lost.findIndex((one) => one.text === text) === at).slice(0, LOST_MAX);
}
