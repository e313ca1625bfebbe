// What search knows about a simulation, in the editor, on the website and in MCP alike.
import {
  type LabDescription,
  labSummaries,
  ruleDescriptions,
  runSummaries,
  type ScenarioDescription,
} from "./descriptions";
import { keywordsOf, labAliases } from "./lab-keywords";

interface SearchableLab extends Pick<LabDescription, "id" | "title" | "session"> {
  readonly summary: string;
  readonly alias: string | undefined;
  readonly keywords: readonly string[];
  readonly scenarios: readonly SearchableScenario[];
  readonly rules: typeof ruleDescriptions;
}

interface SearchableScenario extends Pick<ScenarioDescription, "id" | "title" | "watch"> {
  readonly question: string | undefined;
  readonly outcome: string | undefined;
  readonly events: string;
}

function searchableScenario(
  lab: LabDescription,
  { id, title, watch, moments }: ScenarioDescription,
): SearchableScenario {
  const { question, premise = "", claim } = runSummaries[`${lab.id}/${id}`] ?? {};
  const events = [premise, ...moments.map((moment) => moment.title)].filter(Boolean).join(". ");
  return { id, title, watch, question, outcome: lab.kind === "study" ? watch : claim, events };
}

/** A user's simulation brings its own summary. */
export const searchableLab = (lab: LabDescription & { readonly summary?: string }): SearchableLab => ({
  id: lab.id,
  title: lab.title,
  session: lab.session,
  summary: lab.summary ?? labSummaries[lab.id]?.summary ?? "",
  alias: labAliases[lab.id],
  keywords: keywordsOf(lab.id),
  scenarios: lab.scenarios.filter(({ isBorrowed }) => !isBorrowed).map((scenario) => searchableScenario(lab, scenario)),
  rules: ruleDescriptions.filter((rule) => rule.lab === lab.id),
});
