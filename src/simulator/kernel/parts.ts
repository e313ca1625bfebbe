// A system whose state is a tuple of parts, and whose rules each read only a few of them. It reads like a specification
// and is fast to search, because a rule's outcomes are memoised by the parts that it names.

export interface StatePart<V> {
  readonly name: string;
  readonly init: V;
  /** A state constraint, as in TLC: states in which it is false are neither counted nor explored. */
  within?(value: V): boolean;
}

/** A transition rule that reads only the parts that it names. */
export interface PartsRule<V> {
  readonly name: string;
  readonly parts: readonly string[];
  /** The parts that it may change; all of them by default. Independent rules need not be searched in every order. */
  readonly changes?: readonly string[];
  /** Returns the possible next values of the named parts, or none if the rule is disabled. */
  next(values: readonly V[]): readonly (readonly V[])[];
}

export interface PartsProperty<V> {
  readonly id: string;
  readonly title: string;
  readonly kind: "always" | "reachable";
  readonly parts: readonly string[];
  holds(values: readonly V[]): boolean;
}

export interface PartsModel<V> {
  readonly parts: readonly StatePart<V>[];
  readonly rules: readonly PartsRule<V>[];
  readonly properties: readonly PartsProperty<V>[];
  /**
   * Interchangeable components, each given as its parts in the same order. No rule or property may distinguish them, so
   * a search visits only one of the states that differ by a permutation.
   */
  readonly alike?: Readonly<Record<string, readonly string[]>>;
}
