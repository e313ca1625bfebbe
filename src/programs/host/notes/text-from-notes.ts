// Chooses what a new session takes from the reader's notes. Unlike the notes, a session is meant to be passed on.
import { isSummary, isUnresolved, type Note, placeName } from "#reading/model/note";
import type { SessionText } from "#reading/papers/identity/paper-session";
import { publicNotes } from "#reading/publishing/public-notes";
import { withoutAnswers } from "#reading/model/asked-question";

/** Returns the reader's answers and open questions, if they consent. Undefined if they cancel. */
export async function textFromNotes(
  notes: readonly Note[],
  askConsent: () => Promise<boolean | undefined>,
): Promise<SessionText | undefined> {
  const offered = publicNotes(notes).filter(isOffered);
  const consents = offered.length > 0 && (await askConsent());
  if (consents === undefined) return undefined;
  if (!consents) return {};
  return {
    summary: offered.filter(({ kind }) => kind !== "question").map(textOf),
    questions: offered.filter(({ kind }) => kind === "question").map(textOf),
  };
}

const isOffered = (note: Note): boolean =>
  note.author === undefined &&
  note.body.trim() !== "" &&
  !isSummary(note) &&
  (note.answers !== undefined || (note.kind === "question" && isUnresolved(note)));

const textOf = ({ body, citation }: Note): string =>
  withoutAnswers(body) + (citation?.quotation ? ` (“${citation.quotation}”, ${placeName(citation)})` : "");
