// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import type { NodeId } from "../lab-kit";
import { type Here, znodeName } from "./state";

export const why = {
  findsOwnZnode: (from: NodeId, here: Here) =>
    here.explain(
      here.rules.guid
        ? `Creating a sequential znode is not idempotent, so ${from} first looks for a znode with its GUID.`
        : "ZooKeeper cannot tell a retry from a new request, and nothing checks for a GUID.",
      { rule: "guid" },
    ),
  checksAgain(p: number, here: Here) {
    if (here.rules.watchPrevious)
      here.explain(`${here.self} has to check, because ${znodeName(p)} also vanishes if its owner gives up waiting.`, {
        rule: "recheck",
      });
  },
  expires: (here: Here) =>
    here.explain("An ephemeral znode lasts only as long as the session that created it.", {
      section: "ZooKeeper §2.1",
    }),
};
