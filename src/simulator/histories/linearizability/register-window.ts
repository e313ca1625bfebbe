// Describes the operations pending at one response of a register's history: the states that each needs and produces,
// and which of them are equivalent.
import { addToGroup } from "#base/maps";
import type { History, Operation } from "../history";
import type { Subhistory } from "./subhistory";

/** Each operation's effect, indexed by its position in the subhistory. States are interned ids, and -1 means none. */
export interface RegisterEffects {
  /** The state that a read or a successful compare-and-set observed. */
  readonly requires: Int32Array;
  /** The state that a failed compare-and-set rules out. */
  readonly excludes: Int32Array;
  /** The state that a write or a compare-and-set produces. */
  readonly produces: Int32Array;
  /** 1 if the operation may never have taken effect. */
  readonly optional: Uint8Array;
  /** The word and bit that mark the operation as linearized in a configuration. */
  readonly word: Int32Array;
  readonly bit: Int32Array;
}

/** 30 bits fit a small integer, which engines store unboxed in arrays. */
const bitsPerWord = 30;
export const emptyBitset = (slots: number): readonly number[] =>
  Array.from({ length: Math.max(1, Math.ceil(slots / bitsPerWord)) }, () => 0);

/**
 * Tabulates the effects of a subhistory. `optional` holds history indices. Returns undefined if an operation does not
 * apply to a register.
 */
export function registerEffects(
  history: History,
  { indices, isReadOnly, slot, states }: Subhistory,
  optional: ReadonlySet<number>,
): RegisterEffects | undefined {
  const none = (): Int32Array => new Int32Array(indices.length).fill(-1);
  const effects = {
    requires: none(),
    excludes: none(),
    produces: none(),
    optional: Uint8Array.from(indices, (index) => Number(optional.has(index))),
    word: slot.map((position) => Math.floor(position / bitsPerWord)),
    bit: slot.map((position) => 1 << (position % bitsPerWord)),
  };
  for (const [position, index] of indices.entries()) {
    const { kind, input, output } = history[index] as Operation;
    if (kind === "read") effects.requires[position] = states.id(output ?? null);
    else if (kind === "write") effects.produces[position] = states.id(input);
    else if (kind === "cas" && Array.isArray(input)) {
      const from = states.id(input[0] ?? null);
      const to = states.id(input[1] ?? null);
      if (output === false) effects.excludes[position] = from;
      else effects.requires[position] = from;
      if (isReadOnly[position] === 0) effects.produces[position] = to;
    } else return undefined;
  }
  return effects;
}

/** Equivalent pending operations, in response order. */
export interface OperationGroup {
  /** The required state (-1 for a write) and the resulting state. */
  readonly requires: number;
  readonly produces: number;
  /** Whether every member must take effect visibly. Writes need not, because they can be hidden. */
  readonly mustBeVisible: boolean;
  readonly members: readonly number[];
  /** Pending operations that need the resulting state and cannot get it from a hidden write. */
  readonly dependents: readonly number[];
}

/** Splits the operations pending at response `at` into read-only ones and updates. */
export function pendingOperationsAt(
  { pending, pendingFrom, isReadOnly }: Subhistory,
  at: number,
): { readonly reads: readonly number[]; readonly updates: readonly number[] } {
  const reads: number[] = [];
  const updates: number[] = [];
  for (let offset = pendingFrom[at] as number; offset < (pendingFrom[at + 1] as number); offset++) {
    const position = pending[offset] as number;
    (isReadOnly[position] === 1 ? reads : updates).push(position);
  }
  return { reads, updates };
}

export function groupEquivalentOperations(
  { rank }: Subhistory,
  effects: RegisterEffects,
  reads: readonly number[],
  updates: readonly number[],
): readonly OperationGroup[] {
  const { requires, produces, optional } = effects;
  const compareAndSets = updates.filter((position) => requires[position] !== -1);
  const membersByEffect = new Map<number, number[]>();
  for (const position of updates) {
    const isCompareAndSet = requires[position] !== -1;
    const key =
      ((requires[position] as number) + 1) * 2 ** 26 +
      2 * (produces[position] as number) +
      (isCompareAndSet ? (optional[position] as number) : 0);
    addToGroup(membersByEffect, key, position);
  }
  return [...membersByEffect.values()].map((members) => {
    const [first] = members as [number];
    const required = requires[first] as number;
    const resulting = produces[first] as number;
    if (members.length > 1) members.sort((a, b) => (rank[a] as number) - (rank[b] as number));
    const dependents = compareAndSets.filter((position) => requires[position] === resulting);
    if (required !== -1) dependents.push(...reads.filter((position) => isValidInState(effects, position, resulting)));
    return {
      requires: required,
      produces: resulting,
      mustBeVisible: required >= 0 && optional[first] === 0,
      members,
      dependents,
    };
  });
}

/** Whether the operation's result is valid in `state`. */
export function isValidInState({ requires, excludes }: RegisterEffects, position: number, state: number): boolean {
  return (excludes[position] as number) >= 0
    ? excludes[position] !== state
    : requires[position] === -1 || requires[position] === state;
}
