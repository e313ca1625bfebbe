// Converts each frame of an animation to SVG, and reuses as much as it can of the previous frame's result.
import { roundToHundredth } from "../../base/numbers";
import { deepEqual } from "../../kernel/canonical";
import type { Frame, FramePart } from "../../views/diagram/frame";
import { hueOf, isVisible, partMark } from "../../views/diagram/shape-marks";
import { type Hue, themeColour } from "../../views/draw/colours";
import { markToSvg, type SvgNode } from "../../views/draw/marks-svg";
import type { Palette } from "../../views/tint";

interface Drawing {
  readonly part: FramePart;
  readonly hue: Hue | undefined;
  /** The part at full opacity and its SVG, which serve for as long as it only fades. */
  readonly opaque: FramePart;
  readonly opaqueNode: SvgNode;
  readonly node: SvgNode;
}

export interface DrawnPart {
  readonly drawing: Drawing;
  /** The index of the part with the same key in the previous frame. */
  readonly before: number | undefined;
}

/**
 * Timers and routes change most often, so a bare stroke takes a form that is cheaper to change: it inherits its colour,
 * whose variable is then not resolved again, and it fades without becoming a paint effect.
 */
function fadeNode(node: SvgNode, opacity = 1): SvgNode {
  const shown = roundToHundredth(Math.min(opacity, 1));
  const { tag, attributes } = node;
  if (attributes["fill"] || !attributes["stroke"])
    return shown === 1 ? node : { ...node, attributes: { ...attributes, opacity: shown } };
  const { stroke, ...rest } = attributes;
  const child = { tag, attributes: Object.assign(rest, { "stroke-opacity": shown }) };
  return { tag: "g", attributes: { stroke }, children: [child] };
}

function drawPart(part: FramePart, tints: Palette, old: Drawing | undefined): Drawing | undefined {
  const hue = part.kind === "group" ? undefined : hueOf(part, tints);
  const alike = old?.hue === hue ? old : undefined;
  if (alike?.part === part) return alike;
  const opaque = { ...part, opacity: 1 };
  const kept = alike && deepEqual(alike.opaque, opaque) ? alike : undefined;
  const opaqueNode = kept?.opaqueNode ?? markToSvg(partMark(opaque, tints), themeColour);
  if (!opaqueNode) return undefined;
  const node = kept && kept.part.opacity === part.opacity ? kept.node : fadeNode(opaqueNode, part.opacity);
  return { part, hue, opaque, opaqueNode, node };
}

export function drawParts(frame: Frame, tints: Palette, previous: readonly DrawnPart[]): readonly DrawnPart[] {
  const unmatched = new Map<string, number>();
  previous.forEach(({ drawing }, at) => unmatched.set(drawing.part.key, at));
  const drawn: DrawnPart[] = [];
  for (const part of frame) {
    if (!isVisible(part)) continue;
    const before = unmatched.get(part.key);
    unmatched.delete(part.key);
    const drawing = drawPart(part, tints, before === undefined ? undefined : previous[before]?.drawing);
    if (drawing) drawn.push({ drawing, before });
  }
  return drawn;
}
