// In one column, puts each note's card into a gap under its paragraph. The cards scroll with the pages, but are not
// inside them: pdf.js empties a page that is out of view, and a selection of the paper's text must not include a note.
import { addToGroup } from "#base/maps";
import type { LineAbove } from "#reading/papers/layout/gaps";
import type { PagePoint } from "#reading/papers/layout/page-geometry";
import type { WantedGap } from "../stream/page-stacks";
import type { PaperViewer } from "../viewer";

export interface InlineCard {
  readonly slot: HTMLElement;
  /** The same each time that the paper is opened. */
  readonly id: string;
  readonly under: LineAbove;
  /** The upper left corner of the note's passage or area, to which a line leads. */
  readonly start: PagePoint | undefined;
  /** Set if it goes above its paragraph's other cards, which would push a new note's passage out of view. */
  readonly isFirst: boolean;
  /** Set if the card must be given the column's width and measured again. Otherwise it keeps its size and its gap. */
  readonly isStale: boolean;
}

/** In pixels. */
const spacing = 5;
const inset = 10;
const halfLine = 12;
/** The lines of cards that share a paragraph run side by side, this far apart. */
const laneWidth = 4;
const lanes = 4;
/** A taller card is folded while it lacks the focus. */
const unfoldedHeightMax = 400;

/** While a note is typed, the cards far below it wait to move to these heights, so that a new line stays cheap. */
const postponed = new WeakMap<PaperViewer, ReadonlyMap<HTMLElement, number>>();

const heights = new WeakMap<HTMLElement, number>();

/** Returns the edges that a card should have, as CSS lengths. */
export function inlineEdges({ map, view }: PaperViewer): { readonly left: string; readonly width: string } {
  const { left, right } = map.position(view.page, 0, undefined);
  return { left: `${left + inset}px`, width: `${right - left - 2 * inset}px` };
}

/** `cards` are in reading order. */
export function placeInline(viewer: PaperViewer, cards: readonly InlineCard[]): void {
  const { map } = viewer;
  const edges = inlineEdges(viewer);
  const stale = cards.filter(({ slot, isStale }) => isStale || slot.style.width === "" || !heights.has(slot));
  for (const { slot } of stale) Object.assign(slot.style, edges);
  const bodies = stale.flatMap(({ slot }) => [...slot.querySelectorAll(".note > .note-body")]);
  const areLong = bodies.map(({ scrollHeight }) => scrollHeight > unfoldedHeightMax);
  bodies.forEach((body, at) => body.toggleAttribute("data-long", areLong[at]));
  for (const { slot } of stale) heights.set(slot, slot.offsetHeight);
  const gaps = new Map<number, WantedGap[]>();
  for (const { slot, id, under } of cards.toSorted((one, other) => Number(other.isFirst) - Number(one.isFirst)))
    addToGroup(gaps, under.page, {
      id,
      box: under.box,
      caption: under.caption,
      pixels: (heights.get(slot) ?? 0) + 2 * spacing,
    });
  viewer.setGaps(gaps);
  const places = cards.map(({ slot, id, under, start }) => {
    const top = Math.round((map.gapTop(under.page, id) ?? 0) + spacing);
    const from = start ? Math.round(map.position(start.page, start.left, start.top).top) + halfLine : top;
    return { slot, top, from };
  });
  const edited = places.find(({ slot }) => slot.querySelector("textarea:focus"));
  const horizon = edited
    ? Math.max(edited.top, map.position(viewer.view.page, viewer.view.left, viewer.view.top).top) +
      (heights.get(edited.slot) ?? 0) +
      2 * innerHeight
    : Infinity;
  const later = new Map<HTMLElement, number>();
  postponed.set(viewer, later);
  let lane = 0;
  for (const [at, { slot, top, from }] of places.entries()) {
    lane = from < (places[at - 1]?.top ?? 0) ? (lane + 1) % lanes : 0;
    if (Math.min(from, Number.parseFloat(slot.style.top)) > horizon) later.set(slot, top);
    else slot.style.top = `${top}px`;
    slot.style.setProperty("--lead-height", `${Math.max(top - from, 0)}px`);
    slot.style.setProperty("--lead-lane", `${lane * laneWidth}px`);
  }
}

/** Keeps selections, editors and the text under the pointer steady, now that cards are among the pages. */
export function installInlineCards(viewer: PaperViewer, scroller: HTMLElement, layer: HTMLElement): void {
  const catchUp = (): void => {
    for (const [{ style }, top] of postponed.get(viewer) ?? []) style.top = `${top}px`;
    postponed.delete(viewer);
  };
  let caughtUpAt = 0;
  layer.addEventListener("focusout", catchUp);
  scroller.addEventListener("scroll", () => {
    const { top, height } = viewer.map.visible;
    if (Math.abs(top - caughtUpAt) < height / 2) return;
    caughtUpAt = top;
    catchUp();
  });
  // The cards follow the last page in the document, so a drag out of one would select the rest of the paper.
  let pointerY = Infinity;
  document.addEventListener("pointermove", ({ clientY }) => (pointerY = clientY));
  document.addEventListener("selectionchange", () => {
    const selection = getSelection();
    const slot = selection?.anchorNode?.parentElement?.closest(".notes-slot");
    if (slot?.parentNode === layer && selection && !slot.contains(selection.focusNode))
      selection.extend(slot, pointerY < slot.getBoundingClientRect().top ? 0 : slot.childNodes.length);
  });
  // A drag onto a card would briefly select the rest of the paper too, and so lay out every page.
  scroller.addEventListener("mousedown", ({ target, button }) => {
    if (button !== 0 || !(target instanceof Element) || !target.closest(".page")) return;
    const near = [...layer.querySelectorAll<HTMLElement>(".notes-slot")].filter(
      ({ offsetTop }) => Math.abs(offsetTop - scroller.scrollTop) < 2 * scroller.clientHeight,
    );
    for (const { classList } of near) classList.add("dragged-over");
  });
  for (const event of ["mouseup", "dragend", "contextmenu"])
    document.addEventListener(event, () => {
      for (const { classList } of layer.children) classList.toggle("dragged-over", false);
    });
  // The browser keeps the caret in view as the editor grows, but not the buttons below it.
  layer.addEventListener("input", ({ target }) => {
    const editor = target instanceof Element ? target.closest(".note-editor") : null;
    requestAnimationFrame(() => {
      if (editor && editor.clientHeight < scroller.clientHeight)
        editor.scrollIntoView({ block: "nearest", behavior: "instant" });
    });
  });
  // A click closes the open card, which must not pull the clicked words from under the pointer.
  scroller.addEventListener("pointerdown", ({ target, clientX, clientY }) => {
    if (target === scroller || !layer.hasChildNodes()) return;
    const level = scroller.scrollTop + clientY - scroller.getBoundingClientRect().top;
    const view = viewer.map.viewOf(viewer.map.pagesBetween(level, level + 1)[0] ?? 0);
    const corner = view?.div.getBoundingClientRect();
    if (view && corner) viewer.holdInPlace(viewer.map.pointAt(view, clientX - corner.x, clientY - corner.y));
  });
}
