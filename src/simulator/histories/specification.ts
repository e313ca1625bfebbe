// Sequential specifications of objects. States are interned, so that a search handles only small integers.
import { canonicalJson } from "#simulator/kernel/canonical";
import { fifoQueue } from "./collections/fifo-queue";
import type { OperationKind, Operation, JsonValue } from "./history";
import {
  fencedMutex,
  peakHolders,
  mutex,
  type ObjectType,
  ownerAwareMutex,
  reentrantMutex,
  semaphore,
  versionedRegister,
} from "./objects";

/** The type and initial values of a history's objects. */
export interface Specification {
  readonly id:
    | "register"
    | "cas-register"
    | "key-value"
    | "versioned-register"
    | "mutex"
    | "owner-aware-mutex"
    | "reentrant-mutex"
    | "fenced-mutex"
    | "semaphore"
    | "fifo-queue";
  readonly kinds: readonly OperationKind[];
  /** The initial value. */
  readonly initial: JsonValue;
  /** Overrides `initial` for individual objects. */
  readonly initials?: ReadonlyMap<string, JsonValue>;
  /**
   * Where the initial values come from: the file or the user, a guess, or the first reads at the user's request. If
   * absent, they are the type's defaults.
   */
  readonly origin?: "declared" | "guessed" | "unknown";
  /** The object's behaviour, unless it is a register or a key. */
  readonly object?: ObjectType;
}

export type InitialValues = Partial<Pick<Specification, "initial" | "initials" | "origin">>;

/** Returns one object's initial value. */
export const initialValueOf = ({ initial, initials }: Specification, object: string): JsonValue =>
  initials?.has(object) ? (initials.get(object) ?? null) : initial;

export const registerSpecification: Specification = { id: "register", kinds: ["read", "write"], initial: null };
const casRegister: Specification = { id: "cas-register", kinds: ["read", "write", "cas"], initial: null };
/** null, "" and [] all denote a key that was never written. */
const keyValue: Specification = { id: "key-value", kinds: ["read", "write", "cas", "append"], initial: "" };
const lock = (id: Specification["id"], object: ObjectType): Specification => ({
  id,
  kinds: ["acquire", "release"],
  initial: null,
  object,
});
export const specifications: readonly Specification[] = [
  registerSpecification,
  casRegister,
  keyValue,
  { id: "versioned-register", kinds: ["read", "write", "cas"], initial: null, object: versionedRegister },
  lock("mutex", mutex),
  lock("owner-aware-mutex", ownerAwareMutex),
  lock("reentrant-mutex", reentrantMutex),
  lock("fenced-mutex", fencedMutex),
  lock("semaphore", semaphore),
  { id: "fifo-queue", kinds: ["enqueue", "dequeue", "drain"], initial: null, object: fifoQueue },
];

const specificationById = (id: Specification["id"]): Specification =>
  specifications.find((one) => one.id === id) ?? keyValue;

/**
 * Infers the type of a lock. Clients of a semaphore report the fencing token 0, and a lock that its holder acquires
 * again is reentrant.
 */
function inferLockType(history: readonly Operation[]): Specification {
  const objects = [...new Set(history.map(({ object }) => object))];
  const subhistories = objects.map((object) => history.filter((one) => one.object === object));
  const tokens = history.flatMap(({ kind, output }) =>
    kind === "acquire" && typeof output === "number" ? [output] : [],
  );
  if (tokens.some((token) => token > 0)) return specificationById("fenced-mutex");
  if (tokens.length > 0) return { ...specificationById("semaphore"), initials: inferPermits(history) };
  const owner = ({ input, process }: Operation): string => (typeof input === "string" ? input : process);
  const isReentrant = subhistories.some((subhistory) =>
    [...new Set(subhistory.map(owner))].some(
      (one) => peakHolders(subhistory.filter((operation) => owner(operation) === one)) > 1,
    ),
  );
  if (isReentrant) return specificationById("reentrant-mutex");
  return specificationById(history.some(({ input }) => typeof input === "string") ? "owner-aware-mutex" : "mutex");
}

/** Looks up a specification by id. A semaphore gets the fewest permits that fit the history. */
export function findSpecification(id: string | undefined, history: readonly Operation[]): Specification | undefined {
  const found = specifications.find((one) => one.id === id);
  return found?.id === "semaphore" ? { ...found, initials: inferPermits(history) } : found;
}

/** Returns the fewest permits that explain each semaphore's acquisitions. */
const inferPermits = (history: readonly Operation[]): ReadonlyMap<string, JsonValue> =>
  new Map(
    [...new Set(history.map(({ object }) => object))].map((object) => [
      object,
      Math.max(1, peakHolders(history.filter((one) => one.object === object))),
    ]),
  );

/** Returns the simplest specification that supports every operation, with the given initial values. */
export function inferSpecification(history: readonly Operation[], initialValues: InitialValues = {}): Specification {
  if (history.some(({ kind }) => kind === "txn")) return withInitialValues(registerSpecification, initialValues);
  if (history.every(({ kind }) => kind === "acquire" || kind === "release") && history.length > 0)
    return withInitialValues(inferLockType(history), initialValues);
  if (history.some(({ kind, version }) => kind !== "read" && version !== undefined))
    return withInitialValues(specificationById("versioned-register"), initialValues);
  const simplest = specifications.find(({ kinds }) => history.every(({ kind }) => kinds.includes(kind))) ?? keyValue;
  return withInitialValues(simplest, initialValues);
}

/** Replaces a specification's initial values, including those inferred for single objects, if any are given. */
export function withInitialValues(
  specification: Specification,
  { initial, initials, origin }: InitialValues,
): Specification {
  if (initial === undefined && !initials?.size) return specification;
  const { initials: _, ...type } = specification;
  return {
    ...type,
    ...(initial !== undefined && { initial }),
    ...(initials && { initials }),
    ...(origin && { origin }),
  };
}

/** Returns the specification without any declared or guessed initial values. */
export const defaultInitialValues = ({ id }: Specification): Specification => specificationById(id);

/** A sentinel for a value that no operation reads or writes. It is compared by identity, so nothing can equal it. */
const unmentioned: JsonValue = {};

/** Returns a string that is equal for equal values, with fast paths for numbers and strings. */
export const valueKey = (value: JsonValue): string =>
  typeof value === "number" ? `${value}` : typeof value === "string" ? `"${value}` : canonicalJson(value);

/** Interns one object's states as integers. */
export class StateInterner {
  readonly #ids = new Map<string, number>();
  readonly #values: JsonValue[] = [];
  readonly #appended: (Map<number, number> | undefined)[] = [];
  readonly #specification: Specification;
  readonly initial: number;
  readonly object: ObjectType | undefined;

  constructor(specification: Specification, object: string) {
    this.#specification = specification;
    this.object = specification.object;
    const initialValue = initialValueOf(specification, object);
    this.initial = this.id(this.object ? this.object.begin(initialValue) : initialValue);
  }

  id(value: JsonValue): number {
    const state = this.#specification.id === "key-value" && isEmptyValue(value) ? "" : value;
    const key = valueKey(state);
    const cached = this.#ids.get(key);
    if (cached !== undefined) return cached;
    this.#ids.set(key, this.#values.length);
    return this.#values.push(state) - 1;
  }

  value(id: number): JsonValue {
    return this.#values[id] as JsonValue;
  }

  /** Returns a fresh state that no operation mentions and that appends cannot turn into a mentioned one. */
  freshState(): number {
    return this.#values.push(unmentioned) - 1;
  }

  /** Whether appends alone certainly cannot turn `from` into `to`. */
  cannotReachByAppends(from: number, to: number): boolean {
    if (from === to) return false;
    const before = this.value(from);
    const after = this.value(to);
    if (typeof before === "string" && typeof after === "string") return !after.startsWith(before);
    if (Array.isArray(before) && Array.isArray(after)) return before.length >= after.length;
    return before !== "" && before !== unmentioned;
  }

  /** Returns the state after appending the interned value `fragment`, or -1 if that is impossible. */
  append(state: number, fragment: number): number {
    const cached = (this.#appended[state] ??= new Map()).get(fragment);
    if (cached !== undefined) return cached;
    const before = this.value(state);
    const appendedValue = appendValue(before, this.value(fragment));
    const next = before === unmentioned ? state : appendedValue === undefined ? -1 : this.id(appendedValue);
    this.#appended[state]?.set(fragment, next);
    return next;
  }
}

const isEmptyValue = (value: JsonValue): boolean => value === null || (Array.isArray(value) && value.length === 0);

function appendValue(state: JsonValue, fragment: JsonValue): JsonValue | undefined {
  if (typeof fragment === "string" && typeof state === "string") return state + fragment;
  if (Array.isArray(state)) return [...state, fragment];
  return state === "" ? [fragment] : undefined;
}

/** Returns the next state, or -1 if the operation's result is impossible in `state`. */
export type StateTransition = (state: number) => number;

export interface CompiledOperation {
  readonly step: StateTransition;
  /** True if it never changes the state: a read, or a compare-and-set that failed or writes what it expects. */
  readonly isReadOnly: boolean;
  /** Equal for equivalent operations. */
  readonly key: string;
}

/** Compiles an operation and its result into a transition. Returns undefined if it constrains nothing. */
export function compileOperation(operation: Operation, states: StateInterner): CompiledOperation | undefined {
  const { kind, input, output, status } = operation;
  if (status === "fail") return undefined;
  const isCompleted = status === "ok";
  if (states.object !== undefined)
    return isCompleted || kind !== "read" ? compileObjectOperation(operation, states, states.object) : undefined;
  switch (kind) {
    case "read": {
      if (!isCompleted) return undefined;
      const observed = states.id(output ?? null);
      return { step: (state) => (state === observed ? state : -1), isReadOnly: true, key: `r${observed}` };
    }
    case "write": {
      const next = states.id(input);
      return { step: () => next, isReadOnly: false, key: `w${next}` };
    }
    case "append": {
      const fragment = states.id(input);
      return { step: (state) => states.append(state, fragment), isReadOnly: false, key: `a${fragment}` };
    }
    case "cas": {
      const [from, to] = (input as readonly JsonValue[]).map((value) => states.id(value)) as [number, number];
      if (isCompleted && output === false) {
        return { step: (state) => (state === from ? -1 : state), isReadOnly: true, key: `n${from}` };
      }
      // An indeterminate compare-and-set that changes nothing is the same as one that never happened.
      if (!isCompleted && (from === to || output === false)) return undefined;
      return { step: (state) => (state === from ? to : -1), isReadOnly: from === to, key: `c${from},${to}` };
    }
    // The remaining kinds do not apply to registers.
    default:
      return undefined;
  }
}

function compileObjectOperation(operation: Operation, states: StateInterner, { apply }: ObjectType): CompiledOperation {
  const cache = new Map<number, number>();
  const { kind, process, input, output, status, version } = operation;
  const step: StateTransition = (state) => {
    const before = cache.get(state);
    if (before !== undefined) return before;
    const after = apply(states.value(state), operation);
    const next = after === undefined ? -1 : states.id(after);
    cache.set(state, next);
    return next;
  };
  return { step, isReadOnly: kind === "read", key: canonicalJson([kind, process, input, output, status, version]) };
}
