// Decides where each of a paper's note cards goes. Positions are in pixels from the top of the visible pages.
import { clamp } from "#base/numbers";

export interface Card {
  /** The top and the bottom of the note's passage. */
  readonly top: number;
  readonly bottom: number;
  readonly height: number;
  /**
   * An editor stays on screen wherever its passage is. A plain highlight needs no room until it has the focus, and
   * nor does a folded card, which has a pin.
   */
  readonly use: "editing" | "focused" | "resting" | "folded" | "plain";
}

/**
 * `level` is in the margin beside its passage, and `below` is further down, where the margin is free. `pinned` is
 * behind a pin, and covers something when it opens. `away` is out of view.
 */
interface Placement {
  readonly kind: "level" | "below" | "pinned" | "away";
  readonly top: number;
}

const gap = 6;
/** A card that would be further than this from its passage quotes it instead of pointing at it. */
const driftMax = 48;
/** The distance between a passage and a card that opens over the page, which leaves room to drag its ends. */
const offset = 22;
/** The least of a resting card that must be in view. */
const visibleMin = 72;

/**
 * `cards` are ordered by `top`. The margin is free from `freeTop` down. Without a margin it is undefined, and cards
 * open over the page.
 */
export function placeCards(
  cards: readonly Card[],
  freeTop: number | undefined,
  viewHeight: number,
): readonly Placement[] {
  let free = freeTop ?? Infinity;
  const placements = cards.map(({ top, bottom, height, use }): Placement => {
    const lowest = viewHeight - height;
    if (use !== "editing" && (bottom < 0 || top > viewHeight)) return { kind: "away", top };
    const level = Math.max(free, use === "resting" ? top : Math.min(top, lowest));
    const isLevel = level - Math.max(top, 0) <= driftMax;
    const fits = level <= lowest || (use === "resting" && (isLevel || level <= viewHeight - visibleMin));
    if (fits && use !== "plain" && use !== "folded") {
      free = level + height + gap;
      return { kind: isLevel ? "level" : "below", top: level };
    }
    const overPage = bottom + offset <= lowest ? bottom + offset : top - offset - height;
    return { kind: "pinned", top: clamp(freeTop === undefined ? overPage : top, 0, lowest) };
  });
  return withEditorsApart(cards, placements, viewHeight);
}

/** An editor is open even while it is pinned, so editors that would cover each other are stacked. */
function withEditorsApart(
  cards: readonly Card[],
  placements: readonly Placement[],
  viewHeight: number,
): readonly Placement[] {
  const editors = cards
    .flatMap(({ use, height }, index) =>
      use === "editing" ? [{ index, height, top: placements[index]?.top ?? 0 }] : [],
    )
    .toSorted((one, other) => one.top - other.top);
  if (editors.length < 2) return placements;
  let free = -Infinity;
  for (const editor of editors) {
    editor.top = Math.max(editor.top, free);
    free = editor.top + editor.height + gap;
  }
  let limit = viewHeight;
  for (const editor of editors.toReversed()) {
    editor.top = Math.min(editor.top, Math.max(limit - editor.height, 0));
    limit = editor.top - gap;
  }
  return placements.map((placement, at) => {
    const top = editors.find(({ index }) => index === at)?.top ?? placement.top;
    return top === placement.top ? placement : { kind: "pinned", top };
  });
}
