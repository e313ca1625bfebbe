// What the reader wrote about a cited paper: their summary and their open questions.
import type { JSX } from "preact";
import type { CitedReading } from "#programs/wire/background";

export const readingStatus = (reading: CitedReading | undefined): string =>
  reading?.isRead ? "You have read it" : "You have notes on it";

const questionsMax = 3;

export function OwnReadingNotes({ reading }: { readonly reading: CitedReading | undefined }): JSX.Element | null {
  const { summary, questions = [] } = reading ?? {};
  if (summary === undefined && questions.length === 0) return null;
  return (
    <div class="own-reading">
      {summary !== undefined && (
        <p>
          <b>Your summary:</b> {summary}
        </p>
      )}
      {questions.slice(0, questionsMax).map((question) => (
        <p>
          <b>You asked:</b> {question}
        </p>
      ))}
      {questions.length > questionsMax && <p>Your notes have {questions.length - questionsMax} more.</p>}
    </div>
  );
}
