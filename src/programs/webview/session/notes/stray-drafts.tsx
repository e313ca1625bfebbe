// Text that the reader typed for a question that has since been deleted, or that is no longer on their path.
import type { JSX } from "preact";
import { summaryStep } from "#reading/model/note";
import type { Notebook } from "#reading/export/notebook";
import type { ReadyStep } from "#reading/path/path";
import { askKey, followUpKey, type StepProps } from "../step-props";
import { addNote } from "./ask-form";
import { DraftForm } from "./draft-form";

export function StrayDrafts({
  notebook,
  ...props
}: StepProps<ReadyStep> & { readonly notebook: Notebook }): JSX.Element | null {
  const { drafts } = props.host;
  const items = Object.values(notebook).flat();
  const shown = new Set([
    askKey(),
    summaryStep,
    ...[...props.path.readings, ...props.path.related].map(({ id }) => followUpKey(id)),
    ...items.flatMap(({ key, note }) => [key, note?.id, askKey(note?.id), followUpKey(note?.id)]),
  ]);
  const unsent = drafts
    .all("question")
    .filter(({ key, sent }) => [askKey(), followUpKey()].some((prefix) => key.startsWith(prefix)) && !sent);
  const strays = [...drafts.all("answer"), ...unsent].filter(({ key, text }) => !shown.has(key) && text.trim() !== "");
  if (strays.length === 0) return null;
  return (
    <section class="brief-add">
      <h2>Unsaved drafts</h2>
      {strays
        .toSorted((one, other) => one.key.localeCompare(other.key))
        .map((draft) => (
          <DraftForm
            key={draft.key}
            label="Written for a question that is no longer here"
            {...{ drafts, draft }}
            takesFocus={false}
            cancelLabel="Discard"
            actions={[
              {
                label: "Keep as a note",
                act: (text) => addNote(props, "note", text).then(() => drafts.discard(draft)),
              },
            ]}
          />
        ))}
    </section>
  );
}
