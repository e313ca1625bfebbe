// The field in which the reader answers a question, or writes about a section.
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { useAutosave } from "../notes/use-autosave";
import type { AnswerState } from "./use-answer";
import { shadingIf } from "../../reading/markdown/shading-plugin";
import { AudienceRow } from "../notes/note-audience";

interface Props {
  readonly state: AnswerState;
  readonly placeholder: string | undefined;
  readonly "aria-label": string;
  readonly "aria-describedby"?: string;
}

export function AnswerField({ state: { answer, track }, ...attributes }: Props): JSX.Element {
  const field = useRef<HTMLTextAreaElement>(null);
  const controls = useRef<HTMLDivElement>(null);
  useAutosave(field, { controls, hasDraft: answer.isDraft, save: () => void track(answer.save()) });
  return (
    <>
      <textarea
        {...attributes}
        {...shadingIf(answer.privacy === "tag")}
        ref={field}
        value={answer.text}
        onInput={({ currentTarget }) => void answer.edit(currentTarget.value)}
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
