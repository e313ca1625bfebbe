// A half-written answer belongs to its paper, like the note that it will become.
import { type SharedPaper, sharedStep } from "#reading/notes/shared-notes";
import { type DraftRecord, liveRecords } from "./draft";

/** Returns those of another session's drafts that answer a question on one of the `papers`, keyed for the page. */
export const sharedAnswers = (records: readonly DraftRecord[], papers: readonly SharedPaper[]): DraftRecord[] =>
  liveRecords(records).flatMap(({ draft, ...record }) => {
    const key = draft.type === "answer" ? sharedStep(draft.key, papers) : undefined;
    return key === undefined ? [] : [{ ...record, draft: { ...draft, key } }];
  });
