// The card in which the reader writes an answer or a view, and the box that brings it to the meeting.
import type { JSX, TargetedKeyboardEvent } from "preact";
import { useState } from "preact/hooks";
import { isUnresolved } from "#reading/model/note";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import { AnswerField } from "../answer-field";
import type { AnswerState } from "../use-answer";

interface CardProps {
  readonly state: AnswerState;
  readonly label: string;
  readonly placeholder: string;
  /** The ids of the elements that hold the question. */
  readonly question: string;
  /** Shows the guide's answer. Undefined if there is none, or if it is on screen. */
  readonly reveal?: (() => void) | undefined;
}

export function AnswerCard({ state, label, placeholder, question, reveal }: CardProps): JSX.Element {
  const { answer, error } = state;
  const revealOnShortcut = (event: TargetedKeyboardEvent<HTMLElement>): void => {
    if (!reveal || event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    reveal();
  };
  return (
    <div class="writing-card" onKeyDown={revealOnShortcut}>
      <AnswerField state={state} aria-label={label} aria-describedby={question} placeholder={placeholder} />
      <div class="card-actions">
        <Flag state={state} />
        {reveal ? (
          <Button variant="primary" aria-keyshortcuts="Control+Enter Meta+Enter" onClick={reveal}>
            Show our answer
          </Button>
        ) : (
          <span role="status">{answer.note && !answer.isDraft && "Saved to your notes"}</span>
        )}
      </div>
      <Alert kind="banner" text={error} />
    </div>
  );
}

/** Lists the answer among the open questions in Notes. */
export function Flag({ state: { answer, track } }: { readonly state: AnswerState }): JSX.Element {
  /** The state of the box while it is being saved. */
  const [ticked, setTicked] = useState<boolean>();
  const mark = async (isTicked: boolean): Promise<void> => {
    setTicked(isTicked);
    await track(answer.markUnsure(isTicked));
    setTicked((latest) => (latest === isTicked ? undefined : latest));
  };
  return (
    <label class="path-tick">
      <input
        type="checkbox"
        checked={ticked ?? (answer.note !== undefined && isUnresolved(answer.note))}
        onChange={({ currentTarget }) => void mark(currentTarget.checked)}
      />
      I want to bring this up
    </label>
  );
}
