// What each person sees at their own replica.
import type { Ending } from "../lab-kit";
import { expectedCount, hasCorrectCount } from "./properties";
import { isSetType, valueText } from "./protocol";
import {
  type CrdtTypes,
  exampleElement,
  faceOf,
  formatSet,
  formatSigned,
  haveSameUpdates,
  includesUpdate,
  nameOf,
  type Replica,
} from "./state";

function describe(replica: Replica): string {
  const value = valueText(replica);
  if (isSetType(replica.of))
    return value === formatSet(true) ? `sees ${exampleElement} on the list` : "sees an empty list";
  if (hasCorrectCount(replica)) return `sees ${value}`;
  return `sees ${value}, but it should be ${formatSigned(expectedCount(replica))}`;
}

export const ending: Ending<CrdtTypes> = {
  /** Says what an OR-Set makes of its first removal, once every replica has every update. */
  outcome({ nodes, stateOf, steps, settings }) {
    const removal = steps.find(({ request }) => request?.type === "remove");
    if (settings.type !== "or-set" || removal?.node === undefined) return undefined;
    const replicas = nodes.map(stateOf);
    const remover = stateOf(removal.node);
    if (!replicas.every((replica) => haveSameUpdates(replica, remover))) return undefined;
    const who = nameOf(removal.node);
    const { known: seen } = removal.stateOf(removal.node);
    const unseen = remover.known.find((update) => update.does === "add" && !includesUpdate(seen, update));
    const stays = replicas.map((replica) => valueText(replica) === formatSet(true));
    if (!unseen)
      return stays.includes(true)
        ? undefined
        : {
            name: `${exampleElement} goes`,
            tone: "plain",
            sentence: `${who} had seen every addition, so the removal deletes them all, on every phone.`,
          };
    const cause = `${who} had not seen ${nameOf(unseen.by)}'s ${exampleElement}`;
    if (!stays.includes(false))
      return { name: `${exampleElement} stays`, sentence: `${cause}, so the removal spares it on every phone.` };
    return stays.includes(true)
      ? { name: "lists differ", sentence: `${cause}, but the removal deletes it on the phones that already have it.` }
      : undefined;
  },
  observe({ nodes, stateOf }) {
    const views = nodes.map((node) => {
      const replica = stateOf(node);
      const hasDiverged = nodes
        .map(stateOf)
        .some((other) => haveSameUpdates(other, replica) && valueText(other) !== valueText(replica));
      // A counter has one right value, so a replica that shows it is not to blame for a disagreement.
      const isWrong = replica.of === "counter" ? !hasCorrectCount(replica) : hasDiverged;
      return { who: node, face: faceOf(node), text: describe(replica), isWrong };
    });
    // Both sides of a switch should show the same two people, so the last one stands for all who see the same.
    const [first, ...others] = views;
    const wrong = others.filter(({ isWrong }) => isWrong);
    return [first, wrong.findLast(({ text }) => text !== first?.text) ?? wrong.at(-1) ?? others.at(-1)];
  },
};
