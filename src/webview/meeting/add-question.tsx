// Adds a question to the agenda during a meeting.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { errorMessage } from "../../base/errors";
import { authorLengthMax, questionLengthMax } from "../../wire/meeting";
import { Button } from "../ui/button";
import { useStore } from "../platform/store";
import type { Meeting } from "./meeting-model";

interface AddProps {
  readonly meeting: Meeting;
  /** Undefined while the agenda is empty, since there is nothing to return to. */
  readonly close: (() => void) | undefined;
}

const noQuestion = { type: "question", key: "agenda", text: "", by: "" } as const;

export function AddQuestion({ meeting: { agenda, add, pasteQuestions, drafts }, close }: AddProps): JSX.Element {
  useStore(drafts);
  const question = drafts.get("question", noQuestion.key) ?? noQuestion;
  const [error, setError] = useState<string>();
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => field.current?.focus(), []);
  const onSubmit = (event: Event): void => {
    event.preventDefault();
    if (question.text.trim() === "") return setError("Type the question first.");
    setError(undefined);
    add({ text: question.text.trim(), by: question.by?.trim() ?? "" }).then(
      () => {
        drafts.discardIfUnchanged(question);
        close?.();
      },
      (why: unknown) => setError(errorMessage(why)),
    );
  };
  // Minutes are kept by question, so they need an item on the agenda.
  const takeMinutes = (): void =>
    void add({ text: "General discussion", by: "" }).catch((why: unknown) => setError(errorMessage(why)));
  return (
    <section class="card meeting-panel" aria-labelledby="meeting-add">
      <h2 id="meeting-add">Add a question</h2>
      <form onSubmit={onSubmit}>
        <label>
          Question
          <input
            ref={field}
            type="text"
            maxLength={questionLengthMax}
            value={question.text}
            onInput={({ currentTarget }) => void drafts.put({ ...question, text: currentTarget.value })}
          />
        </label>
        <label>
          Asked by (optional)
          <input
            type="text"
            maxLength={authorLengthMax}
            value={question.by}
            onInput={({ currentTarget }) => void drafts.put({ ...question, by: currentTarget.value })}
          />
        </label>
        {error !== undefined && <p role="alert">{error}</p>}
        <p class="meeting-actions">
          {agenda.file && (
            <Button variant="link" onClick={pasteQuestions}>
              Paste from email or chat…
            </Button>
          )}
          {close ? <Button onClick={close}>Back</Button> : <Button onClick={takeMinutes}>Just take minutes</Button>}
          <Button variant="primary" type="submit">
            Add to the agenda
          </Button>
        </p>
      </form>
    </section>
  );
}
