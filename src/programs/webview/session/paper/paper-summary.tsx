// The reader's summary of a paper: whatever their notes file holds besides the notes.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import { withoutListHeadings } from "#reading/notes/annotation-list";
import { summaryStep } from "#reading/model/note";
import type { Note } from "#programs/wire/note";
import { NoteBody } from "../../notes/note-body";
import { NoteField } from "../../notes/note-field";
import { useAutosave } from "../../notes/use-autosave";
import type { PathHost } from "../step-props";
import { useStore } from "../../platform/store";
import { Button } from "../../ui/button";
import { announceFailure } from "../../ui/status";
import { WrittenAnswer } from "../written-answer";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { AudienceMenu, AudienceRow } from "../../notes/note-audience";

interface Props {
  readonly service: PathHost["notes"];
  readonly drafts: PathHost["drafts"];
  readonly view: PathHost["notesView"];
  readonly session: string;
  /** What the reading is called, such as "paper". */
  readonly noun: string;
  /** Undefined until there is a summary. */
  readonly note: Note | undefined;
  /** All the notes on the paper, the summary included. */
  readonly notes: readonly Note[];
}

export function PaperSummary({ service, drafts, view, session, noun, note, notes }: Props): JSX.Element {
  useStore(drafts);
  const summary = useMemo(
    () => new WrittenAnswer(service, drafts, { session, step: summaryStep, ask: "", linkedNote: note?.id }),
    [note?.id],
  );
  /** Set while the field is open. Unlike the saved text, it keeps the white space that was typed last. */
  const [typed, setTyped] = useState<string>();
  const [error, setError] = useState<string>();
  const root = useRef<HTMLElement>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  const isEditing = typed !== undefined || summary.isDraft || !note;
  const wantsFocus = useRef(false);
  useLayoutEffect(() => {
    if (wantsFocus.current) (field.current ?? root.current?.querySelector<HTMLElement>("[data-edit]"))?.focus();
    wantsFocus.current = false;
  }, [isEditing]);
  const track = (saving: Promise<void>): void => void saving.then(() => undefined, errorMessage).then(setError);
  const finish = (): void => {
    setTyped(undefined);
    track(summary.save());
  };
  useAutosave(root, { hasDraft: summary.isDraft, save: finish });
  useLayoutEffect(() => {
    // A summary is long in the writing, and the reader may be on their way to its file. The group waits for Done.
    const save = (): void => void (summary.audience === "personal" && track(summary.saveIfTyped()));
    addEventListener("blur", save);
    return () => {
      removeEventListener("blur", save);
      announceFailure(summary.saveIfTyped());
    };
  }, [summary]);
  const edit = (): void => {
    wantsFocus.current = true;
    setTyped(summary.text);
  };
  const done = (): void => {
    wantsFocus.current = true;
    finish();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey } = event;
    if (!isEditing || (key !== "Escape" && !(key === "Enter" && (ctrlKey || metaKey)))) return;
    event.preventDefault();
    if (summary.text !== "") event.stopPropagation();
    done();
  };
  const inFile = notes.find(({ author }) => author === undefined)?.id;
  const { openFile } = view.cardActions;
  return (
    <section ref={root} class="paper-summary" aria-label="Summary" data-note={note?.id} onKeyDown={onKeyDown}>
      <header>
        <h2>My summary</h2>
        {isEditing ? (
          summary.text !== "" && (
            <Button key="done" variant="quiet" onClick={done}>
              Done
            </Button>
          )
        ) : (
          <Button key="edit" variant="quiet" aria-label="Edit summary" data-edit onClick={edit}>
            Edit
          </Button>
        )}
        {openFile && inFile !== undefined && (
          <Button variant="quiet" onClick={() => openFile(inFile)}>
            Open file
          </Button>
        )}
        {!isEditing && <AudienceMenu note={note} choose={(audience) => service.setAudience(note, audience)} />}
      </header>
      {isEditing && <p class="path-meta">What does it claim? What is the evidence? What do you doubt?</p>}
      {isEditing ? (
        <NoteField
          field={field}
          aria-label="Summary"
          placeholder={`The ${noun} in your own words.${openFile ? " Type [[ to link to another." : ""}`}
          value={typed?.trim() === summary.text.trim() ? typed : summary.text}
          host={view.editorActions.fieldHost}
          tags={view.editorActions.tags}
          change={(text) => {
            setTyped(text);
            void summary.edit(text);
          }}
        />
      ) : (
        <div onDblClick={edit} {...shadingIf(summary.privacy !== undefined)}>
          <NoteBody html={withoutListHeadings(note.html ?? "", notes)} />
        </div>
      )}
      {isEditing && (
        <AudienceRow
          audience={summary.audience}
          cause={summary.privacy}
          note={note}
          isAboutPaper
          isNeverPublished
          choose={(audience) => track(summary.setAudience(audience))}
        />
      )}
      {error !== undefined && (
        <p class="failure" role="alert">
          {error}
        </p>
      )}
    </section>
  );
}
