// The notes that were left half written when a page closed. Their editors are back at their passages, which may be far
// out of view, so a list of notes starts with them.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { matchesWords } from "#base/text";
import { truncate } from "../../notes/note-card";
import { draftLocation, hasUnsavedChanges } from "../../notes/note-drafts";
import { NoteEditor } from "../../notes/note-editor";
import { quoteAt } from "../../notes/note-location";
import type { OpenEditor } from "../../notes/notes-state";
import { useStore } from "../../platform/store";
import { Button } from "../../ui/button";
import type { PathHost } from "../step-props";

interface Props {
  readonly service: PathHost["notes"];
  readonly view: PathHost["notesView"];
  /** The words by which the list is filtered. */
  readonly query: string;
}

const list = "drafts";

export const restoredEditors = (service: Props["service"]): readonly OpenEditor[] =>
  service.state.editors.filter(
    (editor) => editor.list === list || (editor.isRestored && hasUnsavedChanges(editor.draft)),
  );

export function RestoredDrafts({ service, view, query }: Props): JSX.Element | null {
  useStore(service);
  const editors = restoredEditors(service).filter(
    (editor) => editor.list === list || matchesWords(query, [editor.draft.text, editor.draft.target.quote?.exact]),
  );
  if (editors.length === 0) return null;
  return (
    <ol class="listed-notes" aria-label="Drafts">
      {editors.map((editor) => (
        <RestoredDraft key={editor.draft.key} {...{ service, view, editor }} />
      ))}
    </ol>
  );
}

function RestoredDraft({ service, view, editor }: Omit<Props, "query"> & { readonly editor: OpenEditor }): JSX.Element {
  const { draft } = editor;
  const root = useRef<HTMLLIElement>(null);
  const isOpen = editor.list === list;
  useLayoutEffect(() => root.current?.querySelector("textarea")?.focus(), [isOpen]);
  useLayoutEffect(() => () => service.leaveList(list, draft.key), []);
  const finish = (): void => {
    const neighbour = root.current?.closest(".text-column, .note-list")?.querySelector<HTMLElement>("button, textarea");
    service.finish(draft.key);
    // An editor that must be corrected first stays open.
    if (!service.state.editors.some((each) => each.draft.key === draft.key)) neighbour?.focus({ preventScroll: true });
  };
  const quote = quoteAt(draftLocation(draft));
  const note = service.state.notes.find(({ id }) => id === draft.id);
  return (
    <li ref={root}>
      {isOpen ? (
        <NoteEditor {...editor} note={note} papers={[]} actions={{ ...view.editorActions, finish }} />
      ) : (
        <article class="note unsaved" aria-label="Your draft">
          <p class="note-kind">Draft, not saved yet</p>
          {quote && <blockquote class="note-quote">“{truncate(quote.exact)}”</blockquote>}
          <div class="note-body">
            <p class="as-typed">{draft.text}</p>
          </div>
          <p class="note-attach">
            <Button onClick={() => service.open(draft, list)}>Continue writing</Button>
          </p>
        </article>
      )}
    </li>
  );
}
