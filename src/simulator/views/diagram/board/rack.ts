// Draws a cell as a rack of disks. A rack is dark in every theme, and fades to a dashed outline when it fails.
import { pale } from "../../draw/colours";
import type { Rect } from "../../draw/geometry";
import { box, type Shape, text } from "../shapes";
import type { CellMark } from "./contract";
import type { Metrics } from "./metrics";
import { left, top } from "../../draw/rects";

const BAY_PITCH = 8;

export function rackShapes(
  { id, text: name = "", state }: Omit<CellMark, "kind">,
  rect: Rect,
  m: Metrics,
): readonly Shape[] {
  const hasFailed = state === "wrong";
  const plate = name === "" ? 3 : Math.min(m.small + 4, rect.height * 0.36);
  const bays = Array.from(
    { length: Math.floor((rect.height - plate - 3) / BAY_PITCH) },
    (_, at) => plate + at * BAY_PITCH,
  );
  const width = Math.max(rect.width - 6, 1).toFixed(1);
  const layer = (key: string, d: string, style: NonNullable<Extract<Shape, { kind: "path" }>["style"]>): Shape => ({
    kind: "path",
    key: `${id} ${key}`,
    d,
    x: left(rect),
    y: top(rect),
    scale: 1,
    paint: "line",
    style,
  });
  const cabinet = hasFailed
    ? ({ fill: "paper", stroke: "grey", weight: 1.4, dash: [4, 4] } as const)
    : ({ fill: "#232937", stroke: "#79839a" } as const);
  const light = Math.max(rect.width - 7, 0).toFixed(1);
  return [
    box(`${id} cabinet`, rect, 3, { paint: "line", style: cabinet }),
    layer("bays", bays.map((y) => `M3 ${y.toFixed(1)}h${width}v6h-${width}z`).join(""), {
      fill: hasFailed ? pale("ink", 0.08) : "#465068",
    }),
    ...(hasFailed
      ? []
      : [
          layer("lights", bays.map((y) => `M${light} ${(y + 3).toFixed(1)}h.01`).join(""), {
            stroke: "#5fe08a",
            weight: 2.4,
          }),
        ]),
    text(`${id} name`, { x: rect.x, y: top(rect) + plate / 2 + 0.5 }, name, {
      size: m.small,
      bold: true,
      colour: hasFailed ? "muted" : "#ffffff",
    }),
  ];
}
