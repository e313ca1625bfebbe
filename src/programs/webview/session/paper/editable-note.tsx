// A note's card in a list, which turns into its editor in place.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { NoteDraft } from "#programs/wire/note";
import { NoteCard, type NoteCardProps } from "../../notes/note-card";
import { draftFromNote } from "../../notes/note-drafts";
import { NoteEditor } from "../../notes/note-editor";
import type { PathHost } from "../step-props";

interface Props extends Omit<NoteCardProps, "papers" | "actions"> {
  readonly service: PathHost["notes"];
  readonly view: PathHost["notesView"];
  /** Names the list, so that an editor opens only in the one where it was asked for. */
  readonly list: string;
  readonly showPassage: () => void;
}

export function EditableNote({ service, view, list, showPassage, ...card }: Props): JSX.Element {
  const { note } = card;
  const root = useRef<HTMLDivElement>(null);
  const editor = service.state.editors.find((each) => each.draft.id === note.id && each.list === list);
  const wantsFocus = useRef(false);
  useLayoutEffect(() => {
    if (wantsFocus.current) root.current?.querySelector<HTMLElement>("textarea, [data-edit]")?.focus();
    wantsFocus.current = false;
  }, [editor === undefined]);
  useLayoutEffect(() => () => service.leaveList(list, note.id), []);
  const finish = ({ key }: NoteDraft): void => {
    wantsFocus.current = true;
    service.finish(key);
  };
  const edit = (): void => {
    wantsFocus.current = true;
    service.open(draftFromNote(note, service.locator), list);
  };
  const remove = (): void => {
    const item = root.current?.closest("li");
    const neighbour =
      item?.nextElementSibling ?? item?.previousElementSibling ?? item?.closest(".text-column, .note-list");
    void service.submit({ kind: "delete", id: note.id, seenBody: note.body });
    neighbour?.querySelector<HTMLElement>("button:not([aria-expanded])")?.focus();
  };
  return (
    <div ref={root}>
      {editor ? (
        <NoteEditor {...editor} note={note} papers={[]} actions={{ ...view.editorActions, finish }} />
      ) : (
        <NoteCard
          {...card}
          papers={[]}
          actions={{ ...view.cardActions, edit, remove, showPassage, adjust: undefined }}
        />
      )}
    </div>
  );
}
