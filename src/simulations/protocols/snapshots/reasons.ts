// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { type NodeId, nodeList, phrase, type Phrase, ruleRef } from "../lab-kit";
import type { Here, Process } from "./state";

/** §3.2: the first marker's channel is recorded as empty, and each of the others until its own marker arrives. */
function describeChannels(done: readonly NodeId[], { self, peers, rules }: Here): Phrase {
  if (!rules.underWay) return [];
  const open = peers.filter((id) => !done.includes(id));
  const empty = done.length > 0 ? phrase` The channel from ${nodeList(done)} is recorded as empty.` : [];
  return open.length > 0
    ? phrase`${empty} ${self} records what arrives from ${nodeList(open)} until a marker does.`
    : empty;
}

export const reasonToClose = (from: NodeId, { rules }: Pick<Here, "rules">): Phrase =>
  rules.order
    ? phrase`The channel is FIFO, so everything that ${from} sent before its marker has now arrived.`
    : phrase`The marker may have overtaken earlier messages, because ${ruleRef("order")} is off.`;

export const why = {
  records(done: readonly NodeId[], here: Here) {
    if (!here.rules.markSender && done.length > 0)
      here.explain(() => phrase`${here.self} sends no marker back to ${nodeList(done)}.`, { rule: "markSender" });
    else
      here.explain(
        here.rules.first
          ? phrase`A marker goes ahead of later messages and says “record now”.${describeChannels(done, here)}`
          : phrase`${here.self} may send other messages ahead of its marker, because ${ruleRef("first")} is off.`,
        { rule: "first" },
      );
  },
  closesAll(process: Process, from: NodeId, here: Here) {
    if (process.open.some((id) => id !== from))
      here.explain(() => phrase`${here.self} stops recording its other channels too.`, { rule: "closeEach" });
  },
  closes(from: NodeId, here: Here) {
    here.explain(reasonToClose(from, here), { section: "§3.2" });
    here.cite("order");
  },
  catches: (from: NodeId, here: Here) =>
    here.explain(
      here.rules.underWay
        ? phrase`The message arrived after ${here.self} recorded its state but before ${from}'s marker, so it belongs to the channel's state.`
        : phrase`${here.self} leaves this message out of the snapshot, because ${ruleRef("underWay")} is off.`,
      { rule: "underWay" },
    ),
  sendsOwedMarker: (here: Here) =>
    here.explain("The marker that was held back goes ahead of the message.", { section: "§3.2", rule: "markAtOnce" }),
};
