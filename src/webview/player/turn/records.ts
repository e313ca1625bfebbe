// Remembers which goals the user has won, and in how few moves. A win by “Show me” is not remembered.
import { useEffect, useRef, useState } from "preact/hooks";
import * as z from "zod/mini";
import { movesOf, rewind, type Turn } from "../../../lab-kit/play/turn";
import { storedValue } from "../../platform/stored";

/** The fewest moves in which each of a simulation's goals has been won, by the goal's id. */
export type Records = ReadonlyMap<string, number>;

const storeOf = (lab: string) => storedValue(`goals ${lab}`, z.array(z.tuple([z.string(), z.number()])));

/** Returns the records after the step from one turn to the next, or the same records if it has set none. */
export function withNewWins(records: Records, before: Turn, turn: Turn): Records {
  if (turn.wasShown || turn.challenge !== before.challenge) return records;
  const inPassing = turn.won.filter((id) => id !== turn.challenge && !before.won.includes(id));
  const wins = inPassing.map((id) => [id, movesOf(turn).length] as const);
  if (turn.challenge !== undefined && turn.wonAt !== undefined && before.wonAt === undefined)
    wins.push([turn.challenge, movesOf(rewind(turn, turn.wonAt)).length]);
  const better = wins.filter(([id, moves]) => moves > 0 && moves < (records.get(id) ?? Infinity));
  return better.length > 0 ? new Map([...records, ...better]) : records;
}

/** The first render has no records, because the build prerenders it. A turn that opens already won sets none. */
export function useRecords(lab: string, turn: Turn | undefined): Records {
  const [records, setRecords] = useState<Records>(new Map());
  useEffect(() => setRecords(new Map(storeOf(lab).get())), [lab]);
  const previous = useRef(turn);
  useEffect(() => {
    const before = previous.current;
    previous.current = turn;
    if (!before || !turn || (before.won === turn.won && before.wonAt === turn.wonAt)) return;
    // Another window may have stored a record meanwhile.
    const known = new Map([...records, ...(storeOf(lab).get() ?? [])]);
    const next = withNewWins(known, before, turn);
    if (next === known) return;
    storeOf(lab).set([...next]);
    setRecords(next);
  }, [turn]);
  return records;
}
