// Gathers a session's search documents into texts that make sense on their own.
import { addToGroup } from "#base/maps";
import { type IndexedPage, type IndexedSession, isPassage, namesOf, type SearchDocument } from "./documents";
import type { RankedText } from "./rank-texts";

export interface GuideText extends RankedText {
  /** The first paragraph. */
  readonly lead: string;
  /** The document with which the text starts. */
  readonly document: SearchDocument;
  /** All of its documents. */
  readonly parts: readonly SearchDocument[];
}

/** Shorter passages are captions and instructions, which say little without their picture. */
const lengthMin = 100;

/** Returns the texts on a reading or, without one, on all the session's papers. Omits whatever members wrote. */
export function guideTexts(
  session: IndexedSession,
  documents: readonly SearchDocument[],
  reading: string | undefined,
): readonly GuideText[] {
  const wholes = new Map<string, SearchDocument[]>();
  for (const document of documents) {
    const { id, title, text, place } = document;
    const part = "part" in place ? place.part : undefined;
    const isElsewhere = reading !== undefined && (document.reading ?? reading) !== reading;
    if (!isPassage(place) || isElsewhere || session.byMembers?.includes(part ?? "")) continue;
    if (text === title || [title, text].some(isExercise)) continue;
    addToGroup(wholes, isAnswer(document) ? (part ?? id) : id, document);
  }
  return [...wholes.values()]
    .flatMap((parts) => {
      const first = parts.find(isProse);
      return first ? textOf(first, parts) : [];
    })
    .filter(({ kind, text }) => kind !== "passage" || text.length >= lengthMin);
}

const isExercise = (text: string): boolean => /^(?:Try it|Check yourself|Your turn)\b/.test(text);

/** A picture's headline and a table do not end as a sentence does. */
const isProse = ({ text, place }: SearchDocument): boolean => place.kind === "step" || /[.?!:][”’)]*$/.test(text);

const isAnswer = ({ title, place }: SearchDocument): boolean =>
  place.kind === "point" || (place.kind === "text" && title.endsWith("?"));

function textOf(document: SearchDocument, parts: readonly SearchDocument[]): GuideText {
  const text = parts.map((part) => part.text).join(" ");
  const { title, remark, section, tags } = document;
  const kind = remark ? "remark" : isAnswer(document) ? "answer" : "passage";
  const lead = remark?.lead ?? document.text;
  return { kind, title, lead, text, section, quotation: remark?.quotation, keywords: tags, document, parts };
}

/** Returns the names of a session's systems. In "Clocks, Spanner", the first is no name, since it is a common word. */
const systemNames = (session: IndexedSession, page: IndexedPage): readonly string[] =>
  namesOf(session).filter((name) => name === name.toLowerCase() || !page.text.includes(` ${name.toLowerCase()} `));

/** In a guide to two papers, only the name of the paper being read counts. */
export function namesOfPaper(
  session: IndexedSession,
  page: IndexedPage,
  reading: string | undefined,
): readonly string[] {
  const names = systemNames(session, page);
  const listed = session.readings.find(({ id }) => id === reading);
  return listed?.name === undefined ? names : names.filter((name) => listed.title.includes(name));
}
