// A referee restates an invariant from its title and the paper, independently of the simulation's own predicate. These
// types are all that it sees of a run: no rules, settings or explanations, and only the state fields that it lists.
//
// Write it in a few lines, without reading the predicate. Judge the whole run in true time, including any state that
// crashes erased, and never list a history variable. If the invariant's meaning depends on a setting, use `only` to
// restrict the referee to one value of it.
//
// A referee can share its invariant's blind spot, so also read each predicate beside the handlers. Ask whether it still
// matches its title after a duplicated message, a crash and restart, a faulty clock, or two operations with equal
// values. Add each run that fools it to the protocol's `verdicts.test.ts`.
import type { ClientEvent } from "#simulator/kernel/client-history";
import type { ParameterValue } from "#simulator/kernel/model";
import type { NetAction, Packet, Timer } from "#simulator/kernel/world";
import type { RequestOf, RuleOf, SettingsOf, Types } from "#simulator/lab-kit/contract/contract";

/** The whole system between two steps. */
export interface Moment<S, M> {
  /** True time. */
  readonly at: number;
  /** The reading of a node's own clock. */
  clock(node: string): number;
  readonly states: Readonly<Record<string, S>>;
  /** The nodes that have not crashed, including paused ones. */
  readonly up: readonly string[];
  readonly inFlight: readonly Packet<M>[];
  readonly timers: readonly Timer[];
}

/** A step at a node, from `moments[index]` to `moments[index + 1]`. */
export interface Step<S, M, R> {
  readonly index: number;
  readonly kind: NetAction<R>["type"];
  readonly node: string;
  /** The reading of the node's own clock. */
  readonly clock: number;
  readonly before: S;
  readonly after: S;
  readonly request: R | undefined;
  readonly received: M | undefined;
  readonly from: string | undefined;
  /** The step that sent `received`, unless it was in flight from the start. */
  readonly origin: Step<S, M, R> | undefined;
  readonly sent: readonly Packet<M>[];
  readonly clientEvents: readonly ClientEvent[];
}

export interface ObservedRun<S, M, R> {
  readonly nodes: readonly string[];
  readonly initial: Readonly<Record<string, S>>;
  readonly moments: readonly Moment<S, M>[];
  readonly steps: readonly Step<S, M, R>[];
  /** Every state that any node has had, including those that a crash erased. */
  readonly everHeld: readonly { readonly node: string; readonly state: S }[];
  readonly clientEvents: readonly ClientEvent[];
}

type KeyOf<S> = S extends unknown ? keyof S : never;
type Visible<S, K> = S extends unknown ? Pick<S, K & keyof S> : never;

/** A run in which only the state fields `K` are visible. History variables must not be among them. */
export type RunOf<T extends Types, K extends KeyOf<T["state"]>> = ObservedRun<
  Visible<T["state"], K>,
  T["message"],
  RequestOf<T>
>;

/** Returns true if the run violates the invariant. It must then object to every longer run too. */
type Objects<R> = { objects(run: R): boolean }["objects"];

/**
 * A referee for an invariant that refers to something that no run reveals, such as the size of a window. It is written
 * for one value, and is consulted only about runs with that value.
 */
interface NarrowReferee<R, Settings, Rule> {
  readonly only: { readonly settings?: Partial<Settings>; readonly with?: Rule; readonly without?: Rule };
  readonly objects: Objects<R>;
}

/** A protocol's referees, by the ids of its invariants. */
export type Referees<T extends Types, K extends KeyOf<T["state"]>> = Readonly<
  Record<string, Objects<RunOf<T, K>> | NarrowReferee<RunOf<T, K>, SettingsOf<T>, RuleOf<T>>>
>;

export type AnyRun = ObservedRun<unknown, unknown, unknown>;
export type AnyReferee = Objects<never> | NarrowReferee<never, Record<string, ParameterValue>, string>;
