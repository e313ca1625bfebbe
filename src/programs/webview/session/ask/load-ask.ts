// Lazily imports the bundle that makes requests to a language model.
import { importWithRetry } from "../../platform/import-with-retry";
import { loadStyles } from "../../platform/load-styles";
import type * as Ask from "./ask";

/** Rejects with a user-facing message. */
export const loadAsk = (): Promise<typeof Ask> =>
  Promise.all([importWithRetry(() => import("./ask")), loadStyles("ask.css")]).then(([ask]) => ask);
