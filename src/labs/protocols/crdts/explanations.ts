// The correct value of a counter, and the cause of a violation without each rule.
import { type Counterexample, listPhrase, type NodeId, nodeRef, phrase, type Phrase, type World } from "../lab-kit";
import { countedUpdates, type Counter } from "./counter";
import { valueText } from "./protocol";
import { exampleElement, formatSigned } from "./sets";
import { type CrdtTypes, includesUpdate, type Replica, type Request } from "./state";

const updateCount = ({ known }: Replica, kind: Request["type"]): number =>
  known.filter(({ does }) => does === kind).length;

/** Returns the correct counter value for the updates that a replica has applied. */
export const expectedCount = (replica: Replica): number =>
  updateCount(replica, "raise") - updateCount(replica, "lower");

/** Increments and decrements are also compared separately, because errors in the two can cancel. */
export function hasCorrectCount(replica: Replica): boolean {
  if (replica.of !== "counter") return true;
  const { raise, lower } = countedUpdates(replica.payloads[replica.of] as Counter);
  return (
    raise === updateCount(replica, "raise") &&
    lower === updateCount(replica, "lower") &&
    valueText(replica) === formatSigned(expectedCount(replica))
  );
}

/** Returns the replicas that made an update of this kind. */
const authors = ({ states }: World<CrdtTypes>, kind: Request["type"]): readonly NodeId[] => [
  ...new Set(
    Object.values(states).flatMap((state) => state.known.flatMap((one) => (one.does === kind ? [one.by] : []))),
  ),
];

export const causes: Record<CrdtTypes["rule"], (run: Counterexample<CrdtTypes>) => Phrase> = {
  tags: (run) => {
    const [step] = run.missed;
    const message = step?.envelope?.message;
    const removal = message?.type === "Change" ? message : undefined;
    const added = Object.values(run.states)
      .flatMap((state) => state.known)
      .find((one) => one.does === "add" && removal && !includesUpdate(removal.after, one));
    return !step?.node || !removal || !added
      ? []
      : phrase`${nodeRef(added.by)} added ${exampleElement} while ${nodeRef(removal.change.by)} concurrently removed it. The removal reached ${nodeRef(step.node)} last and also deleted the addition that its author had never seen.`;
  },
  causal: (run) => {
    const [step] = run.missed;
    return !step?.node || !step.envelope
      ? []
      : phrase`The removal overtook the addition and found nothing to remove at ${nodeRef(step.node)}. When the addition arrived, no later update was left to undo it.`;
  },
  tombstones: (run) => {
    const [step] = run.missed;
    return !step?.node || !step.envelope
      ? []
      : phrase`${nodeRef(step.envelope.from)} removed ${exampleElement} without leaving a tombstone, so ${nodeRef(step.node)} could not tell from that state whether ${exampleElement} had been removed or never added.`;
  },
  own: (run) =>
    phrase`${listPhrase(authors(run, "raise").map(nodeRef))} both incremented the shared count from 0 to 1. Merging takes the maximum, so one increment was lost.`,
  merge: ({ missed }) => {
    const at = missed.at(-1);
    return !at?.node || !at.envelope
      ? []
      : phrase`${nodeRef(at.envelope.from)}'s state included an increment that ${nodeRef(at.node)} had already counted. Summing the two states counted it twice.`;
  },
};
