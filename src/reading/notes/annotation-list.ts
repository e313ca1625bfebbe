// Orders and filters the notes on one paper, for the list beside its pages.
import { lettersAndDigits, matchesWords } from "#base/text";
import { type HighlightColour, isSummary, type Note } from "../model/note";

const pages = new Intl.Collator("en", { numeric: true });

/** Compares two notes on one paper by page, and then by their position in its text. An area is where its caption is. */
export function byPosition(one: Note, other: Note): number {
  const offset = ({ citation, target }: Note): number =>
    citation?.area
      ? (citation.landmark?.start ?? Number.MAX_SAFE_INTEGER)
      : (citation?.around?.start ?? target.quote?.start ?? (citation?.quotation ? Number.MAX_SAFE_INTEGER : 0));
  return pages.compare(one.citation?.page ?? "", other.citation?.page ?? "") || offset(one) - offset(other);
}

/** Returns the colour in which a note is marked. Undefined if it is only underlined, which a mark on a PDF never is. */
export const colourOf = ({
  kind,
  colour,
  citation,
}: Pick<Note, "kind" | "colour" | "citation">): HighlightColour | undefined =>
  colour ?? (kind === "highlight" || citation?.around || citation?.area ? "yellow" : undefined);

export interface AnnotationFilter {
  /** Every word must occur in the note's passage, text, kind, author or heading. */
  readonly query: string;
  /** If there are any, the note must have one of them. */
  readonly colours: readonly HighlightColour[];
}

/** Summaries come first, then the notes on the PDF, then those on the guide, and then the rest. */
const rankOf = (note: Note): number =>
  isSummary(note) ? 0 : note.citation ? 1 : note.target.quote || note.quoted ? 2 : 3;

/** Notes under one of the reader's headings stay together, after the others. `notes` is in the order of the file. */
export function listAnnotations<N extends Note>(notes: readonly N[], { query, colours }: AnnotationFilter): N[] {
  const headings = [...new Set([undefined, ...notes.map(({ underHeading }) => underHeading)])];
  const groupOf = ({ underHeading }: Note): number => headings.indexOf(underHeading);
  return notes
    .filter((note) => {
      const hasColour = colours.length === 0 || colours.some((colour) => colour === colourOf(note));
      return (
        hasColour &&
        matchesWords(query, [
          note.citation?.quotation,
          note.target.quote?.exact ?? note.quoted,
          note.body,
          note.kind,
          note.kind === "todo" ? "to-do" : "",
          note.author,
          note.underHeading,
        ])
      );
    })
    .toSorted((one, other) => groupOf(one) - groupOf(other) || rankOf(one) - rankOf(other) || byPosition(one, other));
}

/**
 * Returns the index of the first note on a page, or else on the next page that has one, or else on the last that does.
 * `notePages` is undefined for a note without a page. Returns -1 if all are.
 */
export function indexNearPage(notePages: readonly (number | undefined)[], page: number): number {
  const sorted = notePages.filter((each) => each !== undefined).toSorted((one, other) => one - other);
  const nearest = sorted.find((each) => each >= page) ?? sorted.at(-1);
  return nearest === undefined ? -1 : notePages.indexOf(nearest);
}

const emptySection = /<p class="note-heading">(.*?)<\/p>\s*(?=<p class="note-heading">|$)/g;

/** Removes from a summary's HTML the headings that have only notes below them, since the list shows those. */
export function withoutListHeadings(html: string, notes: readonly Note[]): string {
  const listed = new Set(notes.flatMap(({ underHeading }) => (underHeading ? lettersAndDigits(underHeading) : [])));
  return html.replaceAll(emptySection, (heading, text: string) =>
    listed.has(lettersAndDigits(text.replaceAll(/<[^>]*>|&#?\w+;/g, ""))) ? "" : heading,
  );
}
