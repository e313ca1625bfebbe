// The way out for notes: the website, the exports and a new session take them from here.
import type { Note } from "../notes/note";
import { withoutComments } from "./comments";
import { hasPrivateMarks, isPrivateNote, type Public, withOwnTag } from "./privacy";
import { isOnWithheldText, nothingWithheld, type WithheldTest } from "./withheld-passages";

/** Omits private notes, the comments in the others, and any context of a passage that reaches into withheld text. */
export const publicNotes = (notes: readonly Note[], isWithheld = nothingWithheld): readonly Public<Note>[] =>
  notes.flatMap((note) => {
    if (isPrivateNote(note) || isOnWithheldText(note, isWithheld)) return [];
    const shown = withoutNoteComments(withoutWithheldContext(note, isWithheld));
    const wasOnlyComment = shown.body === "" && note.body !== "" && !note.citation && !note.target.quote;
    return wasOnlyComment ? [] : [shown as Public<Note>];
  });

/** For a reader who has expressly chosen to export their private notes too. These stay private wherever they go. */
export const notesWithConsent = (notes: readonly Note[]): readonly Public<Note>[] =>
  notes.map((note) => withOwnTag(note) as Public<Note>);

function withoutWithheldContext(note: Note, isWithheld: WithheldTest): Note {
  const { quote } = note.target;
  if (!quote) return note;
  const reaches = hasPrivateMarks(quote.prefix + quote.suffix) || isWithheld(quote.prefix + quote.exact + quote.suffix);
  return reaches ? { ...note, target: { ...note.target, quote: { ...quote, prefix: "", suffix: "" } } } : note;
}

/** The reader may have typed a comment into the quotation too. */
function withoutNoteComments(note: Note): Note {
  const { body, citation, target } = note;
  const { quote } = target;
  const texts = [body, citation?.quotation ?? "", quote?.exact ?? ""];
  if (texts.every((text) => withoutComments(text) === text)) return note;
  const strip = (text: string): string =>
    withoutComments(text)
      .replace(/^\s*\n/, "")
      .trimEnd();
  return {
    ...note,
    body: strip(body),
    ...(citation && { citation: { ...citation, quotation: strip(citation.quotation) } }),
    ...(quote && { target: { ...target, quote: { ...quote, exact: strip(quote.exact) } } }),
  };
}
