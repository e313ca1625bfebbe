// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import type { NodeId } from "../lab-kit";
import type { Here, State } from "./state";

export const why = {
  readsCached: (here: Here): void =>
    here.explain("A client does not ask the master again until its cache entry expires.", { section: "§2.4" }),
  clones: (spare: NodeId, here: Here): void =>
    here.explain(`The chunk is below its replication goal, so ${spare} gets a clone.`, { section: "§4.3" }),
  polls: (here: Here): void =>
    here.explain("Chunk locations are not in the operation log, so the master has to ask for them.", {
      section: "§2.6.2",
    }),
  refusesRead: (version: number, here: Here): void =>
    here.explain(`The client expects version ${version}, which shows that this replica is stale.`, { section: "§4.5" }),
  weighsLease: (here: Here): void => here.cite("leaseExpiry"),
  orders(here: Here): void {
    if (here.rules.serialOrder)
      here.explain("The primary picks one order for all mutations, and every replica follows it.", {
        rule: "serialOrder",
      });
  },
  keepsOrder: (here: Here): void =>
    here.explain(`${here.self} has already applied a later mutation, and must keep to the primary's order.`, {
      rule: "serialOrder",
    }),
  holds: (missing: number, here: Here): void =>
    here.explain(`Serial numbers are consecutive, so ${here.self} can tell that write ${missing} must come first.`, {
      rule: "serialOrder",
    }),
  skipsGap: (here: Here): void =>
    here.explain("In this simulation, a secondary waits only so long for a missing write, whose client will retry."),
  applies: (here: Here): void => here.cite("serialOrder"),
  succeeds: (here: Here): void => here.cite("allReplicas"),
  grants: (here: Here): void =>
    here.explain("The replicas record the new version number before any client can write under the new lease.", {
      section: "§4.5",
    }),
  findsStale: (from: NodeId, version: number, s: State, here: Here): void =>
    here.explain(
      `${from} has version ${version} and the master has ${s.version}, so ${from} may have missed mutations.`,
      { rule: "staleDetection" },
    ),
  raisesAgain: (here: Here): void =>
    here.explain(
      "In this simulation, the master raises the number again, because a silent replica may have recorded the last one.",
    ),
};
