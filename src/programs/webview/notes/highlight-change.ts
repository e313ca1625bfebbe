// Decides what highlighting a passage does. It changes one note at most, and never deletes any.
import type { NoteChange } from "#reading/notes/note-change";
import type { TextSpan } from "#reading/anchors/searchable-text";
import type { Note } from "#programs/wire/note";
import { newNoteId } from "./note-drafts";
import type { LocatedNote, NoteLocation, NoteLocator, Passage } from "./note-location";
import { defaultAudience } from "./page-group";

interface HighlightedText {
  readonly notes: readonly LocatedNote[];
  readonly spanOf: (location: NoteLocation) => TextSpan | undefined;
  readonly passageAt: (span: TextSpan) => Passage;
  readonly fieldsAt: NoteLocator["fieldsAt"];
}

const overlaps = (one: TextSpan, other: TextSpan): boolean => one.start < other.end && other.start < one.end;
const contains = (outer: TextSpan, inner: TextSpan): boolean => outer.start <= inner.start && inner.end <= outer.end;
const colourOf = ({ colour }: Note): Note["colour"] => colour ?? "yellow";

/**
 * A passage that overlaps exactly one of the reader's highlights of its colour extends that highlight. Any other
 * passage becomes a new one. Without a `colour`, it takes that of the first highlight that it overlaps. Returns
 * undefined if the passage is already highlighted.
 */
export function highlightChange(
  passage: Passage,
  colour: Note["colour"],
  { notes, spanOf, passageAt, fieldsAt }: HighlightedText,
): NoteChange | undefined {
  const content = {
    id: newNoteId(),
    kind: "highlight",
    done: false,
    colour,
    body: "",
    audience: defaultAudience(),
  } as const;
  const added: NoteChange = { kind: "add", note: { ...content, target: { session: "" }, ...fieldsAt(passage) } };
  const span = spanOf(passage);
  if (!span) return added;
  const overlapped = notes
    .filter(({ note }) => note.kind === "highlight" && note.author === undefined)
    .flatMap(({ note, location }) => {
      const other = spanOf(location);
      return other && overlaps(span, other) ? [{ note, ...other }] : [];
    })
    .toSorted((one, other) => one.start - other.start);
  const wanted = colour ?? (overlapped[0] && colourOf(overlapped[0].note));
  const alike = overlapped.filter(({ note }) => colourOf(note) === wanted);
  if (overlapped.some((each) => contains(each, span) && (alike.includes(each) || contains(span, each))))
    return undefined;
  const [extended, ...others] = alike;
  // Extending a shared highlight would share the new words too.
  if (!extended || others.length > 0 || (extended.note.audience === "group" && content.audience !== "group"))
    return added;
  const union = { start: Math.min(span.start, extended.start), end: Math.max(span.end, extended.end) };
  return { kind: "edit", id: extended.note.id, fields: fieldsAt(passageAt(union)) };
}
