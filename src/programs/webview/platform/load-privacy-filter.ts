// Loads the privacy filter when a page first sends text out.
import { importWithRetry } from "./import-with-retry";
import type * as Filter from "./privacy-filter";

/** Rejects with a user-facing message. */
export const loadPrivacyFilter = (): Promise<typeof Filter> => importWithRetry<typeof Filter>("privacy-filter.js");
