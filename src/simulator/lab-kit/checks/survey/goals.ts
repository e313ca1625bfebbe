// Chooses where to check a simulation's goals, and tells a mistake from a known limit of the protocol: two-phase commit
// blocks while its coordinator is down, and Paxos can livelock.
import { searchedFaults } from "#simulator/checker/search/best-counterexample";
import type { RunSetup } from "#simulator/kernel/model";
import { modelCheckingSetup, runFromPath } from "../ablation";
import { checkKindOf } from "../check-plan";
import { faultKindOf } from "#simulator/kernel/world";
import { faultParameters } from "../../fault-parameters";
import type { Lab } from "../../lab";
import type { LabGoalResult } from "../liveness";
import { valuesText } from "../../settings";
import type { Claims, PlayedScenario } from "./claims";
import { configurationKey, distinctSetups, withValues } from "./configurations";

/** Returns the configuration that is declared for liveness, and those of the rules that protect a goal. */
export function declaredGoalSetups(lab: Lab): readonly RunSetup[] {
  if (!lab.liveness) return [];
  const ofRules = lab.rules.filter((rule) => checkKindOf(lab, rule) === "liveness").map(({ broken }) => broken);
  return distinctSetups(
    lab,
    [lab.liveness, ...ofRules].map((one) => modelCheckingSetup(lab, one)),
  );
}

/** Returns the liveness configuration with each scenario's switches and choices, and one of its faults. */
export function scenarioGoalSetups(lab: Lab, claims: Claims): readonly RunSetup[] {
  if (!lab.liveness) return [];
  const base = modelCheckingSetup(lab, lab.liveness);
  const faults = searchedFaults
    .map((kind) => ({ kind, id: faultParameters[kind][0] }))
    .filter(({ id }) => id in base.parameters);
  const noFaults = Object.fromEntries(faults.map(({ id }) => [id, 0]));
  return claims.scenarios.filter(shouldReachGoals).flatMap(({ setup, run }) => {
    const features = Object.entries(setup.parameters).filter(([, value]) => typeof value !== "number");
    const featured = withValues(base, { ...Object.fromEntries(features), ...noFaults });
    const shown = faults.filter(({ kind }) => run.events.some(({ action }) => faultKindOf(action) === kind));
    return shown.length === 0 ? [featured] : shown.map(({ id }) => withValues(featured, { [id]: 1 }));
  });
}

/** A scenario that misses a goal and still bears out its claim may be there to show just that. */
const shouldReachGoals = ({ scenario, run }: PlayedScenario): boolean =>
  scenario.off.length === 0 &&
  (!scenario.shows(run) || (run.model.progress?.goals ?? []).every(({ holds }) => holds(run.last)));

/** Returns why a missed goal is taken to be a known limit of the protocol, or undefined if it is a mistake. */
export function knownLimit(lab: Lab, setup: RunSetup, { goals, noWayOut, endless }: LabGoalResult): string | undefined {
  const isPromised = lab.rules.some(
    ({ protects, broken }) =>
      goals.includes(protects) &&
      configurationKey(lab, modelCheckingSetup(lab, broken)) === configurationKey(lab, setup),
  );
  if (noWayOut || !endless || isPromised) return undefined;
  const run = runFromPath(lab, setup, endless.beginning);
  const { last, length } = run;
  const awaitsRepair = last.cuts.length > 0 || Object.values(last.nodes).some(({ up }) => !up);
  const { isUnfinished, offer, tone, settings } =
    lab.situation({ run, setup, from: length, cursor: length }, true) ?? {};
  const mayBlock = isUnfinished ? offer?.kind === "restart" : tone === "warning";
  if (awaitsRepair && (!lab.explainsWaits || mayBlock)) return "while a node or a link stays down";
  // A scenario may switch off the very feature that would end the wait.
  const isDeclared = declaredGoalSetups(lab).some((one) => configurationKey(lab, one) === configurationKey(lab, setup));
  if (settings && !isDeclared) return `without ${valuesText(lab, settings, "ids")}`;
  const livelock = lab.scenarios.find(({ repeatsFrom, off }) => repeatsFrom !== undefined && off.length === 0);
  return livelock && endless.loop.length > 0 ? `in an endless run, as in “${livelock.title}”` : undefined;
}
