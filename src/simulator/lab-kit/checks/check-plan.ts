// Chooses the configuration that a check searches. With a rule switched off, it must be one in which the rule matters:
// otherwise "every property holds" would suggest that the rule is unnecessary.
import type { RunSetup } from "#simulator/kernel/model";
import { modelCheckingSetup } from "./ablation";
import type { CheckKind } from "../check-results";
import type { Lab, ProtocolRule } from "../lab";
import { switchableRules } from "../settings";

export interface CheckPlan {
  readonly setup: RunSetup;
  /** The rule that declares this configuration. Undefined for the simulation's default configuration. */
  readonly rule: ProtocolRule | undefined;
}

/** Returns the kind of check that fails without a rule: liveness if it protects a goal, otherwise safety. */
export const checkKindOf = (lab: Lab, { protects }: ProtocolRule): CheckKind =>
  lab.liveness && lab.build(modelCheckingSetup(lab, lab.liveness)).progress?.goals.some(({ id }) => id === protects)
    ? "liveness"
    : "safety";

/** Chooses the configuration. If several rules are off, uses that of the first one relevant to this kind of check. */
export function planCheck(lab: Lab, kind: CheckKind, off: readonly string[]): CheckPlan {
  const rule = off
    .flatMap((id) => switchableRules(lab).filter((each) => each.id === id))
    .find((each) => checkKindOf(lab, each) === kind);
  const configuration = rule?.broken ?? (kind === "liveness" ? lab.liveness : undefined);
  return { setup: { ...modelCheckingSetup(lab, configuration), off }, rule };
}
