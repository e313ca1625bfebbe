// The interface between a simulated system and everything that runs it: the simulator, the player, the views and the
// checker. A run is a list of steps, which does not record whether the random scheduler, the user, a script or the
// checker chose them.

/**
 * Picks one of the options, in proportion to `weights` if given. It is the only source of randomness inside a
 * transition, and its results are recorded with the step so that they can be replayed.
 */
export type Choose = <T>(from: readonly T[], weights?: readonly number[]) => T;

/**
 * A predicate on states. "always" must hold in every state; "reachable" must hold in some, so that the model is not
 * vacuous.
 */
export interface Property<S> {
  readonly id: string;
  readonly title: string;
  readonly kind: "always" | "reachable";
  /**
   * For a liveness goal: whether it must hold again and again (□◇) or from some point on (◇□). By default, holding once
   * is enough (◇).
   */
  readonly recurrence?: "infinitely often" | "eventually always";
  holds(state: S): boolean;
}

/** A system as a pure transition function. */
export interface Model<S, A> {
  readonly init: S;
  /** Returns every action that is enabled in a state, in an order that depends only on the state. */
  enabled(state: S): readonly A[];
  /**
   * Returns the state after an action. It must be pure. `now` is the acting node's clock reading, in the simulation's
   * unit of time.
   */
  next(state: S, action: A, pick: Choose, now: number): S;
  readonly properties: readonly Property<S>[];
}

/** One step of a run: the action, its simulated time, and the indices of the options that `pick` chose. */
export interface Step<A> {
  readonly action: A;
  readonly at: number;
  readonly picks?: readonly number[];
}

export type ParameterValue = number | string | boolean;

/** The inputs of a run: the simulation's id, its parameters, the protocol rules that are switched off, and the seed. */
export interface RunSetup {
  readonly lab: string;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly off: readonly string[];
  readonly seed: number;
}
