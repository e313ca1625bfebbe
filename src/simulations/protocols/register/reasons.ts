// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { type NodeId, nodeList, phrase, ruleRef } from "../lab-kit";
import type { Here, Operation } from "./state";

export const why = {
  stores: (kind: Operation["kind"], here: Here) =>
    here.explain(
      kind === "write"
        ? "The new timestamp is higher than any that the quorum reported."
        : "A reader cannot tell whether the write has finished, so it finishes it.",
      { rule: "writeBack" },
    ),
  skipsWriteBack: (here: Here) =>
    here.explain(() => phrase`${ruleRef("writeBack")} is off, so a later read may miss this value.`, {
      rule: "writeBack",
    }),
  completes: (operation: Operation, heard: readonly NodeId[], here: Here) =>
    here.explain(
      () =>
        phrase`${nodeList(heard)} ${heard.length === 1 ? "has" : "have"} ${operation.kind === "read" ? "confirmed the write-back" : "the value"}${here.rules.majority ? ", and every future quorum includes at least one of them" : phrase`, but ${ruleRef("majority")} is off`}.`,
      { rule: "majority" },
    ),
};
