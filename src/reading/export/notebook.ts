// Collects everything that the reader has written about a session's papers, for Notes and its export.
import { typedFormulas } from "../markdown/quoted-formulas";
import { formatCount, joinList } from "#base/text";
import type { ExportedNotebook } from "./export-notebook";
import { byPosition, colourOf } from "../notes/annotation-list";
import { isSummary, isUnresolved, type Note, placeName } from "../model/note";
import { isSharedQuestionId } from "../model/point-header";
import { isPrivateNote, privacyOfText } from "../publishing/privacy";
import { plainQuestion } from "../markdown/plain-question";
import { answerIn, answerNoteOf, viewKey, viewNoteOf, viewSubject } from "../path/answer-notes";
import type { CheckStep, GroupQuestion, Path, ReadStep } from "../path/path";
import type { ReaderRecord } from "../path/compose-page";

/** The place on the path at which the reader was invited to write. */
type Prompt = CheckStep | ReadStep | (GroupQuestion & { readonly part: "discuss" });

export interface NotebookItem<N extends Note = Note> {
  /** The key of the prompt's answer, or else the note's id. */
  readonly key: string;
  /** Absent while the text is only a draft. */
  readonly note: N | undefined;
  readonly prompt?: Prompt;
  /** The question or section that the text responds to. This and the passage may be empty. */
  readonly heading: string;
  readonly passage: string;
  readonly text: string;
}

export type Notebook<N extends Note = Note> = Record<"open" | "answers" | "notes", readonly NotebookItem<N>[]>;

/** The record's `drafts` take the place of the saved answers. */
export function composeNotebook<N extends Note>(
  path: Path,
  notes: readonly N[],
  record: Pick<ReaderRecord, "notes" | "drafts">,
): Notebook<N> {
  const prompts: readonly Prompt[] = [
    ...path.readings.flatMap(({ steps }) => steps),
    // Proposals have no written answer, but the question that they replaced may have left an unsaved one.
    ...path.steps
      .filter((step) => step.part === "check")
      .filter(({ id, proposals }) => !proposals || record.drafts?.[id]),
    ...path.topics.flatMap(({ questions }) => questions.map((each) => ({ ...each, part: "discuss" as const }))),
  ];
  const prompted = prompts.map((prompt): NotebookItem<N> => {
    const key = prompt.part === "discuss" ? viewKey(prompt) : prompt.id;
    const note = prompt.part === "discuss" ? viewNoteOf(notes, prompt) : answerNoteOf(notes, key, record.notes?.[key]);
    const text = record.drafts?.[key]?.trim() ?? answerIn(note?.body ?? "", questionOf(prompt));
    return { key, note, prompt, heading: headingOf(prompt, note, path), passage: "", text };
  });
  const used = new Set(prompted.map(({ note }) => note));
  const others = notes
    .filter((note) => note.author === undefined && !used.has(note))
    .toSorted(inReadingOrder(path))
    .map((note): NotebookItem<N> => {
      const passage = note.citation?.quotation || note.target.quote?.exact || "";
      const point = prompts.find(({ id }) => id === note.target.point);
      return {
        key: note.id,
        note,
        heading: isSummary(note) ? "Summary" : point && !passage ? questionOf(point) : "",
        passage,
        text: note.body.trim(),
      };
    });
  // A section's note is edited in the list, so it stays there while the reader clears it.
  const isBeingEdited = ({ key, prompt }: NotebookItem): boolean =>
    prompt?.part === "read" && record.drafts?.[key] !== undefined;
  const items = [...others, ...prompted.filter((item) => item.text !== "" || isOpen(item) || isBeingEdited(item))];
  const settled = items.filter((item) => !isOpen(item));
  return {
    open: items.filter(isOpen),
    answers: settled.filter(isAnswer),
    notes: settled.filter((item) => !isAnswer(item)),
  };
}

const isOpen = ({ note }: NotebookItem): boolean => note !== undefined && isUnresolved(note);

/** An answer remains one after its question has left the path. */
const isAnswer = ({ key, note }: NotebookItem): boolean => /^(?:check|point):/.test(note?.answers ?? key);

/** Returns the line with which the note that responds to a prompt starts. */
export function questionOf(prompt: Prompt): string {
  switch (prompt.part) {
    case "read":
      return `On ${prompt.name}:`;
    case "check":
      return prompt.proposals ? "An earlier question" : plainQuestion(prompt.ask);
    case "discuss":
      return viewSubject(prompt);
  }
}

/** Returns a reading's short name, if the path has several readings to tell apart. */
export const readingLabel = ({ readings }: Path, reading: string | undefined): string | undefined =>
  readings.length > 1 ? readings.find(({ id }) => id === reading)?.name : undefined;

function headingOf(prompt: Prompt, note: Note | undefined, path: Path): string {
  if (prompt.part === "discuss") return `My view · ${prompt.text}`;
  const parts =
    prompt.part === "read"
      ? [readingLabel(path, prompt.reading), prompt.name]
      : [
          note && isUnresolved(note) && "Still unsure",
          prompt.standard && readingLabel(path, prompt.reading),
          questionOf(prompt),
        ];
  return parts.filter(Boolean).join(" · ");
}

/** Sorts notes by paper, page and position. The summary comes first, and other notes that cite no paper come last. */
function inReadingOrder({ readings }: Path): (one: Note, other: Note) => number {
  const rank = ({ citation, answers }: Note): number => {
    if (isSummary({ answers })) return -1;
    const index = readings.findIndex(({ id }) => id === citation?.reading);
    return index < 0 ? readings.length : index;
  };
  return (one, other) => rank(one) - rank(other) || byPosition(one, other);
}

export const placeInGuide = "in the guide";

/** Returns where a note's passage is, such as "Spanner, Figure 1, p. 3". Empty for a note that has no passage. */
export function placeOf(note: Note | undefined, path: Path, section?: string): string {
  if (!note?.citation) return note?.target.quote ? placeInGuide : "";
  const { reading, heading, area, landmark } = note.citation;
  const figure =
    area && landmark && /^(?:Fig\.|Figure|Table|Algorithm|Listing) ?[\dIVX]+(?:\.\d+)?\b/i.exec(landmark.text)?.[0];
  const paper = path.readings.find(({ id }) => id === reading);
  const listed = [...path.readings, ...(path.alternatives ?? []), ...path.related].find(({ id }) => id === reading);
  const name = paper && !paper.isOption ? readingLabel(path, reading) : (listed?.name ?? reading);
  return [name, !heading && section, figure, placeName(note.citation)].filter(Boolean).join(", ");
}

const isPrivate = ({ text, note, prompt }: NotebookItem): boolean =>
  privacyOfText(text) !== undefined || prompt?.isPrivate === true || (note !== undefined && isPrivateNote(note));

export const isWithheld = (item: NotebookItem): boolean => isPrivate(item) || item.note?.isOnGoneText === true;

/** Returns a sentence about the items that an export leaves out. Empty if there are none. */
export function describeOmitted(items: readonly NotebookItem[]): string {
  const privateCount = items.filter(isPrivate).length;
  const goneCount = items.filter(isWithheld).length - privateCount;
  const omitted = [
    ...(privateCount > 0 ? [formatCount(privateCount, "private note")] : []),
    ...(goneCount > 0 ? [`${formatCount(goneCount, "note")} on text that has changed`] : []),
  ];
  return omitted.length > 0 ? `The export leaves out ${joinList(omitted)}.` : "";
}

/** Leaves out what is withheld, and names the origin of whatever was written elsewhere. */
export const exportedItems = (
  items: readonly NotebookItem[],
  place: (item: NotebookItem) => string,
  pictures: ReadonlyMap<string, string | undefined> = new Map(),
): ExportedNotebook["lists"][number]["items"] =>
  items
    .filter((item) => !isWithheld(item))
    .map((item) => {
      const { heading, passage, note, prompt, text } = item;
      const colour = note && passage && colourOf(note);
      const code = note?.citation?.isCode && passage;
      const context = [
        prompt && isSharedQuestionId(prompt.id) ? "My view on a shared question" : heading,
        !code && passage && `“${passage}”`,
        place(item),
        colour,
        note?.origin && `From ${note.origin}`,
      ];
      const picture = note && pictures.get(note.id);
      const formulas = typedFormulas(note?.citation);
      return {
        context: context.filter(Boolean).join(" · "),
        text,
        ...(formulas.length > 0 && { formulas }),
        ...(code && { code }),
        ...(picture && { picture }),
      };
    });
