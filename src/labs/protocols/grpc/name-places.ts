// In play, a late response may cross any other arrow. This finds each arrow's name a place clear of them.
import { ABOVE_SHOP, nameAnchor, type NamePlace } from "./payment";

interface Arrow {
  /** The sender's lane. */
  readonly lane: number;
  readonly left: number;
  readonly arrived: number;
  readonly text: string;
}

interface NameBox {
  readonly from: number;
  readonly to: number;
  readonly height: number;
}

/** The size of a character in a pane beside the text, as shares of the time axis and of the gap between the lanes. */
const CHARACTER = { width: 0.016, height: 0.18 };
const HEIGHTS = [0.38, 0.52, 0.66, 0.22, 0.8];
/** Above the arrow's end on the shop's lane, where no other arrow passes. */
const LAST_RESORT: NamePlace = { isOnRight: false, height: ABOVE_SHOP };

function boxOf({ lane, left, arrived, text }: Arrow, place: NamePlace, span: number): NameBox {
  const width = text.length * CHARACTER.width * span;
  const from = nameAnchor(lane, [left, arrived], place) - (place.isOnRight ? 0 : width);
  return { from, to: from + width, height: place.height };
}

function crosses({ lane, left, arrived }: Arrow, { from, to, height }: NameBox): boolean {
  if (height === ABOVE_SHOP) return false;
  const at = (shift: number): number => left + (arrived - left) * (Math.abs(height - lane) + shift * CHARACTER.height);
  return at(-0.5) < to && from < at(0.5);
}

const overlap = (a: NameBox, b: NameBox): boolean =>
  a.from < b.to && b.from < a.to && Math.abs(a.height - b.height) < CHARACTER.height;

/** Returns a place for each arrow's name, or undefined where none is clear. `span` is the length of the time axis. */
export function placeNames(arrows: readonly Arrow[], span: number): readonly (NamePlace | undefined)[] {
  const taken: NameBox[] = [];
  return arrows.map((arrow) => {
    const sides = [arrow.lane === 0, arrow.lane !== 0];
    const places = HEIGHTS.flatMap((share) =>
      sides.map((isOnRight) => ({ isOnRight, height: Math.abs(arrow.lane - share) })),
    );
    const found = [...places, LAST_RESORT].find((place) => {
      const box = boxOf(arrow, place, span);
      return (
        !arrows.some((other) => other !== arrow && crosses(other, box)) && !taken.some((other) => overlap(other, box))
      );
    });
    if (found && arrow.text !== "") taken.push(boxOf(arrow, found, span));
    return found;
  });
}
