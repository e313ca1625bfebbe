// A note and its target, in the form in which the extension and its webviews exchange them.
import type { PdfBox } from "./pdf-box";
import type { Audience } from "./session";

export interface Quote {
  readonly exact: string;
  /** The surrounding text, which distinguishes repeated passages. */
  readonly prefix: string;
  readonly suffix: string;
  /** The offset in the page's text when the note was written. Only a hint, since texts change. */
  readonly start: number;
  /** Set if the passage is known to have been removed, so that only an exact match is accepted. */
  readonly gone?: boolean | undefined;
}

export interface NoteTarget {
  readonly session: string;
  readonly point?: string | undefined;
  /** The anchor of the passage's section, unless it is in a discussion point. */
  readonly section?: string | undefined;
  readonly quote?: Quote | undefined;
}

export const noteKinds = ["note", "highlight", "question", "todo"] as const;
export type NoteKind = (typeof noteKinds)[number];

export const highlightColours = ["yellow", "green", "blue", "pink"] as const;
export type HighlightColour = (typeof highlightColours)[number];

export const parseHighlightColour = (value: unknown): HighlightColour | undefined =>
  highlightColours.find((colour) => colour === value);

/** A page of a reading, with an optional quotation. */
export interface Citation {
  /** The reading's id. */
  readonly reading: string;
  /** The printed page number: "7", "142–143", "iv". */
  readonly page: string;
  /** In a saved article, the heading above the passage. It is shown instead of the page. */
  readonly heading?: string | undefined;
  readonly quotation: string;
  /** Set if the quotation is a listing, whose lines and indentation matter. */
  readonly isCode?: boolean | undefined;
  /** The quotation's context, if it was selected in the PDF. After an edit, `printed` has the PDF's text. */
  readonly around?: (Omit<Quote, "exact" | "gone"> & { readonly printed?: string | undefined }) | undefined;
  /** The rectangle on the page, for a note on a figure or formula. */
  readonly area?: PdfBox | undefined;
  /** The path of the image of the area or of the quotation's formulas, relative to the notes file. */
  readonly picture?: string | undefined;
  /** The caption or other text by which the area or page is found in another version of the PDF. */
  readonly landmark?: Landmark | undefined;
  /** The fingerprint of the PDF on which the note was made. Absent if unknown, as for a typed citation. */
  readonly version?: string | undefined;
}

/** Some text on a page, and the top left corner of its first line in PDF units. */
export interface Landmark {
  readonly text: string;
  readonly left: number;
  readonly top: number;
  /** Its offset in the paper's text, by which an area is sorted among passages. Absent if unknown. */
  readonly start?: number | undefined;
}

export type CitedPlace = Pick<Citation, "page" | "heading">;

/** Returns "p. 7" or, in an article, "§ Deadlines". */
export const placeName = ({ page, heading }: CitedPlace): string => (heading ? `§ ${heading}` : `p. ${page}`);

/** What a quotation has in place of a formula, or of a symbol that the PDF does not identify. */
export const quotationMarks = { formula: "[formula]", symbol: "[?]" } as const;

/** Whether a citation comes with a crop of its page: its area, or what the marks in its quotation stand for. */
export const hasCrop = (citation: Citation | undefined): boolean =>
  citation?.area !== undefined ||
  (citation?.around !== undefined &&
    (citation.picture !== undefined ||
      Object.values(quotationMarks).some((mark) => citation.quotation.includes(mark))));

/** Returns what to look for in the PDF. */
export function citedQuote({ quotation, around }: Citation): Quote {
  const { printed = quotation, prefix = "", suffix = "", start = 0 } = around ?? {};
  return { exact: printed, prefix, suffix, start };
}

export function sameCitation(one: Citation | undefined, other: Citation | undefined): boolean {
  return (["reading", "page", "quotation", "picture"] as const).every((field) => one?.[field] === other?.[field]);
}

/** A note without its target. */
export interface NoteContent {
  readonly kind: NoteKind;
  /** Whether a to-do is done or a question is answered. */
  readonly done: boolean;
  /** A highlight without a colour is yellow. Other kinds of note then have only their underline. */
  readonly colour?: HighlightColour | undefined;
  readonly citation?: Citation | undefined;
  readonly body: string;
  /** The id of the step on the guided path whose question the note answers, or `summaryStep`. */
  readonly answers?: string | undefined;
}

/**
 * A private file or passage, a comment in the note's label or attribution, a mark elsewhere in its file, the private
 * note that a summary continues, or a conflict copy in which it is private.
 */
export const noteCovers = ["file", "passage", "comment", "other mark", "note above", "copy"] as const;

/** Who can read a note: only its writer, or everyone who has the group's folder. */
export const noteAudiences = ["personal", "group"] as const;
export type NoteAudience = (typeof noteAudiences)[number];

export interface Note extends NoteContent {
  readonly id: string;
  readonly target: NoteTarget;
  /** Follows from the folder that holds the note, and is never stored. Absent on a website. */
  readonly audience?: NoteAudience | undefined;
  /** Set if the note is shared with a group other than the page's, or with another text. Never stored. */
  readonly isUnknownToGroup?: boolean | undefined;
  /** Set if the note's group publishes notes on its website. Never stored. */
  readonly website?: Audience | undefined;
  /** The name of the member who wrote the note. Absent from the user's own notes. */
  readonly author?: string | undefined;
  /** The name under which a shared question is on the agenda, if names may be shown. Never stored. */
  readonly askedBy?: string | undefined;
  /** Who wrote the annotation from which the note was imported. The note itself belongs to the user who imported it. */
  readonly creator?: string | undefined;
  /** Where the note was written, if a page has gathered it from another session. Never stored. */
  readonly origin?: string | undefined;
  /** The passage of that session's guide that such a note quotes. Never stored. */
  readonly quoted?: string | undefined;
  /** The reader's own heading above the note in its file. Found when the file is read, and never stored. */
  readonly underHeading?: string | undefined;
  /** What makes the note private, apart from a tag of its own. Found when its file is read, and never stored. */
  readonly coveredBy?: (typeof noteCovers)[number] | undefined;
  /** Set if the note's passage or question has left its session, where it may have been private. Never stored. */
  readonly isOnGoneText?: boolean | undefined;
  /** Set on a note that is marked as private or is on private text, but that lies in a folder which others can read. */
  readonly isExposed?: boolean | undefined;
  /** ISO 8601 timestamps; empty if unknown. */
  readonly created: string;
  readonly modified: string;
}

/** Returns the id of the reading that a note cites, or on one of whose sections it was written. */
export const readingOfNote = ({ citation, answers = "" }: Pick<Note, "citation" | "answers">): string | undefined =>
  citation?.reading ?? /^read:([^/]+)\//.exec(answers)?.[1];

/** Whether a note is attached to a paper alone, so that it needs no particular session. */
export const isOnPaper = (note: Pick<Note, "citation" | "answers" | "target">): boolean =>
  readingOfNote(note) !== undefined && note.target.quote === undefined && note.target.point === undefined;

/** Whether a note is an unfinished to-do or an unanswered question. */
export function isUnresolved({ kind, done }: Pick<Note, "kind" | "done">): boolean {
  return (kind === "todo" || kind === "question") && !done;
}

/** A summary travels as a note that answers this step. In a notes file, it is the text outside the notes. */
export const summaryStep = "summary";

export const isSummary = ({ answers }: Pick<Note, "answers">): boolean => answers === summaryStep;

/** Starts the id that the host gives to a file's summary. */
export const summaryPrefix = "n-summary-";

export const isSummaryId = (id: string): boolean => id.startsWith(summaryPrefix);

/** Is equal for copies of a note. A summary's id derives from its file, so its copies are recognised by their text. */
export const copyKey = (note: Pick<Note, "id" | "answers" | "body">): string => (isSummary(note) ? note.body : note.id);
