// Sends the planner's unsaved changes to the host, and holds them in the browser until the host has stored them.
import * as z from "zod/mini";
import { type PlanDraft, plannerHostContract, type PlannerSetup } from "#programs/wire/planner";
import type { HostConnection } from "../../platform/connection";
import { storedValue } from "../../platform/stored";

interface DraftKeeper {
  /** Returns the latest draft: one that a reload kept from reaching the host, or else the host's. */
  recover(setup: PlannerSetup): PlanDraft | undefined;
  keep(name: string, draft: PlanDraft | undefined): Promise<void>;
}

const journalOf = (name: string) => storedValue(`plan ${name}`, z.nullable(plannerHostContract.keepDraft.params));

export function createDraftKeeper(call: HostConnection<typeof plannerHostContract>["call"]): DraftKeeper {
  let latest = 0;
  return {
    recover: (setup) => (journalOf(setup.draftName).get() ?? setup).draft,
    keep: async (name, draft) => {
      const version = ++latest;
      journalOf(name).set({ draft });
      await call("keepDraft", { draft });
      if (version === latest) journalOf(name).set(null);
    },
  };
}
