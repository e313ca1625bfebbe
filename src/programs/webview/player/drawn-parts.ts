// Converts each frame of an animation to SVG, and reuses as much as it can of the previous frame's result.
import { roundToHundredth } from "#base/numbers";
import { deepEqual } from "#simulator/kernel/canonical";
import type { Frame, FramePart } from "#simulator/views/diagram/frame";
import { isVisible, partMark } from "#simulator/views/diagram/shape-marks";
import { themeColour } from "#simulator/views/draw/colours";
import { markToSvg, type SvgNode } from "#simulator/views/draw/marks-svg";
import type { Palette } from "#simulator/views/tint";

interface PartSvg {
  readonly part: FramePart;
  readonly tints: Palette;
  /** The part at full opacity and its SVG, which serve for as long as it only fades. */
  readonly opaque: FramePart;
  readonly opaqueNode: SvgNode;
  readonly node: SvgNode;
}

export interface DrawnPart {
  readonly svg: PartSvg;
  /** The index of the part with the same key in the previous frame. */
  readonly previousIndex: number | undefined;
}

/**
 * Applies `opacity` to an opaque node. Timers and routes change most often, so a bare stroke takes a form that is
 * cheaper to change: it inherits its colour, whose variable is then not resolved again, and it fades without becoming a
 * paint effect.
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

function drawPart(part: FramePart, tints: Palette, previous: PartSvg | undefined): PartSvg | undefined {
  if (previous?.part === part && previous.tints === tints) return previous;
  const opaque = { ...part, opacity: 1 };
  const cached = previous?.tints === tints && deepEqual(previous.opaque, opaque) ? previous : undefined;
  const opaqueNode = cached?.opaqueNode ?? markToSvg(partMark(opaque, tints), themeColour);
  if (!opaqueNode) return undefined;
  const node = cached && cached.part.opacity === part.opacity ? cached.node : fadeNode(opaqueNode, part.opacity);
  return { part, tints, opaque, opaqueNode, node };
}

export function drawParts(frame: Frame, tints: Palette, previous: readonly DrawnPart[]): readonly DrawnPart[] {
  const unmatched = new Map<string, number>();
  previous.forEach(({ svg }, at) => unmatched.set(svg.part.key, at));
  const drawn: DrawnPart[] = [];
  for (const part of frame) {
    if (!isVisible(part)) continue;
    const previousIndex = unmatched.get(part.key);
    unmatched.delete(part.key);
    const svg = drawPart(part, tints, previousIndex === undefined ? undefined : previous[previousIndex]?.svg);
    if (svg) drawn.push({ svg, previousIndex });
  }
  return drawn;
}
