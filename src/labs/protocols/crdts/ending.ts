// What each person sees at their own replica.
import type { Ending, Face } from "../lab-kit";
import { expectedCount, hasCorrectCount } from "./properties";
import { isSetType, valueText } from "./protocol";
import { type CrdtTypes, exampleElement, formatSet, formatSigned, haveSameUpdates, type Replica } from "./state";

const faces: readonly Face[] = ["long hair", "short hair", "curls", "glasses"];

function describe(replica: Replica): string {
  const value = valueText(replica);
  if (isSetType(replica.of))
    return value === formatSet(true) ? `sees ${exampleElement} on the list` : "sees an empty list";
  if (hasCorrectCount(replica)) return `sees ${value}`;
  return `sees ${value}, but it should be ${formatSigned(expectedCount(replica))}`;
}

export const ending: Ending<CrdtTypes> = {
  observe({ nodes, stateOf }) {
    const views = nodes.map((node, at) => {
      const replica = stateOf(node);
      const hasDiverged = nodes
        .map(stateOf)
        .some((other) => haveSameUpdates(other, replica) && valueText(other) !== valueText(replica));
      // A counter has one right value, so a replica that shows it is not to blame for a disagreement.
      const isWrong = replica.of === "counter" ? !hasCorrectCount(replica) : hasDiverged;
      return { who: node, face: faces[at], text: describe(replica), isWrong };
    });
    // Two people who see the same wrong thing would crowd out the one who disagrees with them.
    return views.filter(({ text, isWrong }, at) => !isWrong || views.findIndex((other) => other.text === text) === at);
  },
};
