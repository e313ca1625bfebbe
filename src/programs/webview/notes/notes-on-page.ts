// Positions and renders the notes of a page. Visible notes are rendered immediately and the rest in idle time, so that
// the page stays responsive with thousands of notes.
import { render } from "preact";
import { addToGroup } from "#base/maps";
import type { TextSpan } from "#reading/anchors/searchable-text";
import type { NoteDraft, Note } from "#programs/wire/note";
import { toLiveRange } from "./page-text";
import { whenIdle } from "../platform/idle";
import { unfoldAncestors } from "../ui/folded-parts";
import { type HighlightName, noteStyles, setHighlights, stylesOf } from "./note-highlights";
import { type LocatedNote, type NoteLocation, quoteAt } from "./note-location";
import type { OpenEditor } from "./notes-state";
import type { NoteSlots, NotePosition, PassageText } from "./note-slots";

export type NoteOrDraft =
  | ({ readonly kind: "note" } & LocatedNote)
  | ({ readonly kind: "draft"; readonly location: NoteLocation } & OpenEditor);
export type PositionedNote = NoteOrDraft & { readonly position: NotePosition };

type Mark = Exclude<HighlightName, "pointed" | "found">;
type Marks = ReadonlyMap<Mark, readonly StaticRange[]>;

const markNames: readonly Mark[] = [...noteStyles, "composing", "candidate"];

/** The longest wait for an idle callback, for pages that are never idle. */
const idleTimeoutMs = 100;
/** The share of idle time reserved for layout, which takes several times as long as rendering. */
const layoutShare = 0.8;

export class NotesOnPage {
  readonly #slots: NoteSlots;
  readonly #render: (slot: HTMLElement, items: readonly PositionedNote[]) => void;
  /** Caches each location's position, because finding a passage is expensive. */
  readonly #positions = new Map<NoteLocation, NotePosition>();
  #notes: readonly NoteOrDraft[] = [];
  /** The notes whose passages have yet to be searched for. */
  #searchQueue: NoteOrDraft[] = [];
  #items: ReadonlyMap<HTMLElement, readonly PositionedNote[]> = new Map();
  readonly #renderedBySlot = new Map<HTMLElement, readonly PositionedNote[]>();
  /** The slots that have been rendered since the last were arranged. */
  readonly #unarranged = new Set<HTMLElement>();
  #paintedMarks: Marks = new Map();
  #cancelIdle: (() => void) | undefined;

  constructor(slots: NoteSlots, render: (slot: HTMLElement, items: readonly PositionedNote[]) => void) {
    this.#slots = slots;
    this.#render = render;
  }

  /** Replaces the notes. Items that match `forceRender` are rendered again even if unchanged. */
  show(notes: readonly NoteOrDraft[], forceRender: (item: NoteOrDraft) => boolean = () => false): void {
    const shownDrafts = new Set(this.#notes.flatMap((each) => (each.kind === "draft" ? [each.draft.key] : [])));
    this.#notes = notes;
    for (const [slot, items] of this.#renderedBySlot) if (items.some(forceRender)) this.#renderedBySlot.delete(slot);
    for (const each of notes) {
      if (each.kind !== "draft") continue;
      const { slot } = this.position(each.location);
      // A restored draft inside a closed fold would seem lost.
      if (!shownDrafts.has(each.draft.key)) unfoldAncestors(slot);
    }
    const unlocated = notes.filter((each) => !this.#positionWithoutSearch(each.location));
    const viewportStart = unlocated.length === 0 ? 0 : this.#slots.viewportStartOffset();
    const above = (each: NoteOrDraft): boolean => (quoteAt(each.location)?.start ?? 0) < viewportStart;
    // Search from the viewport downwards first, then upwards.
    this.#searchQueue = [...unlocated.filter((each) => !above(each)), ...unlocated.filter(above).toReversed()];
    this.#groupBySlot();
    const isNear = (slot: HTMLElement): boolean => this.#slots.distanceOf(slot) < window.innerHeight;
    for (const slot of this.#nearestFirst(this.#staleSlots()))
      if (isNear(slot) || this.#items.get(slot)?.some(({ kind }) => kind === "draft")) this.#draw(slot);
    this.#settle();
    this.repaint();
  }

  /** Renders one editor again after its text has changed, without laying out the others. */
  retype(editor: OpenEditor): void {
    const isTyped = (item: NoteOrDraft): boolean => item.kind === "draft" && item.draft.key === editor.draft.key;
    this.#notes = this.#notes.map((item) => (isTyped(item) ? { ...item, draft: editor.draft } : item));
    this.#groupBySlot();
    for (const [slot, items] of this.#items) if (items.some(isTyped)) this.#draw(slot);
  }

  /** Returns a location's position, searching synchronously if necessary. */
  position(location: NoteLocation): NotePosition {
    const position = this.#positionWithoutSearch(location);
    if (position) return position;
    const found = this.#slots.find(location);
    this.#positions.set(location, found);
    return found;
  }

  get text(): PassageText {
    return this.#slots.text;
  }

  /** Returns the span of a passage that is still in the text as it was quoted. Never searches. */
  spanOf(location: NoteLocation): TextSpan | undefined {
    const position = this.#positionWithoutSearch(location);
    return position?.moved ? undefined : position?.span;
  }

  /** Renders one slot immediately. */
  renderSlot(slot: HTMLElement): void {
    this.#groupBySlot();
    this.#draw(slot);
    this.#settle();
    this.repaint();
  }

  /** Returns the note whose passage contains a DOM position: the shortest, so that none is hidden under another. */
  noteAt(node: Node, offset: number): Note | undefined {
    const found = this.#notes.flatMap((each) => {
      if (each.kind !== "note") return [];
      const { ranges = [], span } = this.#positionWithoutSearch(each.location) ?? {};
      const isHit = span && ranges.some((range) => toLiveRange(range).isPointInRange(node, offset));
      return isHit ? [{ note: each.note, length: span.end - span.start }] : [];
    });
    return found.toSorted((one, other) => other.length - one.length).at(-1)?.note;
  }

  arrange(changed?: readonly HTMLElement[]): void {
    this.#slots.arrange?.(
      (slot) =>
        this.#items
          .get(slot)
          ?.reduce<NotePosition | undefined>(
            (first, { position }) =>
              !first || (position.span?.start ?? 0) < (first.span?.start ?? 0) ? position : first,
            undefined,
          )?.ranges[0],
      changed,
    );
  }

  /** Cancels pending work and unmounts all notes. */
  dispose(): void {
    this.#cancelIdle?.();
    for (const slot of this.#slots.all()) render(null, slot);
    setHighlights(Object.fromEntries(markNames.map((name) => [name, []])), this);
  }

  #positionWithoutSearch(location: NoteLocation): NotePosition | undefined {
    const position = this.#positions.get(location);
    if (position?.slot.isConnected) return position;
    const found = this.#slots.findWithoutSearch(location);
    if (found) this.#positions.set(location, found);
    return found;
  }

  /** Groups the notes whose position is known by slot, preserving their order. */
  #groupBySlot(): void {
    const items = new Map<HTMLElement, PositionedNote[]>(this.#slots.all().map((slot) => [slot, []]));
    for (const item of this.#notes) {
      const position = this.#positions.get(item.location);
      if (!position) continue;
      const isUnsaved = item.kind === "draft" && item.failure !== undefined;
      addToGroup(items, isUnsaved ? this.#slots.unsaved : position.slot, { ...item, position });
    }
    this.#items = items;
  }

  /** Returns the slots that need rendering. */
  #staleSlots(): readonly HTMLElement[] {
    return [...this.#items]
      .filter(([slot, items]) => !isSameRendering(this.#renderedBySlot.get(slot), items))
      .map(([slot]) => slot);
  }

  #nearestFirst(slots: readonly HTMLElement[]): readonly HTMLElement[] {
    return slots
      .map((slot) => ({ slot, away: this.#slots.distanceOf(slot) }))
      .toSorted((one, other) => one.away - other.away)
      .map(({ slot }) => slot);
  }

  #draw(slot: HTMLElement): void {
    const items = this.#items.get(slot) ?? [];
    this.#render(slot, items);
    this.#unarranged.add(slot);
    if (slot.dataset["slotBlock"] !== undefined && items.length === 0) {
      this.#renderedBySlot.delete(slot);
      slot.remove();
    } else this.#renderedBySlot.set(slot, items);
  }

  #settle(): void {
    const changed = [...this.#unarranged];
    this.#unarranged.clear();
    this.arrange(changed);
    this.#cancelIdle?.();
    if (this.#searchQueue.length === 0 && this.#staleSlots().length === 0) return this.#announceMoved();
    this.#cancelIdle = whenIdle((idle) => this.#workWhileIdle(idle), idleTimeoutMs);
  }

  #announceMoved(): void {
    const items = [...this.#items.values()].flat();
    this.#slots.announceMoved?.(
      items.flatMap((item) => (item.kind === "note" && item.position.moved ? [item.note.id] : [])),
    );
  }

  /** Finds passages and renders slots during one idle period, leaving part of it for layout. */
  #workWhileIdle(idle: IdleDeadline): void {
    const reserved = idle.timeRemaining() * layoutShare;
    const hasTime = (): boolean => idle.timeRemaining() > reserved;
    for (let next = this.#searchQueue.shift(); next; next = hasTime() ? this.#searchQueue.shift() : undefined)
      this.position(next.location);
    this.#groupBySlot();
    const staleSlots = this.#nearestFirst(this.#staleSlots());
    for (const [index, slot] of staleSlots.entries()) {
      if (index > 0 && !hasTime()) break;
      this.#draw(slot);
    }
    this.#settle();
    // Paint only at the end, because the browser revalidates all highlights whenever one changes.
    if (this.#searchQueue.length === 0 && this.#staleSlots().length === 0) this.repaint();
  }

  /** Updates the highlights, as is needed whenever the passages' ranges may have changed. */
  repaint(): void {
    const marks = new Map<Mark, StaticRange[]>(markNames.map((name) => [name, []]));
    for (const item of [...this.#renderedBySlot.values()].flat()) {
      const { ranges, lost } = item.position;
      for (const style of item.kind === "draft" ? (["composing"] as const) : stylesOf(item.note))
        marks.get(style)?.push(...ranges);
      marks.get("candidate")?.push(...(lost?.ranges ?? []));
    }
    const changed = [...marks].filter(([name, ranges]) => !sameEach(this.#paintedMarks.get(name) ?? [], ranges));
    setHighlights(Object.fromEntries(changed), this);
    this.#paintedMarks = marks;
  }
}

function isSameRendering(rendered: readonly PositionedNote[] | undefined, items: readonly PositionedNote[]): boolean {
  return (
    rendered !== undefined &&
    sameEach(rendered.map(contentOf), items.map(contentOf)) &&
    sameEach(rendered.map(positionOf), items.map(positionOf))
  );
}

function sameEach(some: readonly unknown[], others: readonly unknown[]): boolean {
  return some.length === others.length && some.every((each, index) => each === others[index]);
}

const contentOf = (item: PositionedNote): Note | NoteDraft => (item.kind === "note" ? item.note : item.draft);
const positionOf = ({ position }: PositionedNote): NotePosition => position;
