// A note away from its passage: the margin's card, with a link to where it was written. It is edited in place.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Note, NoteDraft } from "../../../wire/note";
import { NoteCard } from "../../notes/note-card";
import { draftFromNote } from "../../notes/note-drafts";
import { NoteEditor } from "../../notes/note-editor";
import { doubtAt, type NoteLocation } from "../../notes/note-location";
import type { PaperController } from "../../pdf/paper-controller";
import { AreaPicture } from "../area-picture";
import type { PathHost } from "../step-props";

interface Props {
  readonly note: Note;
  readonly paper: PaperController;
  readonly host: PathHost;
  /** Names the list, so that an editor opens only in the one where it was asked for. */
  readonly list: string;
  /** Set on the first note under one of the reader's headings. */
  readonly heading?: string | undefined;
  /** Called when the reader has gone to the note's passage. */
  readonly used?: (() => void) | undefined;
}

/** Returns the passage of the guide that a note quotes. */
export const guidePassageOf = ({ target, quoted }: Note): string | undefined => target.quote?.exact ?? quoted;

export function ListedNote({ note, paper, host, list, heading, used }: Props): JSX.Element {
  const { service, view } = paper.notes;
  const root = useRef<HTMLLIElement>(null);
  const editor = service.state.editors.find((each) => each.draft.id === note.id && each.list === list);
  const wantsFocus = useRef(false);
  useLayoutEffect(() => {
    if (wantsFocus.current) root.current?.querySelector<HTMLElement>("textarea, [data-edit]")?.focus();
    wantsFocus.current = false;
  }, [editor === undefined]);
  useLayoutEffect(() => () => service.leaveList(list, note.id), []);
  const title = heading && <h3>{heading}</h3>;
  if (editor) {
    const finish = ({ key }: NoteDraft): void => {
      wantsFocus.current = true;
      service.finish(key);
    };
    return (
      <li ref={root}>
        {title}
        <NoteEditor {...editor} note={note} papers={[]} actions={{ ...view.editorActions, finish }} />
      </li>
    );
  }
  const { citation } = note;
  const exact = guidePassageOf(note);
  const location: NoteLocation = citation
    ? paper.notes.locationOf(note)
    : exact === undefined
      ? { kind: "session" }
      : { kind: "passage", quote: { exact, prefix: "", suffix: "", start: 0 } };
  const show = (): void => {
    if (!citation) return host.showNote(note);
    paper.navigation.recordPosition();
    paper.notes.scrollTo(note);
    used?.();
  };
  const edit = (): void => {
    wantsFocus.current = true;
    service.open(draftFromNote(note, service.locator), list);
  };
  const remove = (): void => {
    const neighbour = root.current?.nextElementSibling ?? root.current?.previousElementSibling;
    void service.submit({ kind: "delete", id: note.id, seenBody: note.body });
    neighbour?.querySelector("button")?.focus();
  };
  const { lost, moved } = view.positionOf(note.id) ?? {};
  return (
    <li ref={root}>
      {title}
      <NoteCard
        {...{ note, location, lost, moved }}
        place={citation ? `p. ${citation.page}` : exact && "in the guide"}
        isQuotedInFull
        papers={[]}
        actions={{ ...view.cardActions, edit, remove, showPassage: show, adjust: undefined }}
      >
        {citation?.area && !doubtAt(location) && <AreaPicture {...{ paper, note }} />}
      </NoteCard>
    </li>
  );
}
