// The results of checks as plain data, which can be stored with a simulation or sent from a worker.
import type { ParameterValue } from "#simulator/kernel/model";
import type { NetStep } from "#simulator/kernel/recording";

type Values = Readonly<Record<string, ParameterValue>>;

export type CheckKind = "safety" | "liveness";
export type ProposalVerdict = "works" | "breaks" | "stuck";

/** What a check searched and what it assumed. */
export interface SearchScope {
  /** The settings that are neither faults nor bounds. */
  readonly settings: Values;
  readonly rulesOff: readonly string[];
  /** The most faults of each kind that one run may have. Absent for a system that has no network. */
  readonly faults?: Readonly<Record<string, number>>;
  readonly bounds: Values;
  readonly assumptions: readonly string[];
  /** Invariants that held vacuously, and `reachable` properties that no state satisfied. */
  readonly unexercised: readonly { readonly property: string; readonly title: string }[];
  readonly warnings: readonly string[];
}

export interface ProposalSearch {
  readonly kind: CheckKind;
  /** 0 if a script was replayed instead. */
  readonly states: number;
  readonly scope: SearchScope;
}

interface StoredRun {
  readonly settings: Values;
  readonly seed: number;
  readonly steps: readonly NetStep<unknown>[];
}

/** A run in which a proposal that works changes what a node does. */
export interface NearMiss extends StoredRun {
  /** The index of the first step that differs from the paper's protocol. */
  readonly changeAt: number;
}

/** A run that violates an invariant or misses a goal. */
interface FailingRun extends StoredRun {
  readonly property: string;
  /** The number of steps before the loop of an endless run. */
  readonly repeatsFrom?: number;
  /** False for a script, and for the runs of a liveness search. */
  readonly isShortest: boolean;
}

export interface ProposalResult {
  readonly verdict: ProposalVerdict | "undecided";
  /** Why the verdict is undecided. */
  readonly doubt?: string;
  /** If there is a `run`, the last search found it. */
  readonly searches: readonly ProposalSearch[];
  readonly run?: FailingRun;
  readonly nearMiss?: NearMiss;
}

/** The results of one simulation, keyed by the proposal's id. */
export type ProposalResults = Readonly<Record<string, ProposalResult>>;
