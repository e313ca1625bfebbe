// The names and titles that the host and the pages need to list simulations and to check links. Bundles import a stored
// copy (`scripts/build/descriptions.mjs`), so that no simulation's code is loaded before the simulation is opened.
import { describeLab, type LabDescription } from "./describe-lab";
import { labs, studies } from "./index";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";
import { type StatedRule, statedRulesOf } from "#simulator/lab-kit/rule-sentences";
import { fullStatement } from "#simulator/lab-kit/rule-statement";

export type { LabDescription, ScenarioDescription } from "./describe-lab";

/** The details that a list of simulations shows beside each title. */
export type LabSummary = Pick<Lab, "paper" | "summary">;

/** A rule that can be switched off, with the id of its lab. */
interface RuleDescription extends Pick<ProtocolRule, "id" | "title" | "section" | "statement"> {
  readonly lab: string;
  /** What goes wrong without it. */
  readonly outcome: string;
}

export const labDescriptions: readonly LabDescription[] = [...labs, ...studies].map(describeLab);

/** Scenario ids, keyed by lab id. A page that shows a single lab needs no more than these. */
export const scenarioIds: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  labDescriptions.map(({ id, scenarios }) => [id, scenarios.map((scenario) => scenario.id)]),
);

export const studyIds: readonly string[] = studies.map(({ id }) => id);

/** The ids of a study's parts, keyed by its own. */
export const studyParts: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  studies.flatMap(({ id, parts }) => (parts ? [[id, parts.map((part) => part.id)]] : [])),
);

/** Keyed by lab id. Only the host needs the summaries and rules, so they are separate from `labDescriptions`. */
export const labSummaries: Readonly<Record<string, LabSummary>> = Object.fromEntries(
  [...labs, ...studies].map(({ id, paper, summary }) => [id, { paper, summary }]),
);

/** The titles of each protocol's challenges, keyed by lab id. */
export const challengeTitles: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  labs.map(({ id, play }) => [id, play.challenges.map(({ title }) => title)]),
);

function outcomeWithout(lab: Lab, { broken, protects, withoutIt }: ProtocolRule): string {
  const property = lab.build(modelCheckingSetup(lab, broken)).properties.find(({ id }) => id === protects);
  const change = withoutIt === undefined ? "This rule is switched off." : `Without this rule, ${withoutIt}`;
  return property ? `${change} That breaks “${property.title}”.` : change;
}

export const ruleDescriptions: readonly RuleDescription[] = labs.flatMap((lab) =>
  lab.rules.map((rule) => ({
    lab: lab.id,
    id: rule.id,
    title: rule.title,
    section: rule.section,
    statement: fullStatement(rule),
    outcome: outcomeWithout(lab, rule),
  })),
);

export const statedRules: readonly StatedRule[] = labs.flatMap(statedRulesOf);

/** What each run asks and concludes, for search. Keyed by "lab/scenario". */
export const runSummaries: Readonly<Record<string, Readonly<Record<"question" | "premise" | "claim", string>>>> =
  Object.fromEntries(
    labs.flatMap((lab) =>
      lab.scenarios
        .filter(({ goal }) => !goal)
        .map(({ id, question = "", premise = "", claim }) => [`${lab.id}/${id}`, { question, premise, claim }]),
    ),
  );
