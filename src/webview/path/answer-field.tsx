// The field in which the reader answers a question, or writes about a section.
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { useAutosave } from "../notes/use-autosave";
import type { AnswerState } from "./use-answer";

interface Props {
  readonly state: AnswerState;
  readonly placeholder: string | undefined;
  readonly "aria-label": string;
  readonly "aria-describedby"?: string;
}

export function AnswerField({ state: { answer, track }, ...attributes }: Props): JSX.Element {
  const field = useRef<HTMLTextAreaElement>(null);
  useAutosave(field, { hasDraft: answer.isDraft, save: () => void track(answer.save()) });
  return (
    <textarea
      {...attributes}
      ref={field}
      value={answer.text}
      onInput={({ currentTarget }) => void answer.edit(currentTarget.value)}
    />
  );
}
