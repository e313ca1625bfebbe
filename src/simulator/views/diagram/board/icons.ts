// Icons, each drawn around the origin and about 24 units high.
import type { Point } from "../../draw/geometry";
import { type Paint, type PathShape, type Shape, text } from "../shapes";
import type { IconName } from "./contract";
import { LEGIBLE_SIZE } from "./metrics";

/** One path of an icon. Without `paint`, it takes the icon's colour. */
interface Layer {
  readonly d: string;
  readonly paint?: Paint;
  /** The width of an outline. Without it, the layer is filled. */
  readonly weight?: number;
  readonly opacity?: number;
  /** Whether it is drawn only on a large icon without a badge. */
  readonly isDetail?: boolean;
}

const keyhole = { d: "M0 2.2a1 1 0 1 0 .01 0zM0 4v4", paint: "inverse", weight: 2, isDetail: true } as const;
const lockBody = { d: "M-7-3h14a3 3 0 0 1 3 3v9a3 3 0 0 1-3 3h-14a3 3 0 0 1-3-3v-9a3 3 0 0 1 3-3z" };
const frame = "M-16-12h32a1 1 0 0 1 1 1v22a1 1 0 0 1-1 1h-32a1 1 0 0 1-1-1v-22a1 1 0 0 1 1-1z";
const shield = "M0-12l10 3.8v7.4q0 9-10 13q-10-4-10-13v-7.4z";

const icons: Readonly<Record<IconName, readonly Layer[]>> = {
  person: [{ d: "M0-12a5.6 5.6 0 1 0 .01 0zM-10.3 12a10.3 10.3 0 0 1 20.6 0z" }],
  server: [{ d: "M-12-10h24v8h-24zM-12 2h24v8h-24zM-7.5-6h.6M-7.5 6h.6", weight: 2 }],
  padlock: [{ d: "M-5.5-3v-3a5.5 5.5 0 0 1 11 0v3", weight: 2.6 }, lockBody, keyhole],
  "open padlock": [{ d: "M-5.5-3v-5.5a5.5 5.5 0 0 1 10.8-1.5", weight: 2.6 }, lockBody, keyhole],
  crown: [{ d: "M-12 9l-2.5-16 8.5 6 6-10 6 10 8.5-6-2.5 16z" }],
  mask: [
    { d: "M-10-10q10 4 20 0v9q0 10-10 13q-10-3-10-13z" },
    { d: "M-6.5-2.5l3.5 1M6.5-2.5l-3.5 1M-4 4.5q4 3 8 0", paint: "inverse", weight: 2 },
  ],
  shop: [{ d: "M-10-11h20l3 8h-26z" }, { d: "M-10-2v13h20v-13M2 11v-8h5v8M-6 2h4v4h-4z", weight: 1.8 }],
  key: [{ d: "M-6-5a5 5 0 1 0 .01 0zM-1 0h12v5M6 0v4", weight: 2.6 }],
  ticket: [{ d: "M-12-8h24v5a3 3 0 0 0 0 6v5h-24v-5a3 3 0 0 0 0-6z" }],
  flag: [{ d: "M-8 12v-23", weight: 2.2 }, { d: "M-8-11h19l-4 6 4 6h-19z" }],
  cart: [{ d: "M-12-9h3.5l3.5 13h13l3-9h-18M-3 9.5h.1M6 9.5h.1", weight: 2.4 }],
  coin: [{ d: "M0-11a11 11 0 1 0 .01 0zM0-6a6 6 0 1 0 .01 0z", weight: 2.2 }],
  card: [{ d: "M-11-8h22v16h-22zM-11-3h22M-7 4h5", weight: 2 }],
  parcel: [{ d: "M0-11l10 5v12l-10 5-10-5v-12zM-10-6l10 5 10-5M0-1v12", weight: 1.9 }],
  document: [{ d: "M-8-11h10l6 6v16h-16zM-4-2h8M-4 2h8M-4 6h5", weight: 1.9 }],
  envelope: [{ d: "M-11-8h22v16h-22zM-11-8l11 9 11-9", weight: 2 }],
  camera: [{ d: "M-11-6h5l2-3h8l2 3h5v15h-22zM0-3a4 4 0 1 0 .01 0z", weight: 2.1 }],
  bell: [{ d: "M0-11q7 0 7 9q0 5 4 8h-22q4-3 4-8q0-9 7-9zM-3 8a3 3 0 0 0 6 0z" }],
  eye: [{ d: "M-12 0q12-14 24 0q-12 14-24 0zM0-2.5a2.5 2.5 0 1 0 .01 0z", weight: 2 }],
  sleep: [{ d: "M-10 1h8l-8 9h8M1-10h9l-9 11h9", weight: 2 }],
  telephone: [{ d: "M-7-11l4 6-3 3q2 6 8 8l3-3 6 4q-1 5-6 4q-14-3-16-16q-1-5 4-6z" }],
  clock: [{ d: "M0-11a11 11 0 1 0 .01 0zM0-6v6l4 3", weight: 2.1 }],
  broom: [{ d: "M0-12v11M-6 5l-2 7M-2 5l-.7 7M2 5l.7 7M6 5l2 7", weight: 2.2 }, { d: "M-5-2h10l2 6h-14z" }],
  tick: [{ d: "M-9 1l6 7 12-15", paint: "success", weight: 3.2 }],
  shield: [
    { d: shield, paint: "inverse", weight: 3.4 },
    { d: shield, paint: "assent" },
    { d: "M0-7.5l6 2.3v4.4q0 5.4-6 8.2z", paint: "paper" },
  ],
  cross: [{ d: "M-8-8l16 16M8-8l-16 16", paint: "failed", weight: 3.2 }],
  photo: [
    { d: frame, paint: "solid" },
    { d: "M-17-12h34v14h-34z", paint: "paper", opacity: 0.4 },
    { d: "M9-8.5a2.8 2.8 0 1 0 .01 0zM-13-3l.7-6h2l.7 6z", paint: "bright" },
    { d: "M-17-3l7-1 5 4 2.5 5 5.5 7h-20z", paint: "soft", weight: 0.5 },
    { d: "M4 5.5q1.6-1.3 3.2 0t3.2 0M8 8.8q1.6-1.3 3.2 0t3.2 0", paint: "strong", weight: 0.5 },
    { d: frame, paint: "strong", weight: 1.2 },
  ],
  "broken photo": [
    { d: frame, paint: "wrong", weight: 1 },
    { d: "M1-12l-3 6 5 4-4 6 2 8M-13 8l6-9 3 4M4 4l3-3 6 7", paint: "failed", weight: 0.9 },
  ],
};

/** The green shield, which marks a refusal that protects. */
export const shieldShapes = (key: string, at: Point, height: number): readonly Shape[] =>
  iconShapes(`${key} shield`, "shield", at, height, { ink: "bright" });

export const iconNames: readonly string[] = Object.keys(icons);

export const isPicture = (name: IconName | undefined): boolean => name === "photo" || name === "broken photo";
export const iconWidth = (name: IconName, height: number): number => height * (isPicture(name) ? 1.45 : 0.95);

interface IconStyle {
  /** "inverse" is for an icon on a solid background. */
  readonly ink: "tinted" | "bright" | "inverse";
  readonly tint?: string | undefined;
  readonly badge?: string | undefined;
  readonly opacity?: number | undefined;
}

const fills = { tinted: "solid", bright: "bright", inverse: "paper" } as const;
const outlines = { tinted: "line", bright: "strong", inverse: "inverse" } as const;

export function iconShapes(
  key: string,
  name: IconName,
  { x, y }: Point,
  height: number,
  { ink, tint, badge, opacity = 1 }: IconStyle,
): readonly Shape[] {
  const scale = height / 24;
  const shown = icons[name].filter(({ isDetail }) => !isDetail || (badge === undefined && scale >= 1));
  const layers = shown.map(({ d, paint, weight, opacity: own = 1 }, index): PathShape => {
    const look = {
      // On a solid background the icon has the page's background colour, so its cut-outs take the tint.
      paint: paint === "inverse" && ink === "inverse" ? "line" : (paint ?? (weight ? outlines : fills)[ink]),
      weight: weight ?? 0,
      tint,
      opacity: opacity * own,
    };
    return { kind: "path", key: `${key} ${index}`, d, x, y, scale, ...look };
  });
  if (badge === undefined) return layers;
  const style = {
    ink: ink === "inverse" ? "tinted" : "inverse",
    size: Math.max(13 * scale, LEGIBLE_SIZE),
    bold: true,
    tint,
    opacity,
  } as const;
  return [...layers, text(`${key} badge`, { x, y: y + 4.5 * scale }, badge, style)];
}
