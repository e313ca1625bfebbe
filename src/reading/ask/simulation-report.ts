// Tells the reader what was checked of a drafted simulation, and what was not.
import { formatCount, joinList, upperFirst, withFullStop } from "#base/text";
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

function checkedText({ scope, checked: { promise, states, faults, rules } }: DraftedSimulation): string {
  const searched = `${formatCount(states, "state")} of ${withoutFullStop(scope)}`;
  // The scope may name a fault that the code itself plays, such as a lying server.
  const injected = faults.length > 0 ? joinList(faults) : "no crashes or network faults";
  const needed =
    rules.length === 1 ? "the one rule" : `${rules.length === 2 ? "either" : "any one"} of the ${rules.length} rules`;
  return `“${withoutFullStop(promise)}” holds in all ${searched}. The checker injected ${injected}. The property fails without ${needed}.`;
}

export const arrivalOf = (simulation: DraftedSimulation): Arrival => ({
  title: simulation.title,
  opening: Math.max(
    0,
    simulation.remarks.findIndex(({ number }) => number === 1),
  ),
  facts: [
    ["Checked", checkedText(simulation)],
    ...(simulation.omissions ? [["Not simulated", withFullStop(simulation.omissions)] as const] : []),
    ["Not checked", "that it is the paper’s protocol. Only a language model has compared the two."],
  ],
  questions: simulation.questions.map(({ rule, question }) => ({ rule, question })),
});

/** Returns the text of the simulation's section in its commentary, whose first paragraph labels its remarks. */
export function reportMarkdown(simulation: DraftedSimulation, model: string): string {
  const { scope, departures, questions } = simulation;
  return [
    inertLine(`Checked for ${withoutFullStop(scope)}, but not proved to match the paper.`),
    ...arrivalOf(simulation).facts.map(([label, text]) => `**${label}:** ${inertLine(text)}`),
    ...departures.map(({ text }) => inertLine(text).replace(/^[\w ]+:/, "**$&**")),
    ...questions.map(({ question }) => `**An open question:** ${inertLine(question)}`),
    inertLine(`${upperFirst(model)} wrote the simulation.`),
  ].join("\n\n");
}
