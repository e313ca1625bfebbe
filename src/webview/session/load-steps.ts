// Lazily imports the bundles with the guided path's steps. The browser caches the modules.
import { importWithRetry } from "../platform/import-with-retry";
import type * as ReadIt from "./paper/read-it";
import type * as Think from "./lazy-think";

/** Both reject with a user-facing message. */
export const loadReadIt = (): Promise<typeof ReadIt> => importWithRetry<typeof ReadIt>("read-it.js");
export const loadThink = (): Promise<typeof Think> => importWithRetry<typeof Think>("think.js");
