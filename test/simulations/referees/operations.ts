// Clients' operations, and linearizability from Herlihy and Wing's definition.
import type { Operation } from "#simulator/histories/history";
import type { ClientEvent } from "#simulator/kernel/client-history";

/** Pairs each call with its client's next answer. Times are positions in `events`. */
export const operationsIn = (events: readonly ClientEvent[]): readonly Operation[] =>
  events.flatMap((call, invoked): Operation[] => {
    if (call.type !== "call") return [];
    const returned = events.findIndex(({ client }, at) => at > invoked && client === call.client);
    const answer = events[returned];
    const { client: process, object, kind, input } = call;
    return answer?.type === "answer"
      ? [{ process, object, kind, input, invoked, returned, output: answer.output, status: "ok" }]
      : [{ process, object, kind, input, invoked, status: "info" }];
  });

export const finishedBefore = (a: Operation, b: Operation): boolean => (a.returned ?? Infinity) < b.invoked;

/** Whether the operations on one register have a legal order that respects `precedes`. Pending ones are optional. */
export function hasLegalOrder(operations: readonly Operation[], precedes: typeof finishedBefore): boolean {
  const visited = new Set<string>();
  const search = (rest: readonly Operation[], value: unknown): boolean => {
    const key = `${rest.map(({ invoked }) => invoked).join()} ${String(value)}`;
    if (rest.every(({ status }) => status !== "ok")) return true;
    if (visited.has(key)) return false;
    visited.add(key);
    return rest.some((next, at) => {
      if (rest.some((other) => precedes(other, next))) return false;
      const others = rest.toSpliced(at, 1);
      if (next.kind === "read") return next.output === value && search(others, value);
      if (next.kind === "write") return search(others, next.input);
      const [from, to] = next.input as readonly unknown[];
      const succeeds = value === from;
      return (next.output ?? succeeds) === succeeds && search(others, succeeds ? to : value);
    });
  };
  // A pending operation matters only if it may have written something that another has seen.
  const matters = ({ status, kind, input }: Operation): boolean =>
    status === "ok" || kind === "cas" || (kind === "write" && operations.some(({ output }) => output === input));
  return search(operations.filter(matters), null);
}

export const isNotLinearizable = ({ clientEvents }: { readonly clientEvents: readonly ClientEvent[] }): boolean =>
  !hasLegalOrder(operationsIn(clientEvents), finishedBefore);
