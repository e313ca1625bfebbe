// Renders one slot: a title, any reasons why saving failed, the notes, and buttons to show more or add one.
import { type JSX, render } from "preact";
import type { Note } from "#programs/wire/reader";
import { Alert } from "../ui/alert";
import { Button } from "../ui/button";
import { draftKey } from "./note-drafts";
import type { NoteLocation } from "./note-location";
import type { PositionedNote } from "./notes-on-page";

/** The number of notes that a slot shows before "Show more", so that thousands of notes still render quickly. */
const initiallyShownCount = 8;

interface SlotContent {
  /** Whether a note is shown even if it comes late in its slot. */
  readonly isShown: (note: Note) => boolean;
  readonly unfold: () => void;
  /** Starts a new note. */
  readonly add: (location: NoteLocation) => void;
  readonly item: (item: PositionedNote) => JSX.Element;
}

export function renderSlot(slot: HTMLElement, items: readonly PositionedNote[], content: SlotContent): void {
  const { slotPoint: point, slotBlock, slotLost, slotSession } = slot.dataset;
  if (slotBlock !== undefined && items.length === 0) return render(null, slot);
  slot.classList.toggle(
    "theirs",
    slotBlock !== undefined && items.every((item) => item.kind === "note" && item.note.author !== undefined),
  );
  const shown = items.filter(
    (item, index) => index < initiallyShownCount || item.kind === "draft" || content.isShown(item.note),
  );
  const location: NoteLocation = point === undefined ? { kind: "session" } : { kind: "point", point };
  const failures = new Set(items.flatMap((item) => (item.kind === "draft" ? (item.failure ?? []) : [])));
  const isWriting = items.some((item) => item.kind === "draft" && item.draft.key === draftKey(location));
  const title =
    slotSession !== undefined
      ? "Notes on this session"
      : slotLost !== undefined
        ? `Unattached notes (${items.length})`
        : "";
  render(
    <>
      {title !== "" && items.length > 0 && <h2>{title}</h2>}
      {[...failures].map((failure) => (
        <Alert key={failure} kind="banner" text={failure} />
      ))}
      {shown.map(content.item)}
      {items.length > shown.length && (
        <Button variant="quiet" class="unfold" onClick={content.unfold}>
          Show {items.length - shown.length} more
        </Button>
      )}
      {(point !== undefined || slotSession !== undefined) && !isWriting && (
        <Button
          variant="quiet"
          class="add-note"
          data-compose={point ?? ""}
          onClick={() => content.add(location)}
          aria-label={point === undefined ? "Add note on this session" : `Add note on point ${point}`}
        >
          Add note
        </Button>
      )}
    </>,
    slot,
  );
}
