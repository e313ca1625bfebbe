// The questions that members have shared as notes, for Discussion and the meeting.
import { useMemo } from "preact/hooks";
import type { AgendaQuestion } from "#reading/meeting/agenda";
import { isOnAgenda } from "#reading/meeting/agenda-notes";
import { pointsOf } from "#reading/path/path";
import { importWithRetry } from "../../platform/import-with-retry";
import { useLoaded } from "../../ui/use-loaded";
import type { State } from "./state";

/** The result keeps its identity while the questions are unchanged, so that editing another note redraws nothing. */
export function useSharedQuestions({ notes, fullPath, agenda }: State): readonly AgendaQuestion[] {
  const isNeeded = notes.some(isOnAgenda);
  const filter = useLoaded(
    async () => (isNeeded ? importWithRetry(() => import("../../platform/privacy-filter")) : undefined),
    String(isNeeded),
  ).value;
  const questions = useMemo(
    // Unlike the agenda, the path includes the questions that were filed and then made private.
    () => filter?.sharedQuestions(notes, [...agenda.questions, ...pointsOf(fullPath)]) ?? [],
    [filter, notes, fullPath, agenda],
  );
  return useMemo(() => questions, [JSON.stringify(questions)]);
}
