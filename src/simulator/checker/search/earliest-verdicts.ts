// Records the first state that decides each property, as a violation or a witness. Most states decide nothing, and one
// bitwise test dismisses them.
import { anyProperty } from "./exploration";
import { type PackedModel, propertiesMax } from "../encoding/packed";

export class EarliestVerdicts {
  /**
   * The mask of undecided properties. An `always` property is decided when it is false, a `reachable` one when it is
   * true.
   */
  #undecided: number;
  readonly #expected: number;
  /** For each decided property, by its position, the index of the deciding state. */
  readonly #deciders = new Map<number, number>();
  /** Whether a property that ends the search has been decided. */
  hasFound = false;

  constructor(
    readonly properties: PackedModel<unknown, unknown>["properties"],
    readonly until: string | undefined,
  ) {
    if (properties.length > propertiesMax) throw new Error(`A model may have ${propertiesMax} properties at most.`);
    this.#undecided = (1 << properties.length) - 1;
    this.#expected = properties.reduce((bits, { kind }, at) => (kind === "always" ? bits | (1 << at) : bits), 0);
  }

  record(verdicts: number, stateIndex: number): void {
    const decided = (verdicts ^ this.#expected) & this.#undecided;
    if (decided === 0) return;
    this.#undecided &= ~decided;
    this.properties.forEach(({ id, kind }, at) => {
      if ((decided & (1 << at)) === 0) return;
      this.#deciders.set(at, stateIndex);
      if (id === this.until || (this.until === anyProperty && kind === "always")) this.hasFound = true;
    });
  }

  decidedBy(property: number): number | undefined {
    return this.#deciders.get(property);
  }
}
