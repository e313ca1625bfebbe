// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import type { Here } from "./state";

export const why = {
  deletesFromGutter: (here: Here): void =>
    here.explain("In this simulation, a writer always deletes from Gutter, in case another web server has used it."),
  logsInvalidation: (here: Here): void =>
    here.explain("The key is recorded in the commit log, so its invalidation does not depend on the web server.", {
      rule: "mcsqueal",
    }),
  rationsTokens: (here: Here): void =>
    here.explain("Cache has just issued a token for this key, and one database query is enough.", {
      rule: "tokenRate",
    }),
  refusesSet: (token: number | null, here: Here): void =>
    here.explain(`Lease ${token} is no longer valid, so the value may be out of date.`, { rule: "leases" }),
  redirects: (here: Here): void =>
    here.explain("The marker means that the local replica may not have the latest write.", { rule: "remoteMarker" }),
  turnsToGutter: (here: Here): void =>
    here.explain("Gutter stands in for a failed server, which keeps its load off the database.", { section: "§3.3" }),
};
