// The box in which the leader edits a stop's minutes.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { mayBeMinutes } from "#reading/minutes/minutes";
import { Button } from "../ui/button";
import { announce } from "../ui/status";
import { savedAsNote } from "./line-actions";
import type { Meeting } from "./use-meeting";

/** Holds the box's text while that may be private. Stored drafts are found by this type and key. */
const markedEdit = { type: "question", key: "minutes-box", audience: "personal" } as const;

/** Turns an edit that may be private into a note, as a whole. */
export function saveMarkedEdit({ drafts, minutes }: Meeting, stop: Meeting["stop"]): void {
  const draft = drafts.get(markedEdit.type, markedEdit.key);
  if (!draft) return;
  minutes.addNote(draft.text, stop);
  drafts.discard(draft);
  announce(savedAsNote);
}

const statusTexts = {
  saved: "Saved.",
  saving: "Saving…",
  draft: "A draft, kept on this device only.",
  failed: "",
};

type EditorProps = Readonly<{ meeting: Meeting; stop: Meeting["stop"]; close: () => void }>;

export function MinutesEditor({ meeting, stop, close }: EditorProps): JSX.Element {
  const { minutes, drafts } = meeting;
  const { text } = minutes.entry(stop.id);
  const [original] = useState(text);
  const marked = drafts.get(markedEdit.type, markedEdit.key);
  const type = (edited: string): void => {
    if (mayBeMinutes(edited)) {
      meeting.edit(stop, { text: edited });
      return drafts.discard(markedEdit);
    }
    void drafts.put({ ...markedEdit, text: edited });
    // The words before a mark were saved as they were typed.
    if (!marked) meeting.edit(stop, { text: original });
  };
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => {
    field.current?.focus();
    return () => saveMarkedEdit(meeting, stop);
  }, []);
  return (
    <div class="meeting-minutes">
      <textarea
        ref={field}
        rows={4}
        aria-label="Minutes of this stop"
        class={marked && "masked"}
        value={marked?.text ?? text}
        onInput={({ currentTarget }) => type(currentTarget.value)}
      />
      {marked
        ? "This looks private. If you close the box now, its text goes to your notes, and the minutes stay as they were."
        : statusTexts[minutes.status.kind]}{" "}
      <Button variant="link" onClick={close}>
        Close <kbd>Esc</kbd>
      </Button>
    </div>
  );
}
