// Tells the reader what was checked of a drafted simulation, and what was not.
import { formatCount, upperFirst, withFullStop } from "#base/text";
import { conditionsOf, verdictClauses } from "../model/departures";
import type { VariedSearch } from "../model/drafted-lab-report";
import { inertLine } from "../model/inert-text";
import type { DraftedSimulation, OpenQuestion } from "./simulation-draft";

/** The news of a simulation, in plain text. */
export interface Arrival {
  readonly title: string;
  /** The position, among its remarks in the paper's order, of the one that introduces the story. */
  readonly opening: number;
  /** Each is a label and its text. */
  readonly facts: readonly (readonly [string, string])[];
  readonly questions: readonly Pick<OpenQuestion, "rule" | "question">[];
}

const withoutFullStop = (text: string): string => text.replace(/\.$/, "");

function checkedText({ scope, checked: { promise, states, rules } }: DraftedSimulation): string {
  const searched = `${formatCount(states, "state")} of ${withoutFullStop(scope)}`;
  const needed =
    rules.length === 1 ? "the one rule" : `${rules.length === 2 ? "either" : "any one"} of the ${rules.length} rules`;
  return `“${withoutFullStop(promise)}” holds in all ${searched}, and fails without ${needed}.`;
}

function variedText(searches: readonly VariedSearch[]): string {
  const undecided = conditionsOf(searches, "undecided");
  return [
    ...verdictClauses(searches).map((clause, at) => `${at === 0 ? "the property" : "It"} ${clause}.`),
    ...(undecided === "" ? [] : [`The checker could not decide whether it holds if ${undecided}.`]),
  ].join(" ");
}

function factsOf(simulation: DraftedSimulation): Arrival["facts"] {
  const { omissions, checked } = simulation;
  const facts = [
    ["Checked", checkedText(simulation)],
    ["Injected", checked.injected.map(withFullStop).join(" Also ")],
    ["Assumed", checked.assumed.join(" ")],
    ["With other faults", variedText(checked.variations)],
    ["Not simulated", omissions && withFullStop(omissions)],
    ["Not checked", "that it is the paper’s protocol. Only a language model has compared the two."],
  ] as const;
  return facts.filter(([, text]) => text !== "");
}

export const arrivalOf = (simulation: DraftedSimulation): Arrival => ({
  title: simulation.title,
  opening: Math.max(
    0,
    simulation.remarks.findIndex(({ number }) => number === 1),
  ),
  facts: factsOf(simulation),
  questions: simulation.questions.map(({ rule, question }) => ({ rule, question })),
});

/** Returns the text of the simulation's section in its commentary, whose first paragraph labels its remarks. */
export function reportMarkdown(simulation: DraftedSimulation, model: string): string {
  const { scope, departures, questions } = simulation;
  return [
    inertLine(`Checked for ${withoutFullStop(scope)}, but not proved to match the paper.`),
    ...factsOf(simulation).map(([label, text]) => `**${label}:** ${inertLine(text)}`),
    ...departures.map(({ text }) => inertLine(text).replace(/^[\w ]+:/, "**$&**")),
    ...questions.map(({ question }) => `**An open question:** ${inertLine(question)}`),
    inertLine(`${upperFirst(model)} wrote the simulation.`),
  ].join("\n\n");
}
