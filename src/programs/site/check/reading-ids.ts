// A reading's id is made from its first title and outlives it, and the website shows it in links and data files.
// Members' notes and shared links depend on the id, so only the organiser can decide to change it.
import { join } from "node:path";
import { foldedWords, foldText } from "#base/text";
import type { Reading, Session } from "#reading/model/session";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import { attachmentDoubts, type Doubt } from "./doubts";
import type { RedactedFolder } from "./private-text";

/** An id that is written by hand may describe the reading's place in its session. */
const generalWords = `reading paper article chapter book blog post talk lecture video podcast documentation notes
  primary main related extra optional background first second third other original extended part session week`;

/** A shorter id on its own is usually an abbreviation. */
const loneWordLengthMin = 5;

function hasUnpublishedWord(reading: Reading, { title, short, standfirst, body }: Session): boolean {
  const words = reading.id.toLowerCase().match(/[a-z]{3,}/g) ?? [];
  if (reading.id.length < loneWordLengthMin || reading.id === resolvePaper(reading).known?.id) return false;
  const { authors, venue, link, pdf, why } = reading;
  const initials = foldedWords(reading.title).map((word) => word.charAt(0));
  const prose = body.replaceAll(reading.id, " ");
  const published = [
    reading.title,
    initials.join(""),
    ...authors,
    venue,
    link,
    pdf,
    why,
    title,
    short,
    standfirst,
    prose,
  ];
  const letters = foldText([generalWords, ...published].join(" ")).replace(/[-'’]/g, "");
  return words.some((word) => !letters.includes(word));
}

const reason =
  "This reading's id has a word that its title lacks, and the website shows the id in its links. To withhold the word, change the id.";

export const readingIdDoubts = ({ folder, season }: RedactedFolder): readonly Doubt[] =>
  season.sessions.flatMap((session) =>
    session.readings
      .filter((reading) => hasUnpublishedWord(reading, session))
      .flatMap(({ id, line }) =>
        attachmentDoubts(
          { path: join(folder, session.fileName), line, reason, text: id },
          { folder, cleared: season.cleared },
        ),
      )
      // The session's text is not in doubt, so it must not be moved.
      .map((doubt) => ({ ...doubt, answers: () => ({ ...doubt.answers(), moves: [] }) })),
  );
