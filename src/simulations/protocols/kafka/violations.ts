// The invariants, and what each of them says and marks when it is violated.
import type { Invariant } from "../lab-kit";
import { slotOf } from "./picture";
import { type Cluster, findConflict, findLoss, findPastLoss } from "./properties";
import { type KafkaTypes, messageName } from "./state";

function describePastLoss(kind: "commits" | "acks", run: Cluster): string | undefined {
  const loss = findPastLoss(kind, run);
  const verb = kind === "commits" ? "committed" : "acknowledged";
  return loss && `${loss.promiser} has ${verb} a message that ${loss.leader} lacked as the leader of a later epoch.`;
}

export const invariants: Readonly<Record<string, Invariant<KafkaTypes>>> = {
  durable: {
    title: "Durability: a new leader has every committed message",
    holds: (_, run) => !findLoss("commits", run) && !findPastLoss("commits", run),
    violated: (_, run) => {
      const loss = findLoss("commits", run);
      if (!loss) return describePastLoss("commits", run);
      const { leader, offset, epoch } = loss;
      const name = `“${messageName(offset, epoch)}”`;
      const holder = run.nodes.find((id) => run.stateOf(id).log[offset] === epoch);
      const text = run.steps.some(({ stateOf }) => stateOf(leader).log[offset] === epoch)
        ? `${leader} dropped its copy of ${name}, and then took over as leader.`
        : `${name} was committed before ${leader} had a copy. Then ${leader} took over as leader.`;
      return {
        sentence: "The new leader lacks a committed message, which is therefore lost.",
        callout: { title: "The committed message is lost", text },
        on: (holder ? [leader, holder] : [leader]).map((id) => slotOf(id, offset, run.states)),
        conflict: holder !== undefined,
      };
    },
  },
  acknowledged: {
    title: "With acks=1, a new leader has every acknowledged message",
    exercised: ({ acks }) => acks === "leader",
    holds: (_, run) => !findLoss("acks", run) && !findPastLoss("acks", run),
    violated: (_, run) => {
      const loss = findLoss("acks", run);
      if (!loss) return describePastLoss("acks", run);
      const text = `“${messageName(loss.offset, loss.epoch)}” was acknowledged, but ${loss.leader} leads without it.`;
      return {
        sentence: "The producer was told that its message was stored, but the new leader does not have it.",
        callout: { title: "An acknowledged message is lost", text },
        on: [slotOf(loss.promiser, loss.offset, run.states)],
      };
    },
  },
  identical: {
    title: "No offset ever holds two different committed messages",
    holds: (_, run) => !findConflict(run),
    violated: (_, run) => {
      const conflict = findConflict(run);
      if (!conflict) return undefined;
      const { broker, other, offset } = conflict;
      const isStillThere = run.stateOf(other).log[offset] === run.stateOf(other).exposed[offset];
      return {
        sentence: `Two different messages have been committed at offset ${offset}.`,
        callout: isStillThere
          ? { title: "The logs disagree", text: "Both messages count as committed." }
          : { title: "The committed message is replaced", text: "Consumers may already have read the first." },
        on: (isStillThere ? [broker, other] : [broker]).map((id) => slotOf(id, offset, run.states)),
        conflict: isStillThere,
      };
    },
  },
};
