// Validates a check, chooses its configuration and runs it.
import type { SearchBounds } from "#simulator/checker/search/bounds";
import type { RunSetup } from "#simulator/kernel/model";
import { checkKindOf, planCheck } from "#simulator/lab-kit/checks/check-plan";
import type { Lab } from "#simulator/lab-kit/lab";
import { validateSetup, withParameters } from "#simulator/lab-kit/settings";
import { requireRule, UsageError } from "../arguments";
import { checkEverything } from "./everything";
import { checkLiveness } from "./liveness";
import type { CheckEnvironment, CheckReport } from "./report";
import { checkRules } from "./rules";
import { checkSafety } from "./safety";

export interface CheckQuery {
  readonly lab: Lab;
  /** Overrides for the configuration that `planCheck` chooses. */
  readonly parameters: RunSetup["parameters"];
  readonly off: readonly string[];
  /** Switches off each rule in turn. */
  readonly rules: boolean;
  readonly progress: boolean;
  readonly bounds: SearchBounds;
}

export function runCheck(query: CheckQuery, environment: CheckEnvironment): Promise<CheckReport> {
  const { lab, parameters, off, progress, bounds } = query;
  if (query.rules) {
    if (off.length > 0 || Object.keys(parameters).length > 0)
      throw new UsageError("--rules has its own settings for each rule: it takes no --off and no --set.");
    if (progress) throw new UsageError("check takes --rules or --progress, not both.");
    if (lab.rules.length === 0) throw new UsageError(`${lab.title} has no rules to switch off.`);
    return checkRules(lab, bounds, environment);
  }
  if (!progress && off.length === 0 && Object.keys(parameters).length === 0)
    return checkEverything(lab, bounds, environment);
  const kinds = off.map((id) => checkKindOf(lab, requireRule(lab, id)));
  const kind = progress || (kinds.length > 0 && !kinds.includes("safety")) ? "liveness" : "safety";
  const plan = planCheck(lab, kind, off);
  const setup = withParameters(lab, plan.setup, parameters);
  const problems = validateSetup(lab, setup);
  if (problems.length > 0) throw new UsageError(problems.join("\n"));
  return kind === "liveness"
    ? checkLiveness(lab, setup, bounds, environment)
    : checkSafety(lab, { setup, rule: plan.rule }, bounds, environment);
}
