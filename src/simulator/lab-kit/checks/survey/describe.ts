// Describes what a survey covered and found, for the terminal, assistants and the panel.
import { formatCount, joinList } from "#base/text";
import { sum } from "#base/numbers";
import { phraseToText } from "#simulator/kernel/phrase";
import type { Recording } from "#simulator/kernel/recording";
import { modelCheckingSetup, runFromPath } from "../ablation";
import type { Lab, Scenario } from "../../lab";
import { isUserLab } from "../../user-lab";
import { faultNouns, livenessVerdict, type ScopeSection } from "../search-scope";
import { type Naming, valuesText } from "../../settings";
import { playWithRulesOn } from "./claims";
import type { Coverage, CoveredSearch, SafetyFinding, SurveyFinding, ViolatedLemma } from "./findings";
import { shortTitle } from "#simulator/views/presenter";

interface ReplayedViolation {
  readonly property: string;
  readonly title: string;
  /** What went wrong, in the simulation's words. */
  readonly what: string;
  /** The run, which ends at the violation. */
  readonly run: Recording;
}

function runOf(lab: Lab, finding: SafetyFinding): Recording {
  if (finding.kind === "scenario")
    return playWithRulesOn(lab, lab.scenarios.find(({ id }) => id === finding.scenario) as Scenario, finding.step).run;
  if (finding.kind !== "recovery") return runFromPath(lab, finding.setup, finding.path);
  const run = runFromPath(lab, finding.setup, [], { ...(lab.scenarios[0] as Scenario), schedule: [] });
  for (const step of finding.steps) run.append(step);
  return run;
}

export function replayFinding(lab: Lab, finding: SafetyFinding): ReplayedViolation {
  const { property } = finding;
  const run = runOf(lab, finding);
  if (finding.kind === "recovery" && finding.stall !== undefined) {
    const what = `The run does not recover, although its faults have been healed. ${finding.stall}`;
    return { property, title: "Work finishes once the faults are healed", what, run };
  }
  const title = run.model.properties.find(({ id }) => id === property)?.title ?? property;
  const what = phraseToText(lab.presenter.violation(property, run, run.length), lab.presenter.word);
  return { property, title, what: what || title, run };
}

export function describeFinding(lab: Lab, finding: SurveyFinding): string {
  if (finding.kind === "liveness") return livenessVerdict(lab, finding.setup, finding.result, "ids");
  const { run, what } = replayFinding(lab, finding);
  return `violated in ${formatCount(run.length, "step")}: ${what}`;
}

/** Says what the violation of a lemma does or does not show. Undefined if no lemma was violated. */
export function describeLemma(lab: Lab, lemma: ViolatedLemma | undefined): string | undefined {
  if (!lemma) return undefined;
  const { properties } = lab.build(modelCheckingSetup(lab));
  const name = shortTitle(properties.find(({ id }) => id === lemma.property)?.title ?? lemma.property);
  return lemma.hasConsequence
    ? `“${name}” failed first. It is only a lemma of the proof, so the check went on to a failure that users would see.`
    : `“${name}” is only a lemma of the proof. No run was found that violates anything else, so this version may still be safe.`;
}

/** Returns labelled sections, omitting the empty ones. */
export function coverageSections(lab: Lab, covered: Coverage, naming: Naming): readonly ScopeSection[] {
  const { scenarios, searches, runs, healedRuns, excluded, untried, untriedFaults, warnings } = covered;
  const describeSearches = (kind: CoveredSearch["kind"], noun: string): readonly string[] => {
    const all = searches.filter((search) => search.kind === kind);
    const states = formatCount(sum(all.map((search) => search.states)), "state");
    const complete = all.filter((search) => search.complete).length;
    return all.length === 0 ? [] : [`${formatCount(all.length, noun)} (${complete} searched in full), ${states}`];
  };
  const nameOption = (text: string): string => {
    const [id = "", value = ""] = text.split(/=(.*)/);
    const isSwitch = lab.parameters.some((one) => one.id === id && one.kind === "switch");
    return valuesText(lab, { [id]: isSwitch ? value === "true" : value }, naming);
  };
  const nameScenario = (id: string): string =>
    naming === "ids" ? id : `“${lab.scenarios.find((one) => one.id === id)?.title ?? id}”`;
  const skipped = [
    ...(untriedFaults.length > 0 ? [joinList(faultNouns(untriedFaults))] : []),
    ...(untried.length > 0 ? [untried.map(nameOption).join(naming === "ids" ? ", " : "; ")] : []),
    ...(excluded.length > 0
      ? [`scenarios outside the protocol's assumptions: ${excluded.map(nameScenario).join(", ")}`]
      : []),
  ];
  const sections = [
    ["Scenarios", [`${scenarios.length}, with every rule on`]],
    ["Invariants", describeSearches("safety", "further configuration")],
    ["Goals", describeSearches("liveness", "configuration")],
    ["Random runs", runs > 0 ? [`${runs.toLocaleString("en")}, with varied settings and faults`] : []],
    ["Recovery", healedRuns > 0 ? [`${formatCount(healedRuns, "run")} finished once the faults were healed`] : []],
    ["Not tried", skipped],
    // The original's simplifications can hide a mistake in a copy, and the copy's author may not know them.
    ["Simplified", isUserLab(lab) ? lab.simplifications : []],
    ["Warning", warnings],
  ] as const;
  return sections.filter(([, items]) => items.length > 0);
}

/** Summarises a survey that found nothing: “no violation in 2 scenarios and 500 random runs”. */
export function summarizeCoverage({ scenarios, searches, runs, warnings }: Coverage): string {
  const parts = [
    formatCount(scenarios.length, "scenario"),
    ...(searches.length > 0 ? [`${searches.length} further ${searches.length === 1 ? "search" : "searches"}`] : []),
    ...(runs > 0 ? [formatCount(runs, "random run")] : []),
  ];
  return `no violation in ${joinList(parts)}${warnings.length > 0 ? `, but ${formatCount(warnings.length, "warning")}` : ""}`;
}
