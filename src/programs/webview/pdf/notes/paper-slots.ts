// Positions note cards: under their paragraph in one column, and otherwise in the margin, level with their passage.
// Where there is no room, a pin marks the note.
import type { TextSpan } from "#reading/anchors/searchable-text";
import { type LineAbove, lineAboveAreaNote, lineAboveNote } from "#reading/papers/layout/gaps";
import { areaAt, doubtAt, type NoteLocation, pageAt } from "../../notes/note-location";
import { createNoteSlot, type NotePosition, NoteSlots } from "../../notes/note-slots";
import type { PaperViewer } from "../viewer";
import type { TextLayerMap } from "./text-layer-map";
import { clamp } from "#base/numbers";
import { htmlElement } from "../../platform/html-element";
import { type Card, placeCards } from "./card-placement";
import { type InlineCard, inlineEdges, placeInline } from "./inline-cards";
import { SpokenOrder } from "./spoken-order";

export interface SlotFrame {
  readonly viewer: PaperViewer;
  readonly scroller: HTMLElement;
  /** The layer that holds the cards. */
  readonly column: HTMLElement;
  /** The layer that holds them in one column. */
  readonly inline: HTMLElement;
  /** Returns the window's y coordinate below which the margin is free for notes; undefined without a margin. */
  readonly marginTop: () => number | undefined;
}

/** In pixels. */
const pinSize = 24;
const spanningWidthMax = 640;
/** The share of the viewport left above a card that Find has reached. */
const foundLead = 0.3;

interface MeasuredSlot extends Card {
  readonly slot: HTMLElement;
  readonly width: number;
  readonly side: "left" | "right";
}

/** The scroll container and the layer of cards, in the window, and the top of the free margin. */
interface Screen {
  readonly view: DOMRect;
  readonly layer: DOMRect;
  readonly free: number | undefined;
}

/** What a card's place depends on, apart from the scroll position. In pixels. */
interface CardSize {
  /** The card's use and whether it quotes its passage, both of which change its size. */
  readonly form: string;
  readonly width: number;
  readonly height: number;
  /** The bottom of the passage, in the scrolled content. */
  readonly passageEnd: number;
}

let slotCount = 0;

export class PaperNoteSlots extends NoteSlots {
  readonly #frame: SlotFrame;
  readonly text: TextLayerMap;
  /** The position of each slot (a container for note cards), in PDF units. Without `top`, it is the top of the page. */
  readonly #anchors = new WeakMap<HTMLElement, Anchor>();
  readonly #pinLayer = htmlElement("div", {});
  readonly #pins = new WeakMap<HTMLElement, HTMLElement>();
  #isOpeningGaps = false;
  /** These are measured when they are first needed after a change, so that a scroll reads no layout. */
  #screen: Screen | undefined;
  readonly #sizes = new Map<HTMLElement, CardSize>();
  /** The slots that entered the column with an editor, which is still open. */
  readonly #newEditors = new WeakSet<HTMLElement>();
  readonly #spokenOrder = new SpokenOrder();
  #passageOf: (slot: HTMLElement) => StaticRange | undefined = () => undefined;
  /** The slot that has the focus, or had it when it was removed. */
  #focused: Element | null | undefined;
  /** The slot that has Find's current match. */
  #found: HTMLElement | undefined;
  /** A card changes size as it is typed in, and when a font or a picture arrives. */
  readonly #resizes = new ResizeObserver((entries) => {
    for (const { target } of entries) if (!target.parentNode) this.#resizes.unobserve(target);
    const changed = entries.map(({ target }) => target as HTMLElement);
    if (this.lost.isConnected)
      requestAnimationFrame(() => this.lost.isConnected && this.arrange(this.#passageOf, changed));
  });

  constructor(frame: SlotFrame, textLayers: TextLayerMap) {
    super();
    this.#frame = frame;
    this.text = textLayers;
    this.lost.tabIndex = -1;
    // Keep the selection, to which the reader may want to attach a note.
    this.lost.addEventListener("pointerdown", (event) => {
      if (!(event.target instanceof HTMLHeadingElement)) return;
      event.preventDefault();
      (this.lost.matches(":focus-within") ? frame.scroller : this.lost).focus({ preventScroll: true });
    });
    frame.column.replaceChildren(this.#pinLayer, this.unsaved, this.lost);
    frame.inline.replaceChildren();
    for (const slot of [this.unsaved, this.lost]) this.#resizes.observe(slot);
  }

  override findWithoutSearch(location: NoteLocation): NotePosition | undefined {
    if (location.kind !== "passage") return this.defaultPosition(location);
    const span = this.text.locate(location.quote, location.page ?? 1);
    return span && this.atPassage(span);
  }

  find(location: NoteLocation): NotePosition {
    if (location.kind !== "passage") return this.defaultPosition(location);
    const found = this.text.follow(location);
    if (found.kind === "lost") return { slot: this.lost, ranges: [], lost: this.candidate(found.candidate) };
    // Not a spread, which would freeze the ranges.
    return Object.assign(this.atPassage(found.span), found.kind === "reworded" && { moved: true as const });
  }

  override focusAfterEditing(): HTMLElement | undefined {
    return document.activeElement?.closest('[data-placement="pinned"], [data-placement="inline"]')
      ? this.#frame.scroller
      : undefined;
  }

  viewportStartOffset(): number {
    return this.text.passages.paper.pages[this.#frame.viewer.view.page - 1] ?? 0;
  }

  /** A long paper's distant notes have no slots, so all slots are rendered together. */
  override distanceOf(): number {
    return 0;
  }

  all(): readonly HTMLElement[] {
    return [this.#frame.column, this.#frame.inline].flatMap(slotsIn);
  }

  /** Opens a slot as the focus would, and scrolls to it. Closes the one that was opened in this way before. */
  showFound(slot: HTMLElement | undefined): void {
    const { viewer, scroller, inline } = this.#frame;
    if (!slot && !this.#found) return;
    this.#found?.classList.remove("found");
    this.#found = slot;
    slot?.classList.add("found");
    this.arrange(this.#passageOf);
    const anchor = slot && this.#anchors.get(slot);
    if (!slot || !anchor) return;
    const { top, bottom } = slot.getBoundingClientRect();
    const view = scroller.getBoundingClientRect();
    const { page, box } = anchor.under;
    if (slot.parentElement !== inline) viewer.goToPage(anchor.page, anchor, foundLead);
    else if (top < view.top || bottom > view.bottom) viewer.goToPage(page, box, foundLead);
    this.followScroll();
  }

  /** Moves each slot to its layer. Plain highlights and answered questions open no gap. */
  #sortIntoLayers(isStale: (slot: HTMLElement) => boolean): readonly InlineCard[] {
    const { viewer, column, inline } = this.#frame;
    for (const slot of this.all()) {
      const anchor = this.#anchors.get(slot);
      if (!anchor) continue;
      const view = viewer.map.viewOf(anchor.under.page);
      // A new note on a page is written where the reader is, and moves to the top of the page once it is done.
      const floats = !anchor.under.box && slot.parentElement === column && slot.querySelector(".note-editor");
      const hasGap = view && viewer.map.stackOf(view).isCut && !floats && slot.querySelector(written);
      const layer = hasGap ? inline : column;
      if (!slot.querySelector(".note-editor")) this.#newEditors.delete(slot);
      else if (slot.parentElement !== layer) this.#newEditors.add(slot);
      if (slot.parentElement === layer) continue;
      const focused = slot.querySelector<HTMLElement>(":focus");
      slot.style.width = "";
      slot.dataset["placement"] = hasGap ? "inline" : "pinned";
      this.#insert(slot, anchor, layer);
      focused?.focus({ preventScroll: true });
    }
    return slotsIn(inline).flatMap((slot) => {
      const anchor = this.#anchors.get(slot);
      if (!anchor) return [];
      const { page, left, top, under } = anchor;
      const start = top === undefined ? undefined : { page, left, top };
      const id = `${slot.dataset["slotBlock"]} ${under.box?.bottom}`;
      const isFirst = this.#newEditors.has(slot);
      return [{ slot, under, start, isFirst, isStale: isStale(slot), id }];
    });
  }

  #insert(slot: HTMLElement, anchor: Anchor, layer: HTMLElement): void {
    layer.insertBefore(slot, slotsIn(layer).find((other) => compare(this.#anchors.get(other), anchor) > 0) ?? null);
  }

  /** Returns a test for the cards in one column that are within a screen of the viewport, or have the focus. */
  #nearness(): (slot: HTMLElement) => boolean {
    const { map } = this.#frame.viewer;
    const { top, bottom, height } = map.visible;
    const pages = map.pagesBetween(top - height, bottom + height);
    return (slot) => pages.includes(this.#anchors.get(slot)?.under.page ?? 0) || slot.contains(document.activeElement);
  }

  /** Returns the nearby cards in one column that still have an earlier width. */
  #misfits(): readonly HTMLElement[] {
    const { viewer, inline } = this.#frame;
    const { left, width } = inlineEdges(viewer);
    const isNear = this.#nearness();
    return slotsIn(inline).filter((slot) => (slot.style.width !== width || slot.style.left !== left) && isNear(slot));
  }

  override arrange(passageOf: (slot: HTMLElement) => StaticRange | undefined, changed?: readonly HTMLElement[]): void {
    const { viewer, scroller, inline } = this.#frame;
    if (changed) for (const slot of changed) this.#sizes.delete(slot);
    else {
      this.#screen = undefined;
      this.#sizes.clear();
    }
    // Opening a gap lays the pages out, which asks for the cards to be placed again.
    if (this.#isOpeningGaps || !scroller.isConnected) return;
    this.#passageOf = passageOf;
    // The layer clips the distant cards, which may be too wide for the column.
    inline.style.width = `${viewer.map.position(viewer.view.page, 0, undefined).right}px`;
    this.#isOpeningGaps = true;
    try {
      const isNear = this.#nearness();
      const isStale = (slot: HTMLElement): boolean => changed?.includes(slot) ?? isNear(slot);
      placeInline(viewer, this.#sortIntoLayers(isStale));
    } finally {
      this.#isOpeningGaps = false;
    }
    this.#placeFloating();
    this.#speakInOrder();
    // Deleting a note removes the button that had the focus.
    if (this.#focused?.isConnected === false && document.activeElement === document.body)
      scroller.focus({ preventScroll: true });
    this.#focused = document.activeElement?.closest(".notes-slot");
  }

  /** Call this after a text layer has been rendered. */
  followText(): void {
    this.#sizes.clear();
    this.#speakInOrder();
  }

  #speakInOrder(): void {
    const owners = this.all().flatMap((slot) => {
      const under = this.#anchors.get(slot)?.under;
      const word = under && this.text.elementNear(under.page, under.piece);
      return word ? [[slot.id, word] as const] : [];
    });
    this.#spokenOrder.set(new Map(owners));
  }

  followScroll(): void {
    const misfits = this.#misfits();
    if (misfits.length > 0) this.arrange(this.#passageOf, misfits);
    else this.#placeFloating();
  }

  /** Places the cards that do not scroll with the pages. */
  #placeFloating(): void {
    const passageOf = this.#passageOf;
    const quoting = (): string =>
      slotsIn(this.#frame.column)
        .map(({ dataset }) => dataset["placement"] === "below")
        .join();
    const before = quoting();
    this.#place(passageOf);
    // A card that has begun or ceased to quote its passage has a new height.
    if (quoting() !== before) this.#place(passageOf);
  }

  #place(passageOf: (slot: HTMLElement) => StaticRange | undefined): void {
    const { viewer, scroller, column, marginTop } = this.#frame;
    this.#screen ??= {
      view: scroller.getBoundingClientRect(),
      layer: column.getBoundingClientRect(),
      free: marginTop(),
    };
    const screen = this.#screen;
    const { view, layer, free } = screen;
    const { top: scrollTop } = viewer.map.visible;
    // Over a single column, a narrower card would leave the ends of the lines showing beside it.
    const spansColumn = free === undefined && viewer.map.isStream;
    const spanningWidth = Math.min(view.width - 2 * pinSize, spanningWidthMax);
    const pages = viewer.map.pagesBetween(scrollTop - pinSize, scrollTop + view.height);
    const staysAway = (slot: HTMLElement): boolean => {
      const { page = 0, under } = this.#anchors.get(slot) ?? {};
      const isFar = under !== undefined && !pages.includes(page) && !pages.includes(under.page);
      return isFar && slot.dataset["placement"] === "away" && !slot.querySelector(".note-editor");
    };
    const near = slotsIn(column).filter((slot) => slot.hasChildNodes() && !staysAway(slot));
    for (const { style } of near) style.width = spansColumn ? `${spanningWidth}px` : "";
    const cards = near
      .map((slot) => this.#measure(slot, passageOf, screen))
      .toSorted((one, other) => one.top - other.top);
    const placements = placeCards(cards, free === undefined ? undefined : Math.max(free - view.top, 0), view.height);
    const move = ({ style }: HTMLElement, x: number, y: number, width: number): void => {
      style.left = `${clamp(x - layer.left, 0, layer.width - width)}px`;
      style.top = `${y + view.top - layer.top}px`;
    };
    const freePin = { left: 0, right: 0 };
    const pins = cards.flatMap(({ slot, side, width, use, top: passageTop }, index) => {
      const { kind = "away", top = 0 } = placements[index] ?? {};
      const besidePin = side === "left" ? view.left + pinSize : view.right - pinSize - width;
      const overPage = spansColumn ? view.left + (view.width - width) / 2 : besidePin;
      const staysClosed =
        kind === "pinned" && slot.dataset["placement"] === kind && use !== "editing" && use !== "focused";
      if (slot.dataset["placement"] !== kind) slot.dataset["placement"] = kind;
      else if (kind === "away") return [];
      // A closed card is invisible, and moving it with every frame of a scroll would lay out and paint the screen.
      if (!staysClosed)
        move(slot, free === undefined ? overPage : view.right + (kind === "pinned" ? pinSize / 2 : 0), top, width);
      if (kind !== "pinned" || use === "plain" || passageTop < -pinSize) return [];
      const pin = this.#pinOf(slot);
      const y = Math.max(passageTop, freePin[side]);
      freePin[side] = y + pinSize;
      const x = clamp(view[side] - pinSize / 2 - layer.left, 0, layer.width - pinSize);
      pin.style.transform = `translate(${Math.round(x)}px, ${Math.round(y + view.top - layer.top)}px)`;
      return [pin];
    });
    const shown = this.#pinLayer.children;
    if (pins.length !== shown.length || pins.some((pin, index) => pin !== shown[index]))
      this.#pinLayer.replaceChildren(...pins);
  }

  /** A plain highlight's card is invisible, so it is not measured until it has the focus. */
  #sizeOf(slot: HTMLElement, use: Card["use"], passage: () => StaticRange | undefined, view: DOMRect): CardSize {
    const form = `${use} ${slot.dataset["placement"] === "below"}`;
    if (use === "plain") return { form, width: 0, height: 0, passageEnd: -Infinity };
    const known = this.#sizes.get(slot);
    if (known?.form === form) return known;
    const end = passage()?.endContainer.parentElement?.getBoundingClientRect();
    const passageEnd = (end?.bottom || -Infinity) - view.top + this.#frame.scroller.scrollTop;
    const size = { form, width: slot.offsetWidth, height: slot.offsetHeight, passageEnd };
    this.#sizes.set(slot, size);
    return size;
  }

  #measure(slot: HTMLElement, passageOf: (slot: HTMLElement) => StaticRange | undefined, screen: Screen): MeasuredSlot {
    const { viewer } = this.#frame;
    const { view } = screen;
    const { top: scrollTop } = viewer.map.visible;
    const anchor = this.#anchors.get(slot);
    const use = useOf(slot);
    const { width, height, passageEnd } = this.#sizeOf(slot, use, () => passageOf(slot), view);
    const card = { slot, use, width, height };
    // Unsaved and unattached notes stay within reach on every page.
    if (!anchor) return { ...card, top: 0, bottom: 0, side: "right" };
    const { page, left, top: y } = anchor;
    const position = viewer.map.position(page, left, y);
    const start = position.top - scrollTop;
    // A note on a whole page stays in view for as long as that page is at the top.
    const free = (screen.free ?? Infinity) - view.top;
    const top =
      y === undefined && page === viewer.view.page ? (free < view.height / 1.5 ? Math.max(free, 0) : 0) : start;
    const areaEnd = anchor.bottom === undefined ? top : viewer.map.position(page, left, anchor.bottom).top - scrollTop;
    return {
      ...card,
      top,
      bottom: Math.max(top + pinSize / 2, areaEnd, passageEnd - scrollTop),
      side: y === undefined || viewer.map.isStream ? "right" : position.nearer,
    };
  }

  /** A pin is no tab stop, because its card is one and opens with the focus. */
  #pinOf(slot: HTMLElement): HTMLElement {
    let pin = this.#pins.get(slot);
    if (!pin) {
      const title = slot === this.lost ? "Show the unattached notes" : "Show the note";
      pin = htmlElement("button", { type: "button", className: "note-pin", tabIndex: -1, ariaLabel: title });
      // Keep the selection, to which the reader may want to attach the note.
      pin.addEventListener("pointerdown", (event) => event.preventDefault());
      pin.addEventListener("click", () => openCard(slot));
      this.#pins.set(slot, pin);
    }
    pin.title = slot.querySelector(".note-body")?.textContent || (pin.ariaLabel ?? "");
    pin.classList.toggle("asks", slot.querySelector(".kind-question") !== null);
    pin.classList.toggle("answered", !slot.querySelector(written) && slot.querySelector(answered) !== null);
    pin.classList.toggle("theirs", slot.classList.contains("theirs"));
    return pin;
  }

  /** Positions a note on a page or an area. This also works in a scan without text. */
  protected defaultPosition(location: NoteLocation): NotePosition {
    const page = pageAt(location) ?? 1;
    const area = areaAt(location);
    const doubt = doubtAt(location);
    if (doubt?.kind === "lost") return { slot: this.lost, ranges: [] };
    const start = this.text.passages.paper.pages[page - 1] ?? 0;
    const { paper, floats } = this.text.passages;
    const under = area ? lineAboveAreaNote(paper, floats, page, area) : headOf(page);
    return {
      slot: this.#slotAt({ page, start, left: area?.left ?? 0, top: area?.top, bottom: area?.bottom, under }),
      ranges: [],
    };
  }

  protected atPassage(span: TextSpan): NotePosition {
    const textLayers = this.text;
    const { paper } = textLayers.passages;
    const position = paper.characterAt(span.start);
    const { x = 0, y = 0, height = 0 } = (position && paper.pieceOf(position)) ?? {};
    const under = lineAboveNote(paper, textLayers.passages.floats, span) ?? headOf(position?.page ?? 1);
    return {
      slot: this.#slotAt({ page: position?.page ?? 1, start: span.start, left: x, top: y + height, under }),
      span,
      get ranges() {
        return textLayers.ranges(span);
      },
    };
  }

  /** Finds or creates a slot. Slots are kept in reading order, which is also their tab order. */
  #slotAt(anchor: Anchor): HTMLElement {
    const same = this.all().find((slot) => compare(this.#anchors.get(slot), anchor) === 0);
    if (same) return same;
    const slot = createNoteSlot({ slotBlock: `${anchor.page} ${anchor.start} ${anchor.top ?? ""}` });
    // Safari does not focus a button that is clicked, which would close the card.
    slot.tabIndex = -1;
    slot.id = `paper-slot-${slotCount++}`;
    slot.addEventListener("focusin", () => (this.#focused = slot));
    this.#anchors.set(slot, anchor);
    this.#insert(slot, anchor, this.#frame.column);
    this.#resizes.observe(slot);
    return slot;
  }
}

const headOf = (page: number): LineAbove => ({ page, box: undefined, piece: 0 });

/** Ticked by the reader, or answered by a model. */
const answered = ".kind-question.done, .note.answered";
const written = `.note-editor, .note:not(.kind-highlight, ${answered}), .kind-highlight .note-body`;

const slotsIn = (layer: HTMLElement): readonly HTMLElement[] => [...layer.querySelectorAll<HTMLElement>(".notes-slot")];

function openCard(slot: HTMLElement): void {
  (slot.querySelector<HTMLElement>("textarea, [data-edit]") ?? slot).focus({ preventScroll: true });
}

function useOf(slot: HTMLElement): Card["use"] {
  if (slot.querySelector(".note-editor")) return "editing";
  if (slot.contains(document.activeElement) || slot.classList.contains("found")) return "focused";
  if (slot.querySelector(`${written}, .note-lost`)) return "resting";
  return slot.querySelector(answered) ? "folded" : "plain";
}

interface Anchor {
  readonly page: number;
  /** Offset in the paper's text. */
  readonly start: number;
  readonly left: number;
  readonly top: number | undefined;
  /** Set for an area, which its card must not cover. */
  readonly bottom?: number | undefined;
  /** In one column, the card goes under this line. */
  readonly under: LineAbove;
}

/** The slots for unsaved and unattached notes have no anchor and sort first. */
function compare(one: Anchor | undefined, other: Anchor): number {
  if (!one) return -1;
  const topOf = ({ top }: Anchor): number => top ?? Number.MAX_SAFE_INTEGER;
  // Passages that start together may end in different paragraphs.
  const endOf = ({ under }: Anchor): number => under.box?.bottom ?? 0;
  const byEnd = one.under.page - other.under.page || endOf(other) - endOf(one);
  return one.page - other.page || one.start - other.start || topOf(other) - topOf(one) || byEnd;
}
