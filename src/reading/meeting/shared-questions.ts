// Turns the questions that members have shared as notes into agenda items. A page derives them from the notes that it
// has, and they are never copied into the session, so a website shows them only if it publishes those notes.
import { uniqueBy } from "#base/maps";
import { fenceCode } from "../markdown/code-quotation";
import { type Note, placeName } from "../model/note";
import { sharedQuestionId } from "../model/point-header";
import { questionKey } from "../model/question-key";
import { publicNotes } from "../publishing/public-notes";
import type { AgendaQuestion } from "./agenda";
import { isOnAgenda } from "./agenda-notes";
import { plainLines } from "./public-recap";
import { withoutAnswers } from "../model/asked-question";

function questionOf({ id, body, askedBy, citation, target }: Note): AgendaQuestion {
  const quotation = citation?.quotation ?? target.quote?.exact;
  const text = plainLines(withoutAnswers(body)).join(" ");
  return {
    id: sharedQuestionId(id),
    // An area has no quotation, so its place leads the meeting to it.
    text: text !== "" && citation?.page && !quotation ? `${text} (${placeName(citation)})` : text,
    by: askedBy,
    passage: quotation ? (citation?.isCode ? fenceCode(quotation) : quotation) : undefined,
    printed: citation?.around?.printed,
    reading: citation?.reading,
    under: target.point,
  };
}

/** Asking the group about a note appends its place, in brackets. */
const keyOf = ({ text }: { readonly text: string }): string => questionKey(text.replace(/ \((?:§ .*|[^()]*)\)$/, ""));

/** Returns the open questions, oldest first and without private text. Omits those that `filed` already has. */
export function sharedQuestions(
  notes: readonly Note[],
  filed: readonly { readonly text: string }[],
): readonly AgendaQuestion[] {
  const asked = new Set(filed.flatMap((question) => [keyOf(question), questionKey(question.text)]));
  const questions = publicNotes(notes.filter(isOnAgenda))
    .toSorted((one, other) => one.created.localeCompare(other.created))
    .map(questionOf)
    .filter(
      (question) => question.text !== "" && !asked.has(keyOf(question)) && !asked.has(questionKey(question.text)),
    );
  return uniqueBy(questions, ({ text }) => questionKey(text));
}
