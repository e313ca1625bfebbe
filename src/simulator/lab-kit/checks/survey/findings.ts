// What a survey found and covered, as data that a worker can send.
import type { RandomCounterexample } from "#simulator/checker/random/random-search";
import type { RunSetup } from "#simulator/kernel/model";
import type { NetStep } from "#simulator/kernel/recording";
import type { SafetyResult } from "../ablation";
import type { LabLivenessResult } from "../liveness";

/** A run that violates an invariant or, if `stall` describes what it waits for, does not recover once healed. */
export interface RecoveryFinding {
  readonly kind: "recovery";
  readonly setup: RunSetup;
  readonly property: string;
  readonly steps: readonly NetStep<unknown>[];
  readonly stall?: string;
}

export type SurveyFinding = { readonly setup: RunSetup } & (
  | { readonly kind: "scenario"; readonly scenario: string; readonly property: string; readonly step: number }
  // "continued" is a run that goes on from the violation of a lemma.
  | ({ readonly kind: "safety" | "continued" } & SafetyResult["violations"][number])
  | { readonly kind: "liveness"; readonly result: LabLivenessResult }
  | ({ readonly kind: "random" } & RandomCounterexample<unknown, unknown>)
  | RecoveryFinding
);

export type SafetyFinding = Exclude<SurveyFinding, { readonly kind: "liveness" }>;
export type PathFinding = Exclude<SafetyFinding, { readonly kind: "scenario" | "recovery" }>;

/** A lemma that was violated first. `hasConsequence` says whether a real failure was found as well. */
export interface ViolatedLemma {
  readonly property: string;
  readonly hasConsequence: boolean;
}

export interface CoveredSearch {
  readonly kind: "safety" | "liveness";
  readonly parameters: RunSetup["parameters"];
  readonly states: number;
  readonly complete: boolean;
}

export interface Coverage {
  readonly scenarios: readonly string[];
  readonly searches: readonly CoveredSearch[];
  readonly runs: number;
  /** The runs that had to finish their work once their faults were healed. */
  readonly healedRuns: number;
  /** Scenarios that are outside the simulation's assumptions. */
  readonly excluded: readonly string[];
  /** Options and switches that nothing tried, as `setting=value`. */
  readonly untried: readonly string[];
  /** The kinds of fault that no search or random run could inject, by the ids of their settings. */
  readonly untriedFaults: readonly string[];
  /** Failures that were not counted as mistakes. */
  readonly warnings: readonly string[];
}
