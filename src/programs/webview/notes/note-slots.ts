// Assigns notes to slots, the DOM containers in which they are rendered: at their passage, in a default slot if they
// quote nothing, or with the unattached notes. Each kind of page has a subclass that creates the slots.
import { findExactQuote } from "#reading/anchors/anchors";
import type { SearchableText, TextSpan } from "#reading/anchors/searchable-text";
import { htmlElement } from "../platform/html-element";
import type { NoteLocation, Passage } from "./note-location";

export interface NotePosition {
  readonly slot: HTMLElement;
  /** The ranges of the quoted passage, empty if none was found, and its span in the text. */
  readonly ranges: readonly StaticRange[];
  readonly span?: TextSpan;
  /** Set when the passage is no longer in the text. Holds the closest match, if any. */
  readonly lost?: LostPassage | undefined;
  /**
   * Set when an edit to the text displaced the note: to the reworded passage, or else to its section or discussion
   * point.
   */
  readonly moved?: true;
}

interface LostPassage {
  readonly candidate: Passage | undefined;
  readonly ranges: readonly StaticRange[];
}

/** Converts between spans of a page's text, DOM ranges and passages. */
export interface PassageText {
  readonly searched: SearchableText;
  ranges(span: TextSpan): readonly StaticRange[];
  span(range: Range): TextSpan | undefined;
  passageAt(span: TextSpan): Passage;
}

export abstract class NoteSlots {
  protected readonly lost = createNoteSlot({ slotLost: "" });
  /** Gathers the editors whose notes could not be saved. Subclasses keep it in view. */
  readonly unsaved = createNoteSlot({ slotUnsaved: "" });
  /** The text in which passages are searched. */
  abstract readonly text: PassageText;

  /** Returns a location's position if no search is needed to find it. Creates the slot if necessary. */
  findWithoutSearch(location: NoteLocation): NotePosition | undefined {
    if (location.kind !== "passage") return this.defaultPosition(location);
    const span = findExactQuote(this.text.searched, location.quote);
    return span && this.atPassage(span, location);
  }

  /** Returns a location's position, with a possibly slow search. */
  abstract find(location: NoteLocation): NotePosition;

  protected candidate(span: TextSpan | undefined): LostPassage {
    const { text } = this;
    return {
      candidate: span && text.passageAt(span),
      // A paper's ranges change as its pages are rendered.
      get ranges() {
        return span ? text.ranges(span) : [];
      },
    };
  }

  /** Returns the element to focus when the focused editor closes, if its card should fold away instead. */
  focusAfterEditing(): HTMLElement | undefined {
    return undefined;
  }

  /** Returns the text offset at the top of the viewport. */
  abstract viewportStartOffset(): number;
  abstract all(): readonly HTMLElement[];
  /** Returns how far a slot lies from the middle of the window, in pixels. The nearest slots are rendered first. */
  distanceOf(slot: HTMLElement): number {
    const middle = window.innerHeight / 2;
    // Measuring a slot in a guide that another screen covers would lay that guide out.
    if (!slot.checkVisibility()) return middle;
    const { top, bottom } = slot.getBoundingClientRect();
    return Math.max(middle - bottom, top - middle, 0);
  }

  /**
   * Positions the slots, on a page where they do not follow their passages in the flow of the text. If `changed` is
   * given, nothing but those slots has changed size.
   */
  arrange?(passageOf: (slot: HTMLElement) => StaticRange | undefined, changed?: readonly HTMLElement[]): void;
  /** Called with the ids of the displaced notes, once all notes have been placed. */
  announceMoved?(ids: readonly string[]): void;

  /** Returns the position of a note that has no quote. */
  protected abstract defaultPosition(location: NoteLocation): NotePosition;
  protected abstract atPassage(span: TextSpan, passage: Passage): NotePosition;
}

export function createNoteSlot(data: Readonly<Record<string, string>>): HTMLElement {
  const slot = htmlElement("div", { className: "notes-slot" });
  Object.assign(slot.dataset, data);
  return slot;
}
