// Recognises copies of a session's private text. A note holds a copy of its passage, and an answer one of its question.
import { memoize } from "../../base/maps";
import { lettersAndDigits } from "../../base/text";
import type { Note } from "../notes/note";
import type { Season, Session } from "../session/session";
import { publicSession } from "./privacy";

/** Returns whether a passage of a rendered page repeats text that is withheld. */
export type WithheldTest = (passage: string) => boolean;

export const nothingWithheld: WithheldTest = () => false;

/** What a way out knows about the sessions that a note may quote or link to. */
export interface KnownText {
  readonly isWithheld: WithheldTest;
  readonly isPublished: (passage: string) => boolean;
}

/** The default, so that a way out which passes nothing names no session's heading. */
export const nothingKnown: KnownText = { isWithheld: nothingWithheld, isPublished: () => false };

/** For a website's page, whose sessions have nothing private. */
export const allPublished: KnownText = { isWithheld: nothingWithheld, isPublished: () => true };

/** Passages are compared in runs of this many letters, because markup may interrupt a longer one in the source. */
const runLength = 12;

/** Compares sources as they were written with the same sources as they are published. */
export function withheldTest(written: string, published: string): WithheldTest {
  // Computed on first use, because most seasons publish no notes.
  let sources: readonly [string, string] | undefined;
  return (passage) => {
    const [all, shown] = (sources ??= [lettersAndDigits(written), lettersAndDigits(published)]);
    const letters = lettersAndDigits(passage);
    const count = Math.max(letters.length - runLength, 0) + 1;
    const runs = Array.from({ length: count }, (_, at) => letters.slice(at, at + runLength));
    return runs.some((run) => !shown.includes(run) && all.includes(run));
  };
}

/** Returns the texts that a session's page shows, from its front matter as well as its body. */
export const shownTextOf = ({ title, standfirst, body, points, recap, check, readings }: Session): string =>
  [title, standfirst, body, ...points.map(({ text }) => text), JSON.stringify([recap, check, readings])].join("\n");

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

/** Also recognises the private text of the season's other sessions, as its website does. */
export function textAround(session: Session, { sessions }: Pick<Season, "sessions">): KnownText {
  const guides = session.borrowed?.map((guide) => guide.session) ?? [];
  const isPublished = publishedIn([session, ...sessions, ...guides]);
  if (!sessions.some(({ publicVersion }) => publicVersion)) return { isWithheld: withheldIn(session), isPublished };
  const inSeason = withheldTest(textOf(sessions), textOf(sessions.map(publicSession)));
  return { isWithheld: (passage) => withheldIn(session)(passage) || inSeason(passage), isPublished };
}

export function isOnWithheldText({ body, answers, target }: Note, isWithheld: WithheldTest): boolean {
  // An answer starts with its question.
  const [question = ""] = answers === undefined ? [] : body.split("\n\n");
  return isWithheld(target.quote?.exact ?? "") || isWithheld(question);
}
