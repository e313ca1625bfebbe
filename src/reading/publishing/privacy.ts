// What marks text as private, and the type of what may leave the reader's device. This module needs no parser, so pages
// can use it.
import { memoize } from "#base/maps";
import { lettersAndDigits } from "#base/text";
import type { Note } from "../model/note";
import type { DiscussionPoint, Season, Session } from "../model/session";
import { hasNoteLink } from "./note-link-labels";

declare const filtered: unique symbol;

/**
 * A value whose private parts have been removed. Every way out takes this type, and only this folder and the files
 * named `public-*.ts` create it.
 */
export type Public<T> = T & { readonly [filtered]: true };

export type PublicSeason = Public<Omit<Season, "sessions">> & { readonly sessions: readonly Public<Session>[] };

/**
 * More generous than the rule for tags: one in brackets, italics or code, or after a full stop, counts too. So
 * does any level of a nested tag, as in "#work/private", a callout's or an admonition's type, and a vault's fields.
 * So does the link "[[private]]", which some vaults use as a tag.
 * Tags ignore case, so a longer tag counts like "#privateNotes", except "#privateer", a field or a URL's anchor.
 */
const privateTag =
  /(?:#(?:[\p{L}\p{M}\p{N}_/-]*\/)?|```ad-)private(?!er(?:s|ing)?\b|(?<=[\w./]#private)[a-z\d]|(?<=(?::\/\/[^\s()]{0,500}|\.md|\.html|\]\()#private)[_-](?!start|begin|end\b|stop)[a-z\d])(?:[_/-]?[a-z\d])*|\[!private[\w/-]*[\]|]|\[\[private(?:\\?\|[^\]\n]{0,40})?\]\]|\b(?:status|visibility|access|privacy)::[ \t]*private(?![\w-]| \w)|\bprivate::[ \t]*(?:true|yes)\b|\bpublic::[ \t]*(?:false|no)\b|\btags?::(?:[^\n,]{0,40},){0,20}[ \t[]*private(?![\w-]| \w)/iu;

/** The first test is much faster, and rules out most texts. */
export const hasPrivateTag = (text: string): boolean => /private|public::/i.test(text) && privateTag.test(text);

export const withoutPrivateTags = (text: string): string => text.split(privateTag).join("");

/** Opens or closes a comment. Some authors hide an aside in a link's definition. */
const commentMark =
  /<!--(?! *public *-->)|%%|^[ \t]*\[(?:\/\/|comment)\]:|^[ \t]*\[[^\]\n]*\]:[ \t]*(?:#|<>)[ \t]+["'(]/m;

/** Needs no parser, so a comment's mark counts even in code, as the tag does. */
export const hasCommentMark = (text: string): boolean => commentMark.test(text);

/** A quick test. A text that fails it has nothing to withhold. */
export const hasPrivateMarks = (text: string): boolean =>
  hasPrivateTag(text) || hasCommentMark(text) || hasNoteLink(text);

/** Returns a test for the lines tagged #private that `known` lacks. Markup and punctuation are ignored. */
export function newPrivateLineTest(known: string): (line: string) => boolean {
  const lines = new Set(known.split("\n").filter(hasPrivateTag).map(lettersAndDigits));
  return (line) => hasPrivateTag(line) && !lines.has(lettersAndDigits(line));
}

export const publicSession = (session: Session): Public<Session> =>
  (session.publicVersion ?? session) as Public<Session>;

const lackingIn = <T extends { readonly id: string }>(shown: readonly T[], written: readonly T[]): readonly T[] =>
  written.filter(({ id }) => !shown.some((each) => each.id === id));

export const privatePoints = (session: Session): readonly DiscussionPoint[] =>
  lackingIn(publicSession(session).points, session.points);

export const isPrivateReading = (session: Session, id: string | undefined): boolean =>
  lackingIn(publicSession(session).readings, session.readings).some((reading) => reading.id === id);

/** Omits the sessions that are private as a whole. A season that has nothing private keeps its identity. */
export const publicSeason = memoize((season: Season): PublicSeason => {
  if (![season, ...season.sessions].some(({ publicVersion }) => publicVersion)) return season as PublicSeason;
  const sessions: Season["sessions"] = season.sessions.filter(({ isPrivate }) => !isPrivate).map(publicSession);
  return { ...(season.publicVersion ?? season), sessions } as PublicSeason;
});

type NoteText = Pick<Note, "body" | "target" | "citation" | "coveredBy">;

export type PrivacyCause = "tag" | NonNullable<Note["coveredBy"]>;

/** A comment's mark in a paper's words counts only if the reader has typed or corrected them. */
function ownMarkOf({ body, target, citation }: NoteText): PrivacyCause | undefined {
  const own = `${body}\n${target.quote?.exact ?? ""}`;
  if (hasPrivateTag(`${own}\n${citation?.quotation ?? ""}`)) return "tag";
  const isTyped = citation !== undefined && (!citation.around || citation.around.printed !== undefined);
  return hasCommentMark(own) || (isTyped && hasCommentMark(citation.quotation)) ? "comment" : undefined;
}

/** Returns why a note is private, or undefined if it is not. */
export const privacyOf = (note: NoteText): PrivacyCause | undefined => ownMarkOf(note) ?? note.coveredBy;

/** Like `privacyOf`, for a text that quotes nothing. */
export const privacyOfText = (body: string): PrivacyCause | undefined => privacyOf({ body, target: { session: "" } });

export const isPrivateNote = (note: NoteText): boolean => privacyOf(note) !== undefined;

/** Whether the reader has marked a note as private, as opposed to its being withheld out of caution. */
export const isMarkedPrivate = (note: NoteText): boolean =>
  ["tag", "comment", "file", "copy"].includes(privacyOf(note) ?? "");

export const tagged = (body: string): string => `${body}\n\n#private`.trimStart();

/** Tags a note that is private only because of its file, so that it stays private in another. */
export const withCoverAsTag = <N extends NoteText>(note: N): N =>
  note.coveredBy && note.coveredBy !== "passage" && !ownMarkOf(note) ? { ...note, body: tagged(note.body) } : note;
