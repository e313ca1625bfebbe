// Lazily imports the bundles with the guided path's steps. The browser caches the modules.
import { importWithRetry } from "../platform/import-with-retry";
import type * as ReadIt from "./paper/read-it";
import type * as Discussion from "./lazy-discussion";

/** Both reject with a user-facing message. */
export const loadReadIt = (): Promise<typeof ReadIt> => importWithRetry<typeof ReadIt>("read-it.js");
export const loadDiscussion = (): Promise<typeof Discussion> => importWithRetry<typeof Discussion>("discussion.js");
