// Lazily imports the players bundle.
import { importWithRetry } from "../platform/import-with-retry";
import type * as Players from "./players";

let loaded: typeof Players | undefined;

/** Rejects with a user-facing message. Printing does not wait for a task, so a loaded bundle is not imported again. */
export const loadPlayers = async (): Promise<typeof Players> =>
  (loaded ??= await importWithRetry(() => import("./players")));
