// Says how a run differs from its protocol as the paper has it, so that a text need not.
import { plural } from "#base/text";
import { formatParameterValue } from "../charts/measure-chart";
import { applyVocabulary } from "#simulator/views/presenter";
import { faultParameters } from "../fault-parameters";
import { switchableRules } from "../settings";
import type { ScenarioRun } from "./story";

type Setup = Pick<ScenarioRun, "lab" | "setup">;

/**
 * Returns a line such as "Rule off: Commit wait" for those of the rules that `isKnown` accepts, if any is off. A rule
 * that the paper rejects is left out, because a run without it is the paper's own design.
 */
export function rulesOffLine({ lab, setup }: Setup, isKnown: (id: string) => boolean = () => true): string | undefined {
  const titles = switchableRules(lab)
    .filter(({ notInPaper }) => !notInPaper)
    .filter((rule) => setup.off.includes(rule.id) && rule.applies?.(setup.parameters) !== false && isKnown(rule.id))
    .map(({ title }) => applyVocabulary(title, lab.presenter));
  return titles.length === 0 ? undefined : `${plural(titles.length, "Rule")} off: ${titles.join("; ")}`;
}

/** A fault budget limits only the checker. */
const isFaultBudget = (id: string): boolean => Object.values(faultParameters).some(([each]) => each === id);

/** Returns "Title: value" for each setting that has an effect, and differs from the simulation's default. */
export const changedSettings = ({ lab, setup: { parameters } }: Setup): readonly string[] =>
  lab.parameters
    .filter((each) => parameters[each.id] !== each.initial && each.applies?.(parameters) !== false)
    .filter((each) => !isFaultBudget(each.id) && (each.kind !== "choice" || !each.cosmetic))
    .map((each) => applyVocabulary(`${each.title}: ${formatParameterValue(each, parameters[each.id])}`, lab.presenter));
