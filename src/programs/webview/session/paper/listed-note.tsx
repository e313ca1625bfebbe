// A note away from its passage: the margin's card, with a link to where it was written. It is edited in place.
import type { JSX } from "preact";
import type { Note } from "#programs/wire/note";
import { doubtAt, type NoteLocation } from "../../notes/note-location";
import type { PaperController } from "../../pdf/paper-controller";
import { AreaPicture } from "../area-picture";
import type { PathHost } from "../step-props";
import { EditableNote } from "./editable-note";
import { hasCrop, placeName } from "#reading/model/note";

interface Props {
  readonly note: Note;
  readonly paper: PaperController;
  readonly host: PathHost;
  /** Names the list, so that an editor opens only in the one where it was asked for. */
  readonly list: string;
  /** Set on the first note under one of the reader's headings. */
  readonly heading?: string | undefined;
  /** Set if the note is on the page that is being read. */
  readonly isCurrent?: boolean;
  /** Called when the reader has gone to the note's passage. */
  readonly used?: (() => void) | undefined;
}

/** Returns the passage of the guide that a note quotes. */
export const guidePassageOf = ({ target, quoted }: Note): string | undefined => target.quote?.exact ?? quoted;

export function ListedNote({ note, paper, host, list, heading, isCurrent, used }: Props): JSX.Element {
  const { service, view } = paper.notes;
  const { citation } = paper.notes.withHeading(paper.notes.cited(note));
  const exact = guidePassageOf(note);
  const location: NoteLocation = citation
    ? paper.notes.locationOf({ citation })
    : exact === undefined
      ? { kind: "session" }
      : { kind: "passage", quote: { exact, prefix: "", suffix: "", start: 0 } };
  const show = (): void => {
    if (!citation) return host.showNote(note);
    paper.navigation.recordPosition();
    paper.notes.scrollTo({ citation });
    used?.();
  };
  const { lost, moved } = view.positionOf(note.id) ?? {};
  return (
    <li aria-current={isCurrent ? "location" : undefined}>
      {heading && <h3>{heading}</h3>}
      <EditableNote
        {...{ note, location, lost, moved, service, view, list }}
        place={citation ? placeName(citation) : exact && "in the guide"}
        isQuotedInFull
        showPassage={show}
      >
        {hasCrop(citation) && !doubtAt(location) && <AreaPicture {...{ paper, note }} />}
      </EditableNote>
    </li>
  );
}
