// Where a note is on the page that shows it. One stored note can have two locations: in a guide, its target, and in a
// paper, its citation.
import type { Quote } from "#reading/model/note";
import { stepAnchor } from "#reading/model/anchor";
import type { PdfBox } from "#reading/model/pdf-box";
import type { Note, NoteTarget } from "#programs/wire/note";

export interface Passage {
  readonly kind: "passage";
  readonly quote: Quote;
  /** In a guide, the discussion point or else the section that contains the passage. */
  readonly point?: string | undefined;
  readonly section?: string | undefined;
  /** In a paper, the page on which the passage starts. */
  readonly page?: number | undefined;
  /** In a paper, set if the quotation was taken from the very file that is shown. */
  readonly isSameFile?: boolean | undefined;
}

/** Why a note's page or area needs checking, in a PDF that is not the one on which it was made. */
interface Doubt {
  /** A changed location is a guess. A lost one is where the note was made. */
  readonly kind: "changed" | "lost";
  /** The area as it was, as a data URL. */
  readonly picture?: string | undefined;
}

/** Pages are counted from 1, whatever is printed on them. */
export type NoteLocation =
  | Passage
  | { readonly kind: "session" }
  | { readonly kind: "section"; readonly section: string }
  | { readonly kind: "point"; readonly point: string }
  | { readonly kind: "page"; readonly page: number; readonly doubt?: Doubt }
  | { readonly kind: "area"; readonly page: number; readonly area: PdfBox; readonly doubt?: Doubt };

export interface LocatedNote {
  readonly note: Note;
  readonly location: NoteLocation;
}

/** Relates the locations in one text to stored notes. */
export interface NoteLocator {
  /** In a paper, a note's citation is its location, so the note's editor leaves the citation alone. */
  readonly isPaper: boolean;
  readonly locationOf: (note: Pick<Note, "target" | "citation" | "answers"> & { readonly id?: string }) => NoteLocation;
  /** Returns the fields that put a note at a location. */
  readonly fieldsAt: (location: NoteLocation) => { readonly target: NoteTarget } | Required<Pick<Note, "citation">>;
}

export const guideLocator: NoteLocator = {
  isPaper: false,
  locationOf: ({ target: { quote, point, section }, answers }) => {
    if (quote) return { kind: "passage", quote, point, section };
    if (point !== undefined) return { kind: "point", point };
    if (answers?.startsWith("read:")) return { kind: "section", section: stepAnchor(answers) };
    return section === undefined ? { kind: "session" } : { kind: "section", section };
  },
  fieldsAt: (location) => ({ target: targetAt(location) }),
};

/** The host fills in the session. */
export function targetAt(location: NoteLocation): NoteTarget {
  const point = pointAt(location);
  const section = "section" in location && location.section;
  const quote = quoteAt(location);
  return { session: "", ...(point && { point }), ...(section && { section }), ...(quote && { quote }) };
}

export const quoteAt = (location: NoteLocation): Quote | undefined =>
  location.kind === "passage" ? location.quote : undefined;

export const pointAt = (location: NoteLocation): string | undefined =>
  "point" in location ? location.point : undefined;

/** Undefined in a guide. */
export const pageAt = (location: NoteLocation): number | undefined => ("page" in location ? location.page : undefined);

export const areaAt = (location: NoteLocation): PdfBox | undefined =>
  location.kind === "area" ? location.area : undefined;

export const doubtAt = (location: NoteLocation): Doubt | undefined =>
  "doubt" in location ? location.doubt : undefined;

/** Returns the location of an area of a page or, without one, of the whole page. */
export const onPage = (page: number, area?: PdfBox, doubt?: Doubt): NoteLocation => ({
  ...(area ? { kind: "area", page, area } : { kind: "page", page }),
  ...(doubt && { doubt }),
});
