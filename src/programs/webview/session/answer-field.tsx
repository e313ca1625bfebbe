// The field in which the reader answers a question, or writes about a section.
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { useAutosave } from "../notes/use-autosave";
import type { AnswerState } from "./use-answer";
import { AudienceRow } from "../notes/note-audience";
import { NoteField } from "../notes/note-field";

interface Props {
  readonly state: AnswerState;
  readonly placeholder: string | undefined;
  readonly "aria-label": string;
  readonly "aria-describedby"?: string;
}

export function AnswerField({ state: { answer, editing, track }, ...attributes }: Props): JSX.Element {
  const field = useRef<HTMLTextAreaElement>(null);
  const controls = useRef<HTMLDivElement>(null);
  useAutosave(field, { controls, hasDraft: answer.isDraft, save: () => void track(answer.save()) });
  return (
    <>
      <NoteField
        {...attributes}
        field={field}
        value={answer.text}
        host={editing.fieldHost}
        tags={editing.tags}
        change={(text) => void answer.edit(text)}
      />
      <AudienceRow
        row={controls}
        audience={answer.audience}
        cause={answer.privacy}
        note={answer.note}
        isAboutPaper={false}
        choose={(audience) => void track(answer.setAudience(audience))}
      />
    </>
  );
}
