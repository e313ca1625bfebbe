// Highlights passages without changing their DOM. Each kind has its own style.
import type { Note } from "#programs/wire/reader";
import { paintedRanges, paintHighlight } from "../platform/paint-highlight";

/**
 * The styles of saved notes. "theirs" is any note by another member. "highlight" is yellow, and so is "plain", a note
 * without a colour of its own.
 */
export const noteStyles = [
  "theirs",
  "plain",
  "highlight",
  "green",
  "blue",
  "pink",
  "note",
  "question",
  "todo",
  "done",
] as const;
export type NoteStyle = (typeof noteStyles)[number];

/** The highlight names in the style sheet, without their "note-" prefix. */
const highlightNames = [...noteStyles, "composing", "candidate", "pointed", "found"] as const;
export type HighlightName = (typeof highlightNames)[number];

export type Marker = NonNullable<Note["colour"]> | "theirs";

/** Returns the colour of a note's card and area. Only the reader's own notes are in a highlighter's colours. */
export const markerOf = ({ author, colour = "yellow" }: Pick<Note, "author" | "colour">): Marker =>
  author === undefined ? colour : "theirs";

/** Returns the styles in which a note's passage is painted. A note that began as a highlight keeps its colour. */
export function stylesOf({ kind, done, colour, author }: Note): readonly NoteStyle[] {
  if (author !== undefined) return ["theirs"];
  const fill = colour === "yellow" ? "highlight" : colour;
  if (kind === "highlight") return [fill ?? kind];
  return done ? ["done"] : [fill ?? "plain", kind];
}

const rangesByOwner = new WeakMap<object, Map<string, ReadonlySet<AbstractRange>>>();

/** Replaces an owner's highlights of the given kinds. A guide and its papers share the document's registry. */
export function setHighlights(
  marks: Partial<Record<HighlightName, readonly AbstractRange[]>>,
  owner: object = document,
): void {
  const owned = rangesByOwner.get(owner) ?? new Map<string, ReadonlySet<AbstractRange>>();
  rangesByOwner.set(owner, owned);
  for (const [kind, ranges] of Object.entries(marks)) {
    const others = paintedRanges(`note-${kind}`).filter((range) => !owned.get(kind)?.has(range));
    owned.set(kind, new Set(ranges));
    // Where highlights overlap, the kind that is later in `highlightNames` wins.
    paintHighlight(`note-${kind}`, [...others, ...ranges], highlightNames.indexOf(kind as HighlightName));
  }
}
