// Gives a step's component the reader's written answer, and the state of saving it.
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import type { PathStep } from "#reading/path/path";
import type { EditorActions } from "../notes/note-editor";
import { useStore } from "../platform/store";
import type { StepProps } from "./step-props";
import { type Question, WrittenAnswer } from "./written-answer";
import { announceFailure } from "../ui/status";

export interface AnswerState {
  readonly answer: WrittenAnswer;
  readonly editing: Pick<EditorActions, "fieldHost" | "tags">;
  readonly error: string | undefined;
  /** Reflects a save in `error`. */
  readonly track: (saving: Promise<void>) => Promise<void>;
}

/** `subject` is set if the question is not the step's own. Leaving the question saves whatever was typed. */
export function useAnswer(
  { path, step, progress, host }: StepProps<PathStep>,
  ask: string,
  subject: Omit<Question, "session" | "ask"> = { step: step.id, linkedNote: progress.notes?.[step.id] },
): AnswerState {
  const [error, setError] = useState<string>();
  useStore(host.notes);
  useStore(host.drafts);
  const answer = useMemo(
    () => new WrittenAnswer(host.notes, host.drafts, { ...subject, session: path.session, ask }),
    [subject.step, ask, progress.notes?.[subject.step]],
  );
  useLayoutEffect(() => () => announceFailure(answer.saveIfTyped()), [answer]);
  const track: AnswerState["track"] = (saving) => saving.then(() => undefined, errorMessage).then(setError);
  return { answer, editing: host.notesView.editorActions, error, track };
}
