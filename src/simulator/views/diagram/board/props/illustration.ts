// Draws an illustration that a simulation supplies as paths and words.
import { type Colour, pale } from "#simulator/views/draw/colours";
import type { Box } from "#simulator/views/draw/geometry";
import type { IllustrationMark, IllustrationPath, IllustrationWords } from "../contract";
import { present } from "../draw";
import { LEGIBLE_SIZE } from "../metrics";
import { drawFace } from "./art";
import { fit, type Pen } from "./pen";

const TEXT_SIZE_MAX = 13.5;
/** Words that are enlarged by more than this, in order to stay legible, give way to their short form. */
const GROWTH_MAX = 1.25;

function lookOf({ colour, tint, weight, hue = "muted", share }: IllustrationPath) {
  if (tint !== undefined) return { paint: weight === undefined ? "solid" : "line", tint } as const;
  const ink: Colour = colour ?? (share === undefined ? hue : pale(hue, share));
  return { paint: "line", style: weight === undefined ? { fill: ink } : { stroke: ink } } as const;
}

function inkOf({ tone, tint }: IllustrationWords) {
  if (tone === "bad") return "bad";
  return tint === undefined ? "ink" : "tinted";
}

export function drawIllustration(pen: Pen, { id, across, down, parts }: IllustrationMark, room: Box): Box {
  const box = fit(room, across / down);
  const zoom = box.width / across;
  const size = Math.min(pen.size, TEXT_SIZE_MAX);
  for (const [nth, part] of present(parts).entries()) {
    const at = { key: `${id} ${part.key ?? nth}`, x: box.x + (part.x ?? 0) * zoom, y: box.y + (part.y ?? 0) * zoom };
    if ("face" in part) drawFace(pen, at.key, part.face, part.mood ?? "calm", at, part.size * zoom);
    else if ("text" in part) {
      const { tint, hue, align, opacity, light, short } = part;
      const font = { size: part.size ? Math.max(part.size * zoom, LEGIBLE_SIZE) : size, bold: !light };
      const isCramped = part.size !== undefined && font.size > part.size * zoom * GROWTH_MAX;
      const text = isCramped ? (short ?? part.text) : part.text;
      const look = { ink: inkOf(part), tint, opacity, ...(hue && { colour: hue }), ...(align && { align }) } as const;
      pen.shapes.push({ kind: "text", ...at, text: pen.say(text), ...font, ...look });
    } else {
      const { d, scale = 1, weight = 0, opacity, dotted = false } = part;
      pen.shapes.push({ kind: "path", ...at, d, scale: scale * zoom, opacity, ...lookOf(part), weight, dotted });
    }
  }
  return box;
}
