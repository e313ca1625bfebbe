// Shorthands for the two safety searches that tests and benchmarks run most.
import type { SearchBounds } from "#simulator/checker/search/bounds";
import type { SearchProgress } from "#simulator/checker/search/exploration";
import type { RunSetup } from "#simulator/kernel/model";
import {
  type Ablation,
  ablationRequest,
  interpretAblation,
  type SafetyResult,
  searchSafety,
} from "#simulator/lab-kit/checks/ablation";
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";

/** Searches every state of a configuration. */
export const searchAllStates = (
  lab: Lab,
  setup: RunSetup,
  bounds: SearchBounds,
): Generator<SearchProgress, SafetyResult, void> => searchSafety(lab, { setup, bounds });

/** Searches a rule's declared configuration with that rule off. */
export function* searchWithoutRule(
  lab: Lab,
  rule: ProtocolRule,
  bounds: SearchBounds,
): Generator<SearchProgress, Ablation, void> {
  const request = ablationRequest(lab, rule, bounds);
  return interpretAblation(lab, rule, request, yield* searchSafety(lab, request));
}
