// Looks up what the user has read and written of other papers. The results are personal, and only a paper's page in
// the editor asks for them.
import { uniqueBy } from "#base/maps";
import { collapseWhitespace, ellipsise, lettersAndDigits } from "#base/text";
import { lineOfText } from "#reading/anchors/page-words";
import { blankQuestion, firstAnswerIn, withoutAnswers } from "#reading/model/asked-question";
import { isSummary, isUnresolved, type Note, readingOfNote } from "#reading/model/note";
import type { Reading } from "#reading/model/session";
import { citedAmong } from "#reading/papers/references/cited-guides";
import { splitAnswer } from "#reading/path/answer-notes";
import { outlineSteps } from "#reading/path/outline";
import { mainReadings } from "#reading/path/steps";
import type { CitedReading, OwnReading } from "#programs/wire/background";
import { allSessions, type SessionEntry } from "../../library/catalogue";
import { GatheredNotes } from "../../notes/gathered-notes";
import type { PaperDependencies } from "./served-paper";

interface Candidate extends Pick<Reading, "id" | "title" | "authors"> {
  readonly entry: SessionEntry;
}

interface History {
  readonly isRead: boolean;
  /** The user's own notes on the paper. */
  readonly notes: readonly Note[];
}

const candidatesIn = async ({ library }: PaperDependencies): Promise<readonly Candidate[]> =>
  allSessions(await library.annotatable()).flatMap((entry) =>
    mainReadings(entry.session).map(({ id, title, authors }) => ({ entry, id, title, authors })),
  );

async function historyOf({ entry, id }: Candidate, dependencies: PaperDependencies): Promise<History> {
  const { library, paperProgress, notes } = dependencies;
  const progress = paperProgress.pathIn(entry);
  const steps = outlineSteps(entry.session, { ...progress, chosen: [id] }).filter(
    (step) => step.part === "read" && step.reading === id,
  );
  const own = (await new GatheredNotes(notes, library).all(entry)).filter(({ author }) => author === undefined);
  // A summary belongs to its session, which may offer a choice of papers.
  const papers = mainReadings(entry.session).map((reading) => reading.id);
  const annotated = papers.filter((paper) => own.some((note) => readingOfNote(note) === paper));
  const taken = [papers, progress.chosen ?? [], annotated].find(({ length }) => length === 1)?.[0];
  return {
    isRead: steps.length > 0 && steps.every((step) => progress.done.includes(step.id)),
    notes: own.filter((note) => (readingOfNote(note) ?? taken) === id),
  };
}

/** Returns the first of these papers that the user has read or annotated. */
export async function findOwnReading(
  titles: readonly string[],
  dependencies: PaperDependencies,
): Promise<OwnReading | undefined> {
  const wanted = titles.map(lettersAndDigits).filter(Boolean);
  for (const candidate of await candidatesIn(dependencies)) {
    // An edition may add to the title, as in "(Extended Version)".
    if (!wanted.includes(lettersAndDigits(candidate.title.replace(/\(.*\)$/, "")))) continue;
    const { isRead, notes } = await historyOf(candidate, dependencies);
    const latest = notes
      .filter(isComment)
      .toSorted((one, other) => one.modified.localeCompare(other.modified))
      .at(-1);
    if (isRead || latest) return { title: candidate.title, isRead, note: latest?.body.trim() };
  }
  return undefined;
}

/** An answer makes little sense without its question, and a model's is not the reader's own. */
const isComment = ({ kind, body, answers = "" }: Note): boolean =>
  (kind === "note" || kind === "highlight") &&
  body.trim() !== "" &&
  !firstAnswerIn(body) &&
  !/^(?:check|point):/.test(answers);

const lengthMax = { summary: 1200, question: 300 };

/** Returns the papers in a bibliography that the user has read or annotated, in any session or in My papers. */
export async function findCitedReadings(
  entries: readonly string[],
  dependencies: PaperDependencies,
): Promise<readonly CitedReading[]> {
  const citedBy = citedAmong(await candidatesIn(dependencies));
  const found = entries.map(async (text, index): Promise<readonly CitedReading[]> => {
    const candidates = citedBy(text);
    const histories = await Promise.all(candidates.map((each) => historyOf(each, dependencies)));
    const notes = uniqueBy(
      histories.flatMap((history) => history.notes),
      ({ id }) => id,
    );
    const isRead = histories.some((history) => history.isRead);
    const [first] = candidates;
    if (!first || (!isRead && notes.length === 0)) return [];
    // Headings are the file's title, or structure the list of notes.
    const plain = (body: string): string =>
      collapseWhitespace(lineOfText(first.entry.renderNote({ body }).replaceAll(/<h(\d)\b.*?<\/h\1>/gs, "")));
    const summaries = notes.filter(isSummary).map(({ body }) => ellipsise(plain(body), lengthMax.summary));
    const questions = notes
      .filter((note) => note.kind === "question" && note.creator === undefined && isUnresolved(note))
      .map((note) => ellipsise(plain(withoutAnswers(splitAnswer(note).answer)), lengthMax.question))
      .filter((question) => question !== "" && question !== blankQuestion);
    return [{ index, isRead, summary: summaries.find(Boolean), questions }];
  });
  return (await Promise.all(found)).flat();
}
