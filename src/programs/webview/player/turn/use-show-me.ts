// Paces “Show me”: it lets the user read the situation, points at its next move, and then makes it.
import { useEffect, useMemo, useState } from "preact/hooks";
import { shownMove } from "#simulator/lab-kit/play/show-me";
import { isAtRest, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { after } from "../../platform/ticker";
import type { Dispatch } from "./state";

const GLANCE_MS = 300;
const READING_MS = 1500;
const POINTING_MS = 1100;

interface Demonstration {
  /** The move that is about to be made. The clock must stand still until then. */
  readonly move: Move | undefined;
  readonly isPointing: boolean;
}

export function useShowMe(turn: Turn, dispatch: Dispatch, speed: number): Demonstration {
  const move = useMemo(() => shownMove(turn), [turn]);
  const [pointedAt, setPointedAt] = useState<Turn>();
  const isPointing = pointedAt === turn;
  useEffect(() => {
    if (speed === 0 || turn.showing === undefined) return undefined;
    if (!move) return isAtRest(turn) ? dispatch({ kind: "give up" }) : undefined;
    const news = turn.journal.at(-1);
    const isFresh = news?.kind === "situation" && news.cursor === turn.cursor && news.cursor > turn.from;
    return isPointing
      ? after(POINTING_MS / speed, () => dispatch({ kind: "shown move", move }))
      : after((isFresh ? READING_MS : GLANCE_MS) / speed, () => setPointedAt(turn));
  }, [turn, isPointing, speed]);
  return { move, isPointing };
}
