// Shows a question before it is sent again, because the reader may have added notes of their own to it.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../ui/button";

interface Props {
  readonly text: string;
  readonly approve: (text: string) => void;
}

export function QuestionReview({ text, approve }: Props): JSX.Element {
  const [edited, setEdited] = useState(text);
  const sent = edited.trim();
  return (
    <section class="answer-card" aria-label="Check your question">
      <p>This text will be sent. Delete anything that is not part of your question; your note will keep it.</p>
      <textarea
        aria-label="Text to send"
        value={edited}
        onInput={({ currentTarget }) => setEdited(currentTarget.value)}
      />
      <p class="answer-buttons">
        <Button variant="primary" disabled={sent === ""} onClick={() => approve(sent)}>
          Send
        </Button>
      </p>
    </section>
  );
}
