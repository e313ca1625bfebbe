// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { rddOf } from "./lineage";
import type { Here } from "./state";

export const why = {
  launches(inputs: readonly string[], here: Here) {
    if (inputs.length > 1) here.cite("allParents");
  },
  recovers: (here: Here) =>
    here.explain(
      "The driver knows how each partition was derived, so it can recompute just the ones that are needed.",
      { rule: "lineage" },
    ),
  computes(name: string, hasStoredParent: boolean, here: Here) {
    if (rddOf(name, here).via === "sample") here.cite("deterministic");
    if (hasStoredParent) here.cite("readOnly");
  },
  driverRestarts: (here: Here) =>
    here.explain(
      "The lineage and the job's progress were only in the driver's memory, so the action must be run again.",
      {
        section: "§5.1",
      },
    ),
  cannotFetch: (at: string, here: Here) =>
    here.explain(`The shuffle output on ${at} is out of reach, and only the driver can have it recomputed.`, {
      section: "§5.1",
    }),
};
