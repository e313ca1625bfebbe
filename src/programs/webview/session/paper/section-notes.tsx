// The reader's own notes on a whole section.
import type { JSX } from "preact";
import type { ReadStep } from "#reading/path/path";
import { savesItself } from "../../notes/use-autosave";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import { announceFailure } from "../../ui/status";
import { useLoaded } from "../../ui/use-loaded";
import { AnswerField } from "../answer-field";
import { TextAction } from "../text-action";
import { AskForm, Receipt } from "../notes/ask-form";
import { type AnswerState, useAnswer } from "../use-answer";
import { askKey, type StepProps } from "../step-props";
import { sectionName } from "./step-facts";

/** The text is a draft while it is typed, and becomes an ordinary note when the field is left. */
export function SectionNotes(props: StepProps<ReadStep>): JSX.Element {
  const { step } = props;
  const state = useAnswer(props, `On ${step.name}:`);
  const { answer, error } = state;
  const label = `My notes on ${sectionName(step) ?? "this reading"}`;
  // The shortcut would otherwise finish the whole reading.
  const saveOnShortcut = (event: KeyboardEvent): void => {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    void state.track(answer.save());
  };
  return (
    <div class="writing-card read-own" onKeyDown={saveOnShortcut}>
      <AnswerField state={state} aria-label={label} placeholder="Write a note…" />
      {answer.isDraft && (
        <Button
          variant="primary"
          class="save-draft"
          title={savesItself}
          onClick={() => void state.track(answer.save())}
        >
          Done
        </Button>
      )}
      <AskAboutSection {...props} answer={answer} />
      <Alert kind="problem" text={error} />
    </div>
  );
}

/** Offers to send the note's last question. The form and its receipt are the ones that the brief shows for the note. */
function AskAboutSection({
  step,
  host,
  answer,
}: StepProps<ReadStep> & Pick<AnswerState, "answer">): JSX.Element | null {
  const group = useLoaded(host.group).value;
  const question = answer.text.split("\n").findLast((line) => /[?？]/.test(line));
  const draft = answer.note && host.drafts.get("question", askKey(answer.note.id));
  if (group?.name === undefined || question === undefined || answer.privacy) return null;
  if (draft && !draft.sent)
    return <AskForm {...{ host, group, draft }} takesFocus onSent={(sent) => host.drafts.put(sent)} />;
  const ask = async (): Promise<void> => {
    await answer.save();
    await host.drafts.put({ type: "question", key: askKey(answer.note?.id), text: `On ${step.name}: ${question}` });
  };
  return (
    <p class="flex-row spread path-meta">
      <TextAction onClick={() => announceFailure(ask())}>Ask the group</TextAction>
      {draft?.sent && <Receipt route={draft.sent} group={group} />}
    </p>
  );
}
