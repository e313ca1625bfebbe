// Describes what a survey covered and found, for the terminal, assistants and the panel.
import { formatCount, joinList } from "../../../base/text";
import { sum } from "../../../base/numbers";
import { phraseToText } from "../../../kernel/phrase";
import type { Recording } from "../../../kernel/recording";
import { runFromPath } from "../ablation";
import type { Lab, Scenario } from "../../lab";
import { livenessVerdict, type ScopeSection } from "../search-scope";
import { playWithRulesOn } from "./claims";
import type { Coverage, CoveredSearch, SurveyFinding } from "./findings";

interface ReplayedViolation {
  readonly property: string;
  readonly title: string;
  /** What went wrong, in the simulation's words. */
  readonly what: string;
  /** The run, which ends at the violation. */
  readonly run: Recording;
}
export type SafetyFinding = Exclude<SurveyFinding, { readonly kind: "liveness" }>;

export function replayFinding(lab: Lab, finding: SafetyFinding): ReplayedViolation {
  const { property } = finding;
  const run =
    finding.kind === "scenario"
      ? playWithRulesOn(lab, lab.scenarios.find(({ id }) => id === finding.scenario) as Scenario, finding.step).run
      : runFromPath(lab, finding.setup, finding.path);
  const title = run.model.properties.find(({ id }) => id === property)?.title ?? property;
  const what = phraseToText(lab.presenter.violation(property, run, run.length), lab.presenter.word);
  return { property, title, what: what || title, run };
}

export function describeFinding(lab: Lab, finding: SurveyFinding): string {
  if (finding.kind === "liveness") return livenessVerdict(lab, finding.setup, finding.result, "ids");
  const { run, what } = replayFinding(lab, finding);
  return `violated in ${formatCount(run.length, "step")}: ${what}`;
}

/** Returns labelled sections, omitting the empty ones. */
export function coverageSections(covered: Coverage): readonly ScopeSection[] {
  const { scenarios, searches, runs, excluded, untried, warnings } = covered;
  const describeSearches = (kind: CoveredSearch["kind"], noun: string): readonly string[] => {
    const all = searches.filter((search) => search.kind === kind);
    const states = formatCount(sum(all.map((search) => search.states)), "state");
    const complete = all.filter((search) => search.complete).length;
    return all.length === 0 ? [] : [`${formatCount(all.length, noun)} (${complete} searched in full), ${states}`];
  };
  const skipped = [
    ...(untried.length > 0 ? [untried.join(", ")] : []),
    ...(excluded.length > 0 ? [`scenarios outside the protocol's assumptions: ${excluded.join(", ")}`] : []),
  ];
  const sections = [
    ["Scenarios", [`${scenarios.length}, with every rule on`]],
    ["Invariants", describeSearches("safety", "further configuration")],
    ["Goals", describeSearches("liveness", "configuration")],
    ["Random runs", runs > 0 ? [`${runs.toLocaleString("en")}, with varied settings and faults`] : []],
    ["Not tried", skipped],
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
