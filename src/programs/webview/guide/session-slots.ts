// Decides where notes appear on a session's page. A note on a discussion point goes under it, and a note on a passage
// after its block. Notes whose passage and section are both gone go below the text, and the rest at the end.
import type { TextSpan } from "#reading/anchors/searchable-text";
import { findQuoteOrRewording } from "#reading/anchors/reworded";
import { htmlElement } from "../platform/html-element";
import { MovedNotesNotice } from "../notes/moved-notice";
import { type NoteLocation, type Passage, pointAt } from "../notes/note-location";
import { createNoteSlot, type NotePosition, NoteSlots } from "../notes/note-slots";
import { type PageText } from "../notes/page-text";
import { hiddenPointAt } from "./hidden-discussion";

export class SessionNoteSlots extends NoteSlots {
  readonly text: PageText;
  readonly #body: HTMLElement;
  readonly #points = new Map<string, HTMLElement>();
  readonly #sessionSlot = createNoteSlot({ slotSession: "" });
  readonly #notice = new MovedNotesNotice();

  constructor(body: HTMLElement, text: PageText) {
    super();
    this.#body = body;
    this.text = text;
    for (const point of body.querySelectorAll<HTMLElement>("[data-point]")) {
      const id = point.dataset["point"] ?? "";
      const slot = createNoteSlot({ slotPoint: id });
      this.#points.set(id, slot);
      point.append(slot);
      // Makes a note created from VS Code's context menu target this discussion point.
      point.dataset["vscodeContext"] = JSON.stringify({ idsrgPoint: id });
    }
    const lost = section("lost-notes", "Unattached notes", this.lost);
    const rest = section("session-notes", "Notes on this session", this.#sessionSlot);
    const unsaved = section("unsaved-notes", "Unsaved notes", this.unsaved);
    (body.nextElementSibling?.matches(".closing") ? body.nextElementSibling : body).after(lost, rest, unsaved);
  }

  /**
   * Tries the exact quotation, then a rewording, then the section or discussion point, since the guide may have been
   * edited.
   */
  find(location: NoteLocation): NotePosition {
    if (location.kind !== "passage") return this.defaultPosition(location);
    const found = findQuoteOrRewording(this.text.searched, location.quote, () => this.#sectionOf(location));
    switch (found.kind) {
      case "found":
        return this.atPassage(found.span, location);
      case "reworded":
        return { ...this.atPassage(found.span, location), moved: true };
      case "lost": {
        const slot = this.#points.get(location.point ?? "") ?? this.#atSection(location);
        const position = { ranges: [], lost: this.candidate(found.candidate) };
        return slot ? { ...position, slot, moved: true } : { ...position, slot: this.lost };
      }
    }
  }

  override announceMoved(ids: readonly string[]): void {
    this.#notice.announce(ids);
  }

  /** Returns the slot at a section's heading, or at the first block of a folded part. */
  #atSection(location: Passage): HTMLElement | undefined {
    const section = this.#sectionOf(location);
    const blocks = section ? this.text.ranges(section).map(blockOf) : [];
    const block = blocks.find((each) => each !== undefined && !each.closest("summary"));
    return block && this.#slotAfter(block);
  }

  /** Returns the text offset at the top of the viewport. */
  viewportStartOffset(): number {
    const block = [...this.#body.querySelectorAll("[data-block]")].find(
      (each) => each.getBoundingClientRect().bottom > 0,
    );
    const range = document.createRange();
    if (block) range.selectNodeContents(block);
    return block ? (this.text.span(range)?.start ?? 0) : 0;
  }

  all(): readonly HTMLElement[] {
    const inText = this.#body.parentElement?.querySelectorAll<HTMLElement>(".notes-slot") ?? [];
    // Other screens borrow some of the slots.
    return [...new Set([...inText, this.unsaved, ...this.#points.values()])];
  }

  protected defaultPosition(location: NoteLocation): NotePosition {
    const point = pointAt(location);
    // A note on a section of the paper goes below the guide's note on it, and opens the fold that would hide it.
    const heading = location.kind === "section" ? document.getElementById(location.section) : null;
    const note = heading
      ?.closest(".section-notes")
      ?.querySelector<HTMLElement>(`[data-block="${Number(heading.dataset["block"]) + 1}"]`);
    if (note) {
      note.closest("details")?.setAttribute("open", "");
      return { slot: this.#slotAfter(note), ranges: [] };
    }
    return { slot: (point === undefined ? undefined : this.#points.get(point)) ?? this.#sessionSlot, ranges: [] };
  }

  protected atPassage(span: TextSpan, location: Passage): NotePosition {
    const ranges = this.text.ranges(span);
    const block = ranges[0] && blockOf(ranges[0]);
    return { slot: block ? this.#slotAfter(block) : this.defaultPosition(location).slot, ranges, span };
  }

  #sectionOf(location: Passage): TextSpan | undefined {
    return this.text.enclosingSpan(location);
  }

  #slotAfter(block: HTMLElement): HTMLElement {
    const ofHiddenPoint = this.#points.get(hiddenPointAt(block) ?? "");
    if (ofHiddenPoint) return ofHiddenPoint;
    const name = block.dataset["block"] ?? "";
    const next = block.nextElementSibling;
    if (next instanceof HTMLElement && next.dataset["slotBlock"] === name) return next;
    const created = createNoteSlot({ slotBlock: name });
    created.classList.add("at-passage");
    block.after(created);
    return created;
  }
}

const section = (className: string, ariaLabel: string, slot: HTMLElement): HTMLElement =>
  htmlElement("section", { className, ariaLabel }, slot);

/** Returns the block in which a range starts. */
function blockOf({ startContainer }: StaticRange): HTMLElement | undefined {
  const element = startContainer instanceof Element ? startContainer : startContainer.parentElement;
  return element?.closest<HTMLElement>("[data-block], [data-text-of]") ?? undefined;
}
