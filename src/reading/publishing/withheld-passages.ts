// Recognises copies of a session's private text. A note holds a copy of its passage, and an answer one of its question.
import { memoize } from "#base/maps";
import { lettersAndDigits } from "#base/text";
import { shownWords } from "../markdown/inline-model";
import type { Note, Quote } from "../model/note";
import type { Scene } from "../model/scene";
import type { Season, Session } from "../model/session";
import type { GateRules } from "./gate";
import { hasPrivateMarks, publicSession } from "./privacy";

/** Returns whether a passage of a rendered page repeats text that is withheld. */
export type WithheldTest = (passage: string) => boolean;

export const nothingWithheld: WithheldTest = () => false;

/** What a way out knows about the sessions that a note may quote or link to. */
export interface KnownText {
  readonly isWithheld: WithheldTest;
  readonly isPublished: (passage: string) => boolean;
  /** See `goneFrom`. Absent if the notes' session cannot have had private text, or if its passages are not shown. */
  readonly isGone?: WithheldTest | undefined;
  /** The gate's rules for a note's text, if they are not the default ones. */
  readonly rules?: GateRules;
}

/** The default, so that a way out which passes nothing names no session's heading. */
export const nothingKnown: KnownText = { isWithheld: nothingWithheld, isPublished: () => false };

/** For a website's page, whose sessions have nothing private. */
export const allPublished: KnownText = { isWithheld: nothingWithheld, isPublished: () => true };

/** Passages are compared in runs of this many letters, because markup may interrupt a longer one in the source. */
const runLength = 12;

/** A passage may quote a text's source or its page, so both forms are searched. */
export const searchedLettersOf = (markdown: string): string => lettersAndDigits(markdown + shownWords(markdown));

/** Compares sources as they were written with the same sources as they are published. */
export function withheldTest(written: string, published: string): WithheldTest {
  // Computed on first use, because most seasons publish no notes.
  let sources: readonly [string, string] | undefined;
  return (passage) => {
    const [all, shown] = (sources ??= [searchedLettersOf(written), searchedLettersOf(published)]);
    const letters = lettersAndDigits(passage);
    const count = Math.max(letters.length - runLength, 0) + 1;
    const runs = Array.from({ length: count }, (_, at) => letters.slice(at, at + runLength));
    return runs.some((run) => !shown.includes(run) && all.includes(run));
  };
}

/** A scene without a passage of its own takes its words from the session's body. */
const ownTextsOf = ({ passage, headline }: Scene): readonly string[] =>
  passage ? [headline, passage.lead ?? "", ...(passage.answers ?? []).flat(), ...passage.after] : [];

/** Returns the texts that a session's page shows, from its front matter as well as its body. */
export const shownTextOf = ({ title, standfirst, scenes, body, points, recap, check, readings }: Session): string =>
  [
    title,
    standfirst,
    ...scenes.flatMap(ownTextsOf),
    body,
    ...points.map(({ text }) => text),
    JSON.stringify([recap, check, readings]),
  ].join("\n");

export const withheldIn = memoize((session: Session): WithheldTest =>
  session.publicVersion ? withheldTest(shownTextOf(session), shownTextOf(session.publicVersion)) : nothingWithheld,
);

const textOf = (sessions: readonly Session[]): string => sessions.map(shownTextOf).join("\n");

/** Returns a test for the words that the public version of one of `sessions` has. */
export function publishedIn(sessions: readonly Session[]): KnownText["isPublished"] {
  let letters: string | undefined;
  return (passage) =>
    (letters ??= lettersAndDigits(textOf(sessions.map(publicSession)))).includes(lettersAndDigits(passage));
}

/**
 * Returns a test for the passages with words that a session's public text lacks. Such a passage may have been private
 * before its author reworded or deleted it.
 */
export const goneFrom = memoize((written: Session): WithheldTest => {
  let letters: string | undefined;
  const lettersOf = (session: Session): string => {
    const guides = written.borrowed?.map((guide) => publicSession(guide.session)) ?? [];
    const text = [textOf([session, ...guides]), ...session.retired.map((point) => point.text)].join("\n");
    return searchedLettersOf(text);
  };
  return (passage) =>
    passage.split("\n").some((line) => !isCoveredBy((letters ??= lettersOf(publicSession(written))), line));
});

/** Whether each letter of a line lies in a run that `letters` has. */
function isCoveredBy(letters: string, line: string): boolean {
  const own = lettersAndDigits(line);
  if (letters.includes(own)) return true;
  let end = 0;
  for (let at = 0; at <= end && at + runLength <= own.length; at++)
    if (letters.includes(own.slice(at, at + runLength))) end = at + runLength;
  return end === own.length;
}

/** Also recognises the private text of the season's other sessions, as its website does. */
export function textAround(session: Session, { sessions }: Pick<Season, "sessions">): KnownText {
  const guides = session.borrowed?.map((guide) => guide.session) ?? [];
  const isPublished = publishedIn([session, ...sessions, ...guides]);
  if (!sessions.some(({ publicVersion }) => publicVersion)) return { isWithheld: withheldIn(session), isPublished };
  const inSeason = withheldTest(textOf(sessions), textOf(sessions.map(publicSession)));
  return { isWithheld: (passage) => withheldIn(session)(passage) || inSeason(passage), isPublished };
}

type QuotingNote = Pick<Note, "body" | "answers" | "target" | "isOnGoneText">;

/** An answer starts with its question. */
const questionOf = ({ body, answers }: QuotingNote): string => (answers && body.split("\n\n")[0]) ?? "";

export const isOnWithheldText = (note: QuotingNote, isWithheld: WithheldTest): boolean =>
  isWithheld(note.target.quote?.exact ?? "") || isWithheld(questionOf(note));

/** Of the questions that a note answers, only the group's are sure to be in the session's text. */
export const isOnGoneText = (note: QuotingNote, { isGone = nothingWithheld }: Pick<KnownText, "isGone">): boolean =>
  note.isOnGoneText === true ||
  isGone(note.target.quote?.exact ?? "") ||
  (note.answers?.startsWith("point:") === true && isGone(questionOf(note)));

/** Whether a passage lies amid withheld text on its line. Its own words may also occur in public. */
export function isAmidWithheldText({ exact, prefix, suffix }: Quote, isWithheld: WithheldTest): boolean {
  const sides = [`${prefix.split("\n").at(-1)}${exact}`, `${exact}${suffix.split("\n")[0]}`];
  const longer = sides.filter((side) => lettersAndDigits(side) !== lettersAndDigits(exact));
  return longer.length > 0 && longer.every(isWithheld);
}

/** Drops the text around a note's passage if it may be private. The note is then found by its passage alone. */
export function withoutWithheldContext<N extends { readonly target?: Note["target"] | undefined }>(
  note: N,
  { isWithheld, isGone = nothingWithheld }: Omit<KnownText, "isPublished">,
): N {
  const quote = note.target?.quote;
  if (!quote) return note;
  const { prefix, exact, suffix } = quote;
  const passage = prefix + exact + suffix;
  if (!hasPrivateMarks(prefix + suffix) && !isWithheld(passage) && !isGone(passage)) return note;
  return { ...note, target: { ...note.target, quote: { ...quote, prefix: "", suffix: "" } } };
}
