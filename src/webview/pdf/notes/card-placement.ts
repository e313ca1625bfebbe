// Decides where each of a paper's note cards goes. Positions are in pixels from the top of the visible pages.
import { clamp } from "../../../base/numbers";

export interface Card {
  /** The top and the bottom of the note's passage. */
  readonly top: number;
  readonly bottom: number;
  readonly height: number;
  /** An editor stays on screen wherever its passage is. A plain highlight needs no room until it has the focus. */
  readonly use: "editing" | "focused" | "resting" | "plain";
}

/** `level` is in the margin. `pinned` is behind a pin, and opens over the page. `away` is out of view. */
interface Placement {
  readonly kind: "level" | "pinned" | "away";
  readonly top: number;
}

const gap = 6;
/** A card that would be further than this from its passage becomes a pin instead. */
const driftMax = 48;
/** The distance between a passage and a card that opens over the page, which leaves room for its handles. */
const offset = 22;

/** `cards` are ordered by `top`. The margin is free from `freeTop` down, which is infinite if there is no margin. */
export function placeCards(cards: readonly Card[], freeTop: number, viewHeight: number): readonly Placement[] {
  let free = freeTop;
  return cards.map(({ top, bottom, height, use }): Placement => {
    const lowest = viewHeight - height;
    if (use !== "editing" && (bottom < 0 || top > viewHeight)) return { kind: "away", top };
    const level = Math.max(free, use === "resting" ? top : Math.min(top, lowest));
    const fits = level - Math.max(top, 0) <= driftMax && (use === "resting" || level <= lowest);
    if (fits && use !== "plain") {
      free = level + height + gap;
      return { kind: "level", top: level };
    }
    return {
      kind: "pinned",
      top: clamp(bottom + offset <= lowest ? bottom + offset : top - offset - height, 0, lowest),
    };
  });
}
