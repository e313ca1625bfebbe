// The markers of events in the space-time diagram, as SVG path data.
import type { CausalRelation } from "../causal";
import { markerPath } from "../tint";
import type { EventDot } from "./space-time";

/** A delivery uses its message's shape, and every other action has its own symbol. */
export function eventSymbolPath(
  { type, x, y, span }: EventDot,
  shape: Parameters<typeof markerPath>[0],
  relation: CausalRelation | undefined,
): string {
  const r = relation === "concurrent" ? 3 : 5;
  switch (type) {
    case "deliver":
      return markerPath(shape, x, y, r);
    case "input":
      return `${markerPath(shape, x, y, r)}M${x} ${y - 17}v8m-3.5 -4l3.5 4l3.5 -4`;
    case "fire":
    case "suspect":
      return `${markerPath(shape, x, y, r)}M${x - 4} ${y - 14}a4 4 0 1 0 8 0a4 4 0 1 0 -8 0m4 -3v3h2.5`;
    case "crash":
    case "drop":
      return `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`;
    case "restart":
      return `M${x - 5} ${y + 4}l5 -9l5 9z`;
    case "pause":
      return `M${x - 4} ${y - 5}h2v10h-2zm6 0h2v10h-2z`;
    case "resume":
      return `M${x - 4} ${y - 5}l9 5l-9 5z`;
    case "skew":
    case "drift":
      return `M${x - 5} ${y}a5 5 0 1 0 10 0a5 5 0 1 0 -10 0m5 -3v3l2.5 1.5`;
    case "duplicate":
      return `M${x - 5} ${y - 2.5}h10m-10 5h10`;
    case "delay":
      return `M${x - 2.5} ${y - 5}v10m5 -10v10`;
    case "cut":
    case "heal": {
      const [top, bottom] = span ?? [y, y];
      const sign = type === "cut" ? `M${x - 5} ${y + 2}l10 -6m-10 8l10 -6` : `M${x - 4} ${y}l3 3l6 -7`;
      return `M${x} ${top}V${y - 7}M${x} ${y + 7}V${bottom}${sign}`;
    }
  }
}
