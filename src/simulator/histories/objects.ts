// Sequential specifications of locks and a versioned register, for the linearizability search.
import type { Operation, JsonValue } from "./history";

/** An object's sequential behaviour, as a state machine. */
export interface ObjectType {
  /** Builds the initial state from the declared initial value. */
  readonly begin: (initial: JsonValue) => JsonValue;
  /** Returns the next state, or undefined if the operation's result is impossible in `state`. */
  readonly apply: (state: JsonValue, operation: Operation) => JsonValue | undefined;
}

/** A wildcard for an owner that was not recorded. */
const unknownOwner = "?";
const ownerOf = ({ input, process, status }: Operation): string =>
  typeof input === "string" ? input : status === "ok" ? process : unknownOwner;
const ownersMatch = (one: JsonValue | undefined, other: string): boolean =>
  one === other || one === unknownOwner || other === unknownOwner;
const tokenOf = ({ output, status }: Operation): number => (typeof output === "number" && status === "ok" ? output : 0);

/** A lock that any client may release. */
export const mutex: ObjectType = {
  begin: () => "free",
  apply: (state, { kind }) => {
    if (kind === "acquire") return state === "free" ? "held" : undefined;
    return state === "held" ? "free" : undefined;
  },
};

/** A lock that only its holder may release. */
export const ownerAwareMutex: ObjectType = {
  begin: () => null,
  apply: (state, operation) => {
    const owner = ownerOf(operation);
    if (operation.kind === "acquire") return state === null ? owner : undefined;
    return state !== null && ownersMatch(state, owner) ? null : undefined;
  },
};

/** A lock that its holder may acquire again, and must release equally often. */
export const reentrantMutex: ObjectType = {
  begin: () => null,
  apply: (state, operation) => {
    const owner = ownerOf(operation);
    const [holder, count] = (state ?? [owner, 0]) as readonly [string, number];
    if (!ownersMatch(holder, owner)) return undefined;
    const resolvedOwner = holder === unknownOwner ? owner : holder;
    if (operation.kind === "acquire") return [resolvedOwner, count + 1];
    return count === 0 ? undefined : count === 1 ? null : [resolvedOwner, count - 1];
  },
};

/** A reentrant lock that gives each new holder a higher fencing token. */
export const fencedMutex: ObjectType = {
  begin: () => [null, 0, 0],
  apply: (state, operation) => {
    const [holder, count, highest] = state as readonly [string | null, number, number];
    const owner = ownerOf(operation);
    const token = tokenOf(operation);
    const isHolder = holder !== null && ownersMatch(holder, owner);
    if (operation.kind === "release") {
      return isHolder ? [count === 1 ? null : holder, count - 1, highest] : undefined;
    }
    if (isHolder) return token === 0 || token === highest ? [holder, count + 1, highest] : undefined;
    return holder === null && (token === 0 || token > highest) ? [owner, 1, Math.max(token, highest)] : undefined;
  },
};

/**
 * A counting semaphore, whose initial value is the number of permits. A named owner can only release permits that it
 * holds.
 */
export const semaphore: ObjectType = {
  begin: (permits) => [typeof permits === "number" ? permits : 1, {}],
  apply: (state, operation) => {
    const [available, holders] = state as readonly [number, Readonly<Record<string, number>>];
    const owner = typeof operation.input === "string" ? operation.input : unknownOwner;
    if (operation.kind === "acquire")
      return available > 0 ? [available - 1, { ...holders, [owner]: (holders[owner] ?? 0) + 1 }] : undefined;
    const from = [owner, unknownOwner, ...(owner === unknownOwner ? Object.keys(holders) : [])].find(
      (one) => (holders[one] ?? 0) > 0,
    );
    if (from === undefined) return undefined;
    const { [from]: held = 1, ...others } = holders;
    return [available + 1, held === 1 ? others : { ...others, [from]: held - 1 }];
  },
};

/** A register whose version increases by one with each update. Reads return the value and the version. */
export const versionedRegister: ObjectType = {
  begin: (initial) => [0, initial],
  apply: (state, { kind, input, output, status, version: reported }) => {
    const [before, value] = state as readonly [number, JsonValue];
    const version = status === "ok" ? reported : undefined;
    const matchesValue = (one: JsonValue | undefined): boolean => JSON.stringify(one ?? null) === JSON.stringify(value);
    if (kind === "read") {
      return (version === undefined || version === before) && matchesValue(output) ? state : undefined;
    }
    const [from, to] = kind === "cas" ? (input as readonly [JsonValue, JsonValue]) : [value, input];
    if (kind === "cas" && output === false && status === "ok") return matchesValue(from) ? undefined : state;
    return matchesValue(from) && (version === undefined || version === before + 1) ? [before + 1, to] : undefined;
  },
};

/** Returns the peak number of certain holders: acquire responses minus release invocations, releases first on ties. */
export function peakHolders(operations: readonly Operation[]): number {
  const changes = operations.flatMap(({ kind, status, invoked, returned = Infinity }): readonly [number, number][] => {
    if (kind === "release" && status !== "fail") return [[invoked, -1]];
    return kind === "acquire" && status === "ok" ? [[returned, 1]] : [];
  });
  let held = 0;
  let peak = 0;
  for (const [, change] of changes.sort(([a, deltaA], [b, deltaB]) => a - b || deltaA - deltaB)) {
    held += change;
    peak = Math.max(peak, held);
  }
  return peak;
}
