// What the reader can bring to the meeting, above the group's points: their own questions, and the guide's objections.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { composeNotebook, placeInGuide, placeOf } from "#reading/export/notebook";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { isOnAgenda } from "#reading/meeting/agenda-notes";
import { withoutAnswers } from "#reading/model/asked-question";
import type { Objection, PathStep } from "#reading/path/path";
import { isPrivateNote } from "#reading/publishing/privacy";
import { Button } from "../../ui/button";
import { excerptHtml } from "../guide-excerpt";
import { rendered, type StepProps } from "../step-props";

/** Leaves out the questions that have a row below: those on a point or one of our questions, and those shared. */
export function MyQuestions({ path, progress, notes, host }: StepProps<PathStep>): JSX.Element | null {
  const questions = composeNotebook(path, notes, progress).open.flatMap(({ note, prompt, text, passage }) =>
    note?.kind === "question" && (prompt?.part ?? "read") === "read" && !note.target.point && !isOnAgenda(note)
      ? { note, text: withoutAnswers(text).trim() || `“${passage}”`, place: placeOf(note, path) }
      : [],
  );
  if (questions.length === 0) return null;
  return (
    <section class="discussion-arguments">
      <h2>My questions</h2>
      <ul>
        {questions.map(({ note, text, place }) => (
          <li key={note.id} {...shadingIf(isPrivateNote(note))}>
            {text}{" "}
            {place && (
              <Button variant="link" class="in-sentence" aria-description={text} onClick={() => host.showNote(note)}>
                {place === placeInGuide ? "Go to" : place}
              </Button>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

export const Objections = ({ objections }: { readonly objections: readonly Objection[] }): JSX.Element => (
  <section class="discussion-arguments">
    <h2>Objections and limits</h2>
    {objections.map((objection) => (
      <ObjectionFold key={objection.title} {...objection} />
    ))}
  </section>
);

function ObjectionFold({ title, anchor, html, isPrivate }: Objection): JSX.Element {
  const text = useMemo(() => excerptHtml({ anchor, html }), [anchor, html]);
  return (
    <details>
      <summary {...shadingIf(isPrivate)}>{withCurlyQuotes(title)}</summary>
      <div class="note-body guide-quote" {...rendered(text)} />
    </details>
  );
}
