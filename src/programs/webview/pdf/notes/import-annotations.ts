// Turns the annotations that are stored in a PDF into notes.
import { stripSpacing } from "#reading/anchors/match-ignoring-spacing";
import { type Citation, citedQuote } from "#reading/model/note";
import type { NoteChange } from "#reading/notes/note-change";
import type { ImportedNote, Note } from "#programs/wire/note";
import { newNoteId } from "../../notes/note-drafts";
import { type NoteLocation, onPage } from "../../notes/note-location";
import { anonymousAuthor } from "../export/note-records";
import type { EmbeddedAnnotation } from "./embedded-annotations";
import type { TextLayerMap } from "./text-layer-map";

interface AnnotatedPaper {
  readonly existing: readonly Note[];
  readonly textLayers: TextLayerMap | undefined;
  readonly citationAt: (location: NoteLocation) => Citation;
}

/** Returns new notes, and repairs to existing ones. Those that `user` did not write keep their author's name. */
export function annotationsToNotes(
  embedded: readonly EmbeddedAnnotation[],
  user: string,
  { existing, textLayers: text, citationAt }: AnnotatedPaper,
): { readonly notes: ImportedNote[]; readonly repairs: readonly NoteChange[] } {
  // Highlights that were imported without their text are repaired rather than duplicated.
  const wordless = existing.filter(
    ({ kind, body, citation }) => kind === "highlight" && body === "" && citation?.quotation === "",
  );
  const notes: ImportedNote[] = [];
  const repairs: NoteChange[] = [];
  for (const annotation of embedded) {
    const { page, words, comment, kind, done, colour, quote, area, created, author } = annotation;
    const span = text?.passages.findOnPage(quote ?? { exact: words, prefix: "", suffix: "", start: 0 }, page);
    // Text that cannot be found on the page is stored as the annotation gives it.
    const citation =
      text && span ? citationAt(text.passageAt(span)) : { ...citationAt(onPage(page, area)), quotation: words };
    const duplicate = comment === "" && !area && wordless.find((note) => note.citation?.page === citation.page);
    if (duplicate) {
      wordless.splice(wordless.indexOf(duplicate), 1);
      repairs.push({ kind: "edit", id: duplicate.id, fields: { citation } });
    } else {
      const id = newNoteId();
      const content = { kind, done, colour, citation, body: bodyOf(annotation) };
      const creator = ["", user, anonymousAuthor].includes(author) ? undefined : author;
      notes.push({ id, target: { session: "" }, ...content, created: created || undefined, creator });
    }
  }
  return { notes, repairs };
}

const bodyOf = ({ comment, description }: EmbeddedAnnotation): string => `${comment}\n\n${description}`.trim();

/** Whether a note is the imported form of an annotation, with or without its description. */
export function isImported(annotation: EmbeddedAnnotation, { citation, body }: Note): boolean {
  const { words, comment, area } = annotation;
  return (
    [comment, bodyOf(annotation)].includes(body.trim()) &&
    stripSpacing(citation ? citedQuote(citation).exact : "").includes(stripSpacing(words)) &&
    (!area || (area.left === citation?.area?.left && area.top === citation.area.top))
  );
}
