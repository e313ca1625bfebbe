// Loads the privacy filter when a page first sends text out.
import { hasPrivateMarks } from "../../reading/publishing/privacy";
import { importWithRetry } from "./import-with-retry";
import type * as Filter from "./privacy-filter";

/** Rejects with a user-facing message. */
export const loadPrivacyFilter = (): Promise<typeof Filter> => importWithRetry<typeof Filter>("privacy-filter.js");

/** Passes on the public part of a question: at once, unless the filter is needed. */
export async function withPublicText(question: string, use: (text: string) => void): Promise<void> {
  use(hasPrivateMarks(question) ? (await loadPrivacyFilter()).publicQuestionText(question) : question.trim());
}
