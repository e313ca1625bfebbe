// New Note on a step of the path. The note is written where the reader is, so that the page does not change.
import type { JSX } from "preact";
import type { DraftStore } from "#programs/wire/drafts/draft-store";
import type { Note } from "#programs/wire/note";
import { newNoteId } from "../notes/note-drafts";
import { noteKindLabels } from "../notes/note-kinds";
import { useStore } from "../platform/store";
import { announce } from "../ui/status";
import { DraftForm, questionActions } from "./notes/draft-form";
import type { PathHost } from "./step-props";
import { privacyOfText } from "#reading/publishing/privacy";
import { AudienceRow } from "../notes/note-audience";
import { defaultAudience } from "../notes/page-group";

const writtenKinds = ["note", "question", "todo"] as const;

/** A "question" draft is plain text under a key, so it serves every kind of note. */
const draftKey = (kind: Note["kind"]): string => `new ${kind}`;

/** A reading's plan has a field for each section, as does a borrowed point. Other notes get a form above the bar. */
export function composeOnStep(drafts: DraftStore, kind: Note["kind"]): void {
  if (kind === "highlight") return announce("To highlight, select text in the guide, a PDF or a point.");
  if (kind === "note" && focusOwnField()) return;
  const key = draftKey(kind);
  if (drafts.get("question", key))
    document.querySelector<HTMLElement>(`.step-note > [data-kind="${kind}"] textarea`)?.focus();
  else void drafts.put({ type: "question", key, text: "", audience: defaultAudience() });
}

/** Focuses the field of the current point or section. Returns false if the screen has none. */
function focusOwnField(): boolean {
  const point = document.querySelector(".think-point[aria-current] > .discussion-own");
  const opener = point?.querySelector<HTMLElement>("[data-opens-card]");
  const field = point?.querySelector("textarea") ?? sectionField();
  opener?.click();
  field?.focus();
  return Boolean(opener ?? field);
}

/** Returns the field of the section that holds the selection, or else of the one that is being read. */
function sectionField(): HTMLElement | undefined {
  const fields = [...document.querySelectorAll<HTMLElement>(".paper-plan .read-own > textarea")];
  const selection = getSelection();
  const selected = selection?.isCollapsed === false ? selection.anchorNode : null;
  return (
    fields.find((field) => field === document.activeElement || field.closest("li")?.contains(selected)) ??
    fields.find((field) => field.closest("[data-being-read]")) ??
    fields[0]
  );
}

export function StepNote({ host, session }: { readonly host: PathHost; readonly session: string }): JSX.Element | null {
  const { drafts, notes } = host;
  useStore(drafts);
  const forms = writtenKinds.flatMap((kind) => {
    const draft = drafts.get("question", draftKey(kind));
    if (!draft) return [];
    const { audience = "personal" } = draft;
    const save = async (body: string): Promise<Note | undefined> => {
      const { after } = await notes.write({
        kind: "add",
        note: { id: newNoteId(), kind, done: false, target: { session }, body, audience },
      });
      drafts.discard(draft);
      announce("Saved to your notes.");
      return after;
    };
    return (
      <div key={kind} data-kind={kind}>
        <DraftForm
          label={`${noteKindLabels[kind]} on this session`}
          {...{ drafts, draft }}
          takesFocus={draft.text === ""}
          actions={kind === "question" ? questionActions(host, save) : [{ label: "Done", act: save, onlySaves: true }]}
          submitsOnEnter={kind === "question"}
        >
          <AudienceRow
            audience={audience}
            cause={privacyOfText(draft.text)}
            note={undefined}
            isAboutPaper={false}
            choose={(chosen) => void drafts.put({ ...draft, audience: chosen })}
          />
        </DraftForm>
      </div>
    );
  });
  return forms.length > 0 ? <div class="step-note">{forms}</div> : null;
}
