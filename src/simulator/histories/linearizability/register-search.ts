// A linearizability search for registers with repeated values and compare-and-set. It postpones choices in three ways:
// - A write can be hidden: linearized just before another write, and seen at most by concurrent reads. Any write that
// was pending at the last visible write can still be hidden later, so its fate is undecided until it returns.
// - Among equivalent operations, the one that returns first is linearized first, because the others can replace it.
// - Nothing else is linearized until a response needs it (just-in-time linearization: Lowe, "Testing for
// linearizability", 2017).
// Dominated configurations are discarded, so with few distinct values few remain, however many clients there are.
import type { History } from "../history";
import type { Linearization } from "./search-order";
import {
  type RegisterEffects,
  registerEffects,
  type OperationGroup,
  groupEquivalentOperations,
  isValidInState,
  pendingOperationsAt,
  emptyBitset,
} from "./register-window";
import type { Subhistory } from "./subhistory";

interface Trail {
  readonly position: number;
  readonly hidden: boolean;
  readonly before: Trail | undefined;
}

interface Configuration {
  readonly state: number;
  /** The response at which the last visible write was linearized. Operations pending then can hide before it. */
  readonly lastWriteAt: number;
  /** A bit for each pending operation that has been linearized. */
  readonly linearized: readonly number[];
  readonly trail: Trail | undefined;
}

const sliceSize = 500;

/**
 * Searches for a linearization, yielding the number of configurations visited. `optional` holds the writes that may not
 * have happened. Returns undefined if this search does not apply.
 */
export function* searchRegister(
  history: History,
  subhistory: Subhistory,
  configurationsMax: number,
  optional: ReadonlySet<number>,
): Generator<number, Linearization | undefined, void> {
  const { predecessor, returns, indeterminate, initialStates, slotCount } = subhistory;
  const effects =
    indeterminate.length > 0 || predecessor.some((before) => before >= 0)
      ? undefined
      : registerEffects(history, subhistory, optional);
  if (effects === undefined) return undefined;
  let level: readonly Configuration[] = initialStates.map((state) => ({
    state,
    linearized: emptyBitset(slotCount),
    lastWriteAt: -1,
    trail: undefined,
  }));
  let visited = 0;
  let reported = 0;
  for (let at = 0; at < returns.length; at++) {
    const response = new ResponseStep(subhistory, effects, at);
    const next = response.advance(level, configurationsMax - visited);
    visited += response.visited;
    if (visited > configurationsMax) return { type: "spent" };
    if (next.length === 0)
      return { type: "none", order: orderOf(effects, level[0]?.trail), blocked: at, blockedMax: at };
    level = next;
    if (visited - reported < sliceSize) continue;
    yield visited;
    reported = visited;
  }
  return { type: "found", order: orderOf(effects, level[0]?.trail) };
}

/** Advances the set of configurations past one response. */
class ResponseStep {
  readonly #subhistory: Subhistory;
  readonly #effects: RegisterEffects;
  readonly #at: number;
  readonly #returning: number;
  readonly #reads: readonly number[];
  readonly #updates: readonly number[];
  #cachedGroups: readonly OperationGroup[] | undefined;
  visited = 0;

  constructor(subhistory: Subhistory, effects: RegisterEffects, at: number) {
    this.#subhistory = subhistory;
    this.#effects = effects;
    this.#at = at;
    this.#returning = subhistory.returns[at] as number;
    const { reads, updates } = pendingOperationsAt(subhistory, at);
    this.#reads = reads;
    this.#updates = updates;
  }

  /** Computed lazily, because most responses are satisfied without linearizing a write. */
  get #groups(): readonly OperationGroup[] {
    return (this.#cachedGroups ??= groupEquivalentOperations(
      this.#subhistory,
      this.#effects,
      this.#reads,
      this.#updates,
    ));
  }

  /** Returns the configurations that satisfy the response. Stops after visiting `visitsMax`. */
  advance(level: readonly Configuration[], visitsMax: number): readonly Configuration[] {
    const satisfied: Configuration[] = [];
    const unsatisfied: Configuration[] = [];
    const stack: Configuration[] = [];
    const add = (configuration: Configuration): void => {
      if (this.#isLinearized(configuration, this.#returning))
        this.#addUndominated(satisfied, this.#releaseBit(configuration));
      else if (this.#addUndominated(unsatisfied, configuration)) stack.push(configuration);
    };
    for (const configuration of level) {
      const withReads = this.#linearizeReads(configuration, false);
      add(withReads);
      if (this.#isLinearized(withReads, this.#returning)) continue;
      for (const hidden of this.#hide(withReads))
        this.#addUndominated(satisfied, hidden === withReads ? hidden : this.#releaseBit(hidden));
    }
    for (
      let configuration = stack.pop();
      configuration !== undefined && this.visited <= visitsMax;
      configuration = stack.pop()
    ) {
      for (const group of this.#groups) {
        const next = this.#linearizeNext(configuration, group);
        if (next !== undefined) add(next);
      }
    }
    return satisfied;
  }

  #isLinearized({ linearized }: Configuration, position: number): boolean {
    return (
      ((linearized[this.#effects.word[position] as number] as number) & (this.#effects.bit[position] as number)) !== 0
    );
  }

  /** Toggles an operation's bit. */
  #toggle(linearized: readonly number[], position: number): readonly number[] {
    const word = this.#effects.word[position] as number;
    const toggled = (linearized[word] as number) ^ (this.#effects.bit[position] as number);
    return linearized.length === 1 ? [toggled] : linearized.with(word, toggled);
  }

  /** Frees the returning operation's bit for reuse. */
  #releaseBit({ state, lastWriteAt, linearized, trail }: Configuration): Configuration {
    return { state, lastWriteAt, linearized: this.#toggle(linearized, this.#returning), trail };
  }

  /** Linearizes every pending read that is valid in `state`, either now or, if `hidden`, after a hidden write. */
  #linearizeReads(configuration: Configuration, hidden: boolean, state = configuration.state): Configuration {
    let { linearized, trail } = configuration;
    for (const position of this.#reads) {
      if (
        !isValidInState(this.#effects, position, state) ||
        this.#isLinearized(configuration, position) ||
        (hidden && !this.#canHide(configuration, position))
      )
        continue;
      linearized = this.#toggle(linearized, position);
      trail = { position, hidden, before: trail };
    }
    return linearized === configuration.linearized ? configuration : { ...configuration, linearized, trail };
  }

  #canHide({ lastWriteAt }: Configuration, position: number): boolean {
    return (this.#subhistory.pendingSince[position] as number) <= lastWriteAt;
  }

  /**
   * Returns the ways to hide the returning operation before the last visible write, or to omit it if it is optional.
   */
  #hide(configuration: Configuration): readonly Configuration[] {
    const returning = this.#returning;
    const { requires, produces, optional } = this.#effects;
    const hideWrite = (position: number): Configuration => {
      const next = {
        ...configuration,
        linearized: this.#toggle(configuration.linearized, position),
        trail: { position, hidden: true, before: configuration.trail },
      };
      return this.#linearizeReads(next, true, produces[position] as number);
    };
    if (!this.#canHide(configuration, returning)) return optional[returning] === 1 ? [configuration] : [];
    if (produces[returning] !== -1)
      return requires[returning] === -1 ? [hideWrite(returning)] : optional[returning] === 1 ? [configuration] : [];
    return this.#groups.flatMap((group) => {
      if (group.requires !== -1 || !isValidInState(this.#effects, returning, group.produces)) return [];
      const write = group.members.find(
        (member) => !this.#isLinearized(configuration, member) && this.#canHide(configuration, member),
      );
      return write === undefined ? [] : [hideWrite(write)];
    });
  }

  /** Linearizes the group's next operation, if doing so before this response can help. */
  #linearizeNext(
    configuration: Configuration,
    { requires, produces, members, mustBeVisible, dependents }: OperationGroup,
  ): Configuration | undefined {
    if (requires !== -1 && requires !== configuration.state) return undefined;
    const position = members.find((member) => !this.#isLinearized(configuration, member));
    if (position === undefined) return undefined;
    const returning = this.#returning;
    const helpsResponse =
      position === returning ||
      (this.#effects.produces[returning] === -1 && isValidInState(this.#effects, returning, produces));
    if (
      !mustBeVisible &&
      !helpsResponse &&
      dependents.every((dependent) => this.#isLinearized(configuration, dependent))
    )
      return undefined;
    const trail = { position, hidden: false, before: configuration.trail };
    return this.#linearizeReads(
      {
        state: produces,
        lastWriteAt: requires === -1 ? this.#at : configuration.lastWriteAt,
        linearized: this.#toggle(configuration.linearized, position),
        trail,
      },
      false,
    );
  }

  /** Adds a configuration and removes those that it dominates. Returns false if it is itself dominated. */
  #addUndominated(configurations: Configuration[], configuration: Configuration): boolean {
    this.visited += 1 + (configurations.length >> 4);
    for (const other of configurations) if (this.#dominates(other, configuration)) return false;
    let kept = 0;
    for (const other of configurations) if (!this.#dominates(configuration, other)) configurations[kept++] = other;
    configurations.length = kept;
    configurations.push(configuration);
    return true;
  }

  /** Whether `configuration` dominates `other`: every continuation of `other` is also possible from it. */
  #dominates(configuration: Configuration, other: Configuration): boolean {
    if (configuration.state !== other.state || configuration.lastWriteAt < other.lastWriteAt) return false;
    if (
      this.#reads.some(
        (position) => this.#isLinearized(other, position) && !this.#isLinearized(configuration, position),
      )
    )
      return false;
    return this.#groups.every(({ members, mustBeVisible }) => {
      // Each operation still to be linearized in `other` needs a counterpart in `configuration` that returns no
      // earlier.
      let surplus = 0;
      for (let memberIndex = members.length - 1; memberIndex >= 0; memberIndex--) {
        const position = members[memberIndex] as number;
        surplus += Number(this.#isLinearized(other, position)) - Number(this.#isLinearized(configuration, position));
        if (surplus < 0) return false;
      }
      return surplus === 0 || !mustBeVisible;
    });
  }
}

/** Converts a trail to an order, placing hidden operations just before the preceding visible write. */
function orderOf({ requires, produces }: RegisterEffects, trail: Trail | undefined): readonly number[] {
  const order: number[] = [];
  let hiddenPositions: number[] = [];
  // Walk backwards, holding hidden operations until their visible write is reached.
  for (let at = trail; at !== undefined; at = at.before) {
    if (at.hidden) {
      hiddenPositions.push(at.position);
      continue;
    }
    order.push(at.position);
    if (requires[at.position] !== -1 || produces[at.position] === -1) continue;
    order.push(...hiddenPositions);
    hiddenPositions = [];
  }
  return order.toReversed();
}
