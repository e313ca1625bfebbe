// The form that sends a question to the group. Nothing leaves until the member chooses a route.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import type { PathStep } from "#reading/path/path";
import { Icon } from "#simulator/views/icon.tsx";
import type { DraftOf } from "#programs/wire/drafts/draft";
import { authorLengthMax, type Group, questionLengthMax, type QuestionRoute } from "#programs/wire/meeting";
import type { Note } from "#programs/wire/note";
import { sendingWords } from "#programs/wire/question-url";
import { newNoteId } from "../../notes/note-drafts";
import { useStore } from "../../platform/store";
import { announce } from "../../ui/status";
import { useLoaded } from "../../ui/use-loaded";
import { askKey, type PathHost, type StepProps } from "../step-props";
import { DraftForm } from "./draft-form";
import { withSection } from "./with-section";

function wordingOf(
  route: QuestionRoute,
  { ask = "", isRepository }: Group,
): { readonly label: string; readonly receipt: string } {
  switch (route) {
    case "agenda":
      return {
        label: "Add to the agenda",
        receipt: isRepository ? "Added. Commit and push to share it" : "On the agenda",
      };
    case "message":
      return sendingWords(ask);
    case "copy":
      return { label: "Copy for chat", receipt: "Copied for chat" };
  }
}

export const Receipt = ({ route, group }: { readonly route: QuestionRoute; readonly group: Group }): JSX.Element => (
  <span class="brief-receipt">
    <Icon name="tick" />
    {wordingOf(route, group).receipt}
  </span>
);

interface FormProps {
  readonly host: PathHost;
  readonly group: Group;
  readonly draft: DraftOf<"question">;
  readonly passage?: string;
  /** The section or page that the question is about, such as "§5.3". It is added unless the question names it. */
  readonly section?: string | undefined;
  readonly takesFocus: boolean;
  readonly onSent: (sent: DraftOf<"question">) => Promise<unknown>;
}

export function AskForm({ host, group, draft, passage, section, takesFocus, onSent }: FormProps): JSX.Element {
  const [quotes, setQuotes] = useState(true);
  // The member may have signed another question since the screen opened.
  const { member } = useLoaded(host.group).value ?? group;
  const { by = member } = draft;
  const isAvailable = { message: group.ask !== undefined, agenda: group.canAddToAgenda, copy: true };
  const send = async (route: QuestionRoute, typed: string): Promise<void> => {
    const text = withSection(typed, section);
    if (text.length > questionLengthMax) throw new Error(`Shorten your question to ${questionLengthMax} characters.`);
    const { outcome } = await host.call("sendQuestion", { route, text, by, passage: quotes ? passage : undefined });
    announce(outcome);
    await onSent({ ...draft, sent: route });
  };
  const actions = (["message", "agenda", "copy"] as const)
    .filter((route) => isAvailable[route])
    .map((route) => ({ label: wordingOf(route, group).label, act: (text: string) => send(route, text) }));
  return (
    <DraftForm label={`Ask ${group.name ?? "the group"}`} drafts={host.drafts} {...{ draft, actions, takesFocus }}>
      <div class="flex-row spread">
        {passage && (
          <label class="path-tick">
            <input type="checkbox" checked={quotes} onChange={() => setQuotes(!quotes)} />
            Include the passage
          </label>
        )}
        <input
          class="path-field"
          aria-label="Your name (optional)"
          placeholder="Your name (optional)"
          autocomplete="given-name"
          maxLength={authorLengthMax}
          value={by}
          onInput={({ currentTarget }) => void host.drafts.put({ ...draft, by: currentTarget.value })}
        />
      </div>
      <p class="path-meta">On the agenda, your question and name can appear on the website.</p>
    </DraftForm>
  );
}

/** Adds a note on the whole session. */
export async function addNote(
  { host, path }: StepProps<PathStep>,
  kind: "note" | "question",
  body: string,
  id = newNoteId(),
): Promise<Note | undefined> {
  const note = { id, kind, done: false, target: { session: path.session }, body };
  return (await host.notes.write({ kind: "add", note })).after;
}

/** Asks a question that is not among the reader's notes yet. Once sent, it joins them. */
export function NewQuestion({ group, ...props }: StepProps<PathStep> & { readonly group: Group }): JSX.Element {
  const { host, openQuestion } = props;
  const { drafts } = host;
  useStore(drafts);
  const [route, setRoute] = useState<QuestionRoute>();
  const draft = drafts.get("question", askKey());
  const keep = async (sent: DraftOf<"question">): Promise<void> => {
    const id = newNoteId();
    const receipt = { ...sent, key: askKey(id) };
    setRoute(sent.sent);
    // Free the form first, because the member may begin another question while the note is being saved.
    void drafts.put(receipt);
    drafts.discardIfUnchanged(sent);
    await addNote(props, "question", sent.text.trim(), id).catch((error: unknown) => {
      announce(errorMessage(error));
      return drafts.put({ ...receipt, sent: undefined });
    });
  };
  return (
    <div class="brief-add">
      {draft && (
        <AskForm
          {...{ host, group, draft }}
          takesFocus={draft.text === "" || openQuestion === draft.key}
          onSent={keep}
        />
      )}
      {!draft && route && (
        <p class="brief-actions">
          <Receipt route={route} group={group} />
        </p>
      )}
    </div>
  );
}
