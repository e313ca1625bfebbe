// On a page without a file to write to, the questions that are added during a meeting remain drafts.
import { hashText } from "../../reading/hash";
import type { Agenda, AgendaQuestion } from "../../reading/meeting/agenda";
import { type MinutesEntry, noMinutes, writeMinutes } from "../../reading/meeting/minutes";
import type { NewQuestion } from "../../reading/meeting/question-files";
import { parseLabReference } from "../../reading/page/destination";
import type { DraftStore } from "../../wire/drafts/draft-store";
import { questionKey } from "../../reading/meeting/question-key";

const draftIdPrefix = "draft-";

export function addDraftQuestion(drafts: DraftStore, question: NewQuestion): void {
  void drafts.put({ ...question, type: "point", key: draftIdPrefix + hashText(question.text) });
}

/** Returns the agenda's questions, followed by the drafted ones. */
export function allQuestions({ questions, file }: Agenda, drafts: DraftStore): readonly AgendaQuestion[] {
  const drafted = (file ? [] : drafts.all("point")).map(({ key, text, by, lab }) => ({
    id: key,
    text,
    by: by || undefined,
    lab: lab === undefined ? undefined : parseLabReference(lab.slice("lab:".length)),
  }));
  return [...questions, ...drafted];
}

export const isAsked = ({ text }: NewQuestion, asked: readonly AgendaQuestion[]): boolean =>
  asked.some((question) => questionKey(question.text) === questionKey(text));

/** Returns the minutes as the section that the session's file would have, where a draft's id would mean nothing. */
export const minutesSection = (questions: readonly AgendaQuestion[], entryOf: (id: string) => MinutesEntry): string =>
  questions
    .reduce((text, question) => writeMinutes(text, { ...entryOf(question.id), question, base: noMinutes }), "")
    .replace(new RegExp(`^<!-- point: ${draftIdPrefix}.*\n`, "gm"), "");
