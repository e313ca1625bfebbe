// Applies a talk to a running order, and edits it. A talk refers to stops by id, so it survives a new question or PDF.
import { type Talk, withEntry } from "../path/talk";
import type { Stop } from "./running-order";

/** Whether the presenter has added a stop, or has accepted an order that has it. */
export function isAccepted(talk: Talk, id: string): boolean {
  const { isIncluded, position } = talk[id] ?? {};
  return isIncluded ?? position !== undefined;
}

export const acceptedIds = (talk: Talk): readonly string[] => Object.keys(talk).filter((id) => isAccepted(talk, id));

/** Whether a stop's `text` has the presenter's words or their commentary's. A standard stop's is fixed. */
export const hasPersonalText = ({ isPersonal, kind }: Stop): boolean => isPersonal === true && kind !== "standard";

/** A new title also replaces a personal stop's words in the recap, because it may have been chosen to hide them. */
export function titled(stop: Stop, talk: Talk): Stop {
  const title = talk[stop.id]?.title;
  if (!title) return stop;
  const question = stop.question && { ...stop.question, html: undefined };
  return { ...stop, heading: title, ...(question && { question }), ...(hasPersonalText(stop) && { text: title }) };
}

/** A stop without a position follows the stop before it in `stops`. The recap stays last. */
export function arranged(stops: readonly Stop[], talk: Talk): readonly Stop[] {
  const positionOf = ({ id }: Stop): number => talk[id]?.position ?? -1;
  const movable = stops.filter(({ kind }) => kind !== "recap");
  const result = movable
    .filter((stop) => positionOf(stop) >= 0)
    .toSorted((one, other) => positionOf(one) - positionOf(other));
  for (const [at, stop] of movable.entries())
    if (!result.includes(stop)) result.splice(result.findIndex((each) => each === movable[at - 1]) + 1, 0, stop);
  return [
    ...result.filter(({ id }) => talk[id]?.isIncluded !== false),
    ...stops.filter(({ kind }) => kind === "recap"),
  ];
}

/** Records the order of the stops, which accepts each of them. */
export const withOrder = (talk: Talk, stops: readonly Pick<Stop, "id" | "kind">[]): Talk =>
  stops
    .filter(({ kind }) => kind !== "recap")
    .reduce((result, { id }, position) => withEntry(result, id, { position }), talk);

/** `stops` are those that are shown, in their current order, and `to` is an index into them. */
export function withStopMoved(talk: Talk, stops: readonly Stop[], stop: Stop, to: number): Talk {
  const at = stops.indexOf(stop);
  if (at < 0 || (stops[to]?.kind ?? "recap") === "recap") return talk;
  return withOrder(talk, stops.toSpliced(at, 1).toSpliced(to, 0, stop));
}

/** A typed point goes last, apart from the closing questions. */
export function withPoint(talk: Talk, stops: readonly Pick<Stop, "id" | "kind">[], id: string, text: string): Talk {
  const at =
    Math.max(
      stops.findLastIndex(({ kind }) => kind !== "standard" && kind !== "recap"),
      0,
    ) + 1;
  return withOrder(withEntry(talk, id, { isIncluded: true, text }), stops.toSpliced(at, 0, { id, kind: "own" }));
}

export const withStopsDropped = (talk: Talk, ids: readonly string[]): Talk =>
  ids.reduce((result, id) => withEntry(result, id, { isIncluded: false }), talk);

export const withStopAdded = (talk: Talk, id: string): Talk => withEntry(talk, id, { isIncluded: true });
