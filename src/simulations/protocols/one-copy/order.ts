// One search decides linearizability and sequential consistency, and finds the linearization points.

/** A call by a client. `to` is null until it returns. */
export interface Span {
  readonly who: string;
  readonly from: number;
  readonly to: number | null;
}

/** Both models keep each client's own order. Linearizability also keeps the real-time order between clients. */
export type Model = "linearizable" | "sequential";

/**
 * Returns an order of the calls that a single copy accepts, if there is one. `apply` returns the copy's contents after
 * a call, or undefined if the call's result is impossible.
 */
export function findOrder<C extends Span, S>(
  calls: readonly C[],
  model: Model,
  contents: S,
  apply: (contents: S, call: C) => S | undefined,
): readonly C[] | undefined {
  if (calls.length === 0) return [];
  const precedes = (a: Span, b: Span): boolean =>
    (model === "linearizable" || a.who === b.who) && a.to !== null && a.to < b.from;
  for (const first of calls) {
    const others = calls.filter((call) => call !== first);
    const after = others.some((other) => precedes(other, first)) ? undefined : apply(contents, first);
    const rest = after !== undefined && findOrder(others, model, after, apply);
    if (rest) return [first, ...rest];
  }
  return undefined;
}

/**
 * Lists an order's calls from left to right. A call that has slid before one that it really followed appears twice:
 * in its turn, and as a ghost after the last such call.
 */
export function withGhosts<C extends Span>(
  order: readonly C[],
): readonly { readonly call: C; readonly isGhost: boolean }[] {
  const lastFollowed = ({ from }: C): number => order.findLastIndex(({ to }) => to !== null && to < from);
  return order.flatMap((call, at) => [
    { call, isGhost: false },
    ...order.slice(0, at).flatMap((slid) => (lastFollowed(slid) === at ? { call: slid, isGhost: true } : [])),
  ]);
}

/** The least distance between two points, so that they can be told apart. */
const GAP = 0.45;

/** Places each linearization point midway between the earliest and the latest instant that the order allows. */
export const linearizationPoints = (order: readonly Span[], now: number): readonly number[] =>
  order.map((_, at) => {
    const earliest = Math.max(...order.slice(0, at + 1).map(({ from }, nth) => from + (at - nth) * GAP));
    const latest = Math.min(...order.slice(at).map(({ to }, nth) => (to ?? now) - nth * GAP));
    return (earliest + latest) / 2;
  });
