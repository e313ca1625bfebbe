// The additional members of a simulation that was loaded from a user's file.
import type { ClientEvent } from "#simulator/kernel/client-history";
import type { Definition, Types } from "./contract/contract";
import type { Lab } from "./lab";
import type { SourceError } from "./source-error";

/** The id of the invariant that no handler throws, which lets the checker find the shortest run to an exception. */
export const noErrorsPropertyId = "no-errors";

/** The prefix of the error that `todo` throws. */
export const todoErrorPrefix = "Not written yet: ";

/** The sandbox in which a simulation runs. */
export interface Sandbox {
  /** Returns the stack of the author's code that is running. */
  stack(): string;
  /** Returns whether the code has exceeded a limit, after which none of it runs. */
  hasHalted(): boolean;
}

/** What an author's code has been seen to do so far. */
export interface UserCodeObservations {
  readClock?: true;
  goalError?: SourceError;
  hasResponded?: true;
  /** For each kind of operation that has yet to complete, the number of times that a judged history contained one. */
  readonly pendingKinds?: Map<string, number>;
  /** The number of handler calls that have changed a node's state. */
  changes?: number;
  /** The paths of the predicates that have been called, such as “invariants.mutex.holds”. */
  readonly evaluated?: Set<string>;
  /** For each response, an error whose stack locates the call of `here.respond`. Absent for built-in simulations. */
  readonly responseSites?: WeakMap<ClientEvent, Error>;
  readonly sandbox?: Sandbox | undefined;
}

/** A simulation from a user's file. */
export interface UserLab extends Lab {
  readonly exercise?: Exercise;
  /** Returns the first exception that any of the file's functions has thrown so far. */
  thrown(): SourceError | undefined;
  /** Returns the number of exceptions that they have thrown so far. */
  thrownCount(): number;
  /**
   * Returns the error with which the simulation was stopped for good, because it hung, ran out of memory or
   * has an invariant that judges nothing. Its later results are meaningless.
   */
  halted(): SourceError | undefined;
  /** Returns the first mistake so far that rules out a check, although the simulation can still be played. */
  defect(): SourceError | undefined;
  /** Returns an error at the line of a function in the definition, which `name` gives as a path. */
  errorIn(name: string, reason: string): SourceError;
  /** Returns whether an invariant's `holds` has been called so far. */
  hasEvaluated(invariant: string): boolean;
  /** Returns whether a handler has called `here.respond` so far. */
  hasResponded(): boolean;
  /** Returns the kinds of operation that have never completed, with counts that rise whenever one is seen pending. */
  pendingKinds(): ReadonlyMap<string, number>;
  /** Returns the number of handler calls so far that have changed a node's state. */
  changeCount(): number;
  /** Returns the first harmless mistake that its pictures have had so far. */
  warning(): string | undefined;
  /** Returns the first exception that a `reachable` or `eventually` goal has thrown so far. */
  goalError(): SourceError | undefined;
  /** Returns whether a handler has read `here.now` so far. */
  readClock(): boolean;
}
export const isUserLab = (lab: Lab): lab is UserLab => "thrown" in lab;
export type Exercise = NonNullable<Definition<Types>["exercise"]>;
