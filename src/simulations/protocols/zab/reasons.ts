// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { type NodeId, nodeList, type Phrase, phrase, ruleRef } from "../lab-kit";
import {
  eurosRef,
  type Follower,
  hasSameZxid,
  type Here,
  type History,
  type Leadership,
  type Monitor,
  type NamedEpochAck,
  type Transaction,
} from "./state";

function explainHistoryChoice([best, ...others]: readonly NamedEpochAck[], chosen: History, { rules }: Here): Phrase {
  if (!rules.whole)
    return phrase`The leader takes the newest transaction in each slot, because ${ruleRef("whole")} is off.`;
  const other = others.find(
    ({ history }) => history.length !== chosen.length || !hasSameZxid(history.at(-1), chosen.at(-1)),
  );
  if (!best || !other) return phrase`Every server in the quorum reported the same history.`;
  if (!rules.epoch) return phrase`${best.id}'s history wins by being the longest, because ${ruleRef("epoch")} is off.`;
  return best.accepted === other.accepted
    ? phrase`${best.id} and ${other.id} last accepted the same epoch, so ${best.id}'s longer history wins.`
    : phrase`${best.id} had accepted epoch ${best.accepted} and ${other.id} ${other.accepted === 0 ? "none" : `only epoch ${other.accepted}`}, so ${best.id}'s history wins${best.history.length < other.history.length ? ", even though it is shorter" : ""}.`;
}

export const why = {
  admitsLatecomer: (here: Here) =>
    here.explain("A latecomer can join the current epoch, so there is no need for a new one.", { section: "§IV" }),
  startsEpoch: (followers: readonly Follower[], here: Here) =>
    here.explain(
      () =>
        phrase`${nodeList([here.self, ...followers.map(({ id }) => id)])} form a quorum, and the new epoch is later than any that they have promised.`,
      { section: "§IV" },
    ),
  promises: (from: NodeId, here: Here) =>
    here.explain(
      here.rules.promise
        ? "After this promise, no earlier leader can add to the reported history."
        : () =>
            phrase`${from} will rely on this report, but nothing stops ${here.self} from accepting more from an earlier leader.`,
      { section: "§IV, §VI.B", rule: "promise" },
    ),
  adopts(ranked: readonly NamedEpochAck[], history: History, here: Here) {
    here.cite("whole");
    here.explain(() => explainHistoryChoice(ranked, history, here), { rule: here.rules.whole ? "epoch" : "whole" });
  },
  proposes: (leads: Leadership, from: number, amount: number, transaction: Transaction, here: Here) =>
    here.explain(
      () =>
        leads.phase === 3
          ? phrase`The new balance is ${eurosRef(from)} + ${eurosRef(amount)} = ${eurosRef(transaction.balance)}.`
          : phrase`${here.self} has not delivered its initial history yet, but ${ruleRef("sync")} is off, so it computes ${eurosRef(from)} + ${eurosRef(amount)} = ${eurosRef(transaction.balance)}.`,
      { rule: "sync" },
    ),
  hasPromised: (promised: number, here: Here) =>
    here.explain(
      () =>
        phrase`${here.self} has promised to ignore epochs before ${promised}${here.rules.promise ? "" : phrase`, but ${ruleRef("promise")} is off`}.`,
      { rule: "promise" },
    ),
  isEstablished: (here: Here) =>
    here.explain(
      () =>
        phrase`A quorum has accepted ${here.self}'s history, so it is committed and new transactions can build on it.`,
      { rule: "sync" },
    ),
  commits: (last: Transaction, here: Here) =>
    here.explain(
      () =>
        phrase`A quorum has accepted the balance ${eurosRef(last.balance)}, so the payment is confirmed to the client.`,
      { section: "§IV" },
    ),
  abdicates: (here: Here) =>
    here.explain("A leader that no longer hears from a quorum gives up its epoch.", { section: "§V" }),
  elects: (leader: NodeId | undefined, current: NonNullable<Monitor["answers"]>[number] | undefined, here: Here) =>
    here.explain(
      () => {
        if (current) return phrase`${current.id} already leads epoch ${current.leads}.`;
        return leader === undefined
          ? phrase`An election needs a quorum that includes a possible leader.`
          : phrase`${leader} is the lowest-numbered live server.${here.rules.epoch && here.rules.whole ? " Any would do, because discovery finds the latest history." : ""}`;
      },
      { section: "§V" },
    ),
  suspectsLeader: (here: Here) =>
    here.explain("A server that hears no heartbeats goes back to leader election.", { section: "§V" }),
};
