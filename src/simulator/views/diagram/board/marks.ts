// Draws the elements (*marks*) of a diagram that has been laid out.
import type { Rect } from "../../draw/geometry";
import { box } from "../shapes";
import { type Canvas, edgesOf, reserve, type Surroundings } from "./canvas";
import { drawCell, drawTimeBar } from "./cells";
import type { GroupMark } from "./contract";
import { drawField } from "./fields";
import { drawLabel } from "./labels";
import type { Placed } from "./placed";
import { drawLogHead, drawLogs } from "./logs";
import { drawNode } from "./node-marks";
import { drawProp } from "./props/draw-prop";
import { drawQuorum } from "./quorums";
import { boundsOf, inset, left, top } from "../../draw/rects";
import { paragraph, textBlock } from "./text";
import { isField, isGroup, isNode, isProp } from "./tree";

export function drawMark(
  placed: Placed,
  parent: Canvas,
  outer: Surroundings = { opacity: 1, routing: undefined, owner: undefined },
): void {
  const canvas = placed.metrics ? { ...parent, m: placed.metrics } : parent;
  const around = { ...outer, routing: placed.routing ?? outer.routing };
  const inner = drawItself(placed, canvas, around) ?? around;
  for (const child of placed.children) drawMark(child, canvas, inner);
}

/** Draws a mark without its children. Returns the context that they inherit, if this mark changes it. */
function drawItself(placed: Placed, canvas: Canvas, around: Surroundings): Surroundings | void {
  const { mark, rect } = placed;
  if (isGroup(mark)) return drawGroup({ ...placed, mark }, canvas, around);
  if (isNode(mark)) return (placed.logHead ? drawLogHead : drawNode)({ ...placed, mark }, canvas, around);
  if (isField(mark)) return drawField({ ...placed, mark }, canvas, around);
  if (isProp(mark)) return drawProp(mark, rect, canvas, around);
  switch (mark.kind) {
    case "logs":
      return drawLogs({ ...placed, mark }, canvas, around);
    case "cell":
      return drawCell({ ...placed, mark }, canvas, around);
    case "label":
      return drawLabel({ ...placed, mark }, canvas, around);
    case "quorum":
      return drawQuorum(mark, rect, canvas, around);
    case "time bar":
      return drawTimeBar(mark, rect, canvas, around);
    case "grid":
    case "callout":
    case "space":
      return undefined;
  }
}

/** Draws one outline around each run of adjacent members. The first has the title. */
function drawGroup({ mark, rect, children }: Placed<GroupMark>, canvas: Canvas, around: Surroundings): void {
  const { m } = canvas;
  const { id, title, tint } = mark;
  if (id !== undefined) canvas.subjects.set(id, { rect, node: around.owner ?? rect, isOpen: true, ...around });
  if (title === undefined) return;
  const runs: Rect[][] = [[]];
  for (const { mark: child, rect: area } of children)
    if (!mark.members || ("id" in child && mark.members.includes(child.id ?? ""))) runs.at(-1)?.push(area);
    else runs.push([]);
  for (const [index, rects] of runs.filter(({ length }) => length > 0).entries()) {
    const hasTitle = index === 0 && title !== "";
    const outline = inset(boundsOf(rects), [-m.padding, hasTitle ? -m.band : -m.padding, -m.padding, -m.padding]);
    const key = `enclosure ${id ?? `${Math.round(rect.x)} ${Math.round(rect.y)}`} ${index}`;
    canvas.ground.push(box(key, outline, m.corner * 1.4, { paint: tint ? "soft" : "absent", tint, weight: m.stroke }));
    canvas.obstacles.push(...edgesOf(outline));
    if (!hasTitle) continue;
    const style = { size: m.small, bold: true, ink: tint ? "tinted" : "muted", tint, align: "start" } as const;
    const words = paragraph(canvas.say(title), style, outline.width - 2 * m.padding);
    const at = { x: left(outline) + m.padding * 1.2, y: top(outline) + m.band / 2 };
    canvas.bodies.push(...textBlock(`${key} title`, at, [words]));
    reserve({ x: at.x + words[0].width / 2, y: at.y, width: words[0].width, height: m.small }, canvas);
  }
}
