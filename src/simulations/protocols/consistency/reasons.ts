// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { type NodeId, phrase, ruleRef, valueRef } from "../lab-kit";
import type { Here, Replica, Version } from "./state";

export const why = {
  reads(seen: number, here: Here): void {
    if (seen > 0 && here.settings.reads === "session" && !here.rules.carryNumber)
      here.explain(
        () =>
          phrase`${ruleRef("carryNumber")} is off, so the request does not mention that ${here.self} has seen version ${valueRef(seen)}.`,
        { rule: "carryNumber" },
      );
  },
  decides: (here: Here): void => here.cite("oneLeader"),
  accepts(version: Version, here: Here): void {
    if (!here.rules.majority)
      here.explain(
        () =>
          phrase`${ruleRef("majority")} is off, so ${here.self} replies before any other replica has version ${valueRef(version.number)}.`,
        { rule: "majority" },
      );
    else if (!here.rules.oneLeader)
      here.explain(
        () => phrase`${ruleRef("oneLeader")} is off, so ${here.self} accepts the request on its own authority.`,
        { rule: "oneLeader" },
      );
  },
  reachesMajority: (here: Here): void => here.cite("majority"),
  defersRead: (client: NodeId, after: number, replica: Replica, here: Here): void =>
    here.explain(
      () =>
        phrase`${client} knows of version ${valueRef(after)}, but ${here.self} has only version ${valueRef(replica.copy.number)}.`,
      { rule: "carryNumber" },
    ),
};
