// A question that is added in a meeting is a draft until a file has it. On a page without files, it remains one.
import type { Agenda, AgendaQuestion } from "#reading/meeting/agenda";
import { floorQuestions } from "#reading/meeting/floor-questions";
import { questionKey } from "#reading/model/question-key";
import { parseLabReference } from "#reading/model/destination";
import type { DraftStore } from "#programs/wire/drafts/draft-store";

/** Returns the agenda's questions, then those from the floor, and then the drafted ones. */
export function allQuestions(agenda: Agenda, drafts: DraftStore): readonly AgendaQuestion[] {
  const questions = [...agenda.questions, ...floorQuestions(agenda.minuted)];
  const drafted = drafts.all("point").map(({ key, text, by, passage, lab }) => ({
    id: key,
    text,
    by: by || undefined,
    passage,
    lab: lab === undefined ? undefined : parseLabReference(lab.slice("lab:".length)),
  }));
  // A website may have been published again with a drafted question, whose minutes are kept under the draft's id.
  const twinOf = (question: AgendaQuestion) =>
    drafted.find(({ id, text }) => id === question.id || questionKey(text) === questionKey(question.text));
  const filed = questions.map((question) => {
    const id = twinOf(question)?.id;
    return id !== undefined && drafts.get("minutes", id) ? { ...question, id } : question;
  });
  const twins = new Set(questions.map(twinOf));
  return [...filed, ...drafted.filter((draft) => !twins.has(draft))];
}
