// Draws quorums: a rounded outline (*capsule*) with a dot (*pip*) for each required vote, or one around the voters'
// cells.
import { inflateRect, type Point, type Rect, type Size } from "../../draw/geometry";
import { measureText } from "../../draw/text-metrics";
import { box, disc, line, pill, type Shape } from "../shapes";
import { type Canvas, reserve, type Surroundings, TEXT_COST } from "./canvas";
import { drawValue } from "./cells";
import type { BoardCapsule, QuorumMark } from "./contract";
import type { Metrics } from "./metrics";
import { bottom, boundsOf, fromEdges, left, overlap, right } from "../../draw/rects";
import { paragraph, textBlock } from "./text";

const PADDING = 4;

export function drawQuorum(mark: QuorumMark, area: Rect, canvas: Canvas, around: Surroundings): void {
  const { m } = canvas;
  const { id, needs, tint, unused } = mark;
  const votes = mark.votes.map((vote) => (typeof vote === "string" ? { text: vote } : vote));
  const has = votes.filter((vote) => !("state" in vote) || (vote.state ?? "final") === "final").length;
  const count = Math.max(needs, votes.length, 1);
  const wanted = Math.max(
    m.smallCell * 1.4,
    ...votes.map(({ text = "" }) => measureText(text, { size: m.small, bold: true }) + 16),
  );
  const pitch = Math.min(wanted, (area.width - PADDING) / count);
  const y = area.y - (mark.text === "" ? 0 : m.small * 0.7);
  const rect = { x: area.x, y, width: pitch * count + PADDING, height: m.smallCell + 2 * PADDING };
  const paint = canvas.faulty.includes(id) ? "wrong" : has >= needs ? "soft" : "dashed";
  if (!unused)
    canvas.bodies.push(pill(`${id} capsule`, rect, { paint, tint, weight: m.stroke * 1.2, opacity: around.opacity }));
  for (let index = 0; index < count; index++) {
    const pip = {
      x: left(rect) + PADDING / 2 + pitch * (index + 0.5),
      y,
      width: pitch - PADDING / 2,
      height: m.smallCell,
    };
    const content = unused ? ({ state: "unused" } as const) : (votes[index] ?? ({ state: "empty" } as const));
    drawValue({ tint, ...content, id: `${id} ${index}`, shape: "pill" }, pip, canvas, around, true);
  }
  const subject = { rect, node: around.owner ?? rect, isValue: true, ...around };
  canvas.subjects.set(id, subject);
  canvas.obstacles.push({ rect, cost: TEXT_COST / 2 });
  if (unused) return;
  const style = { size: m.small, ink: has >= needs ? "bright" : "muted", opacity: around.opacity } as const;
  const counted = `${has} ${has === 1 ? "vote" : "votes"}, ${needs} needed`;
  const caption = paragraph(canvas.say(mark.text ?? counted), style, area.width + m.padding);
  const at = { x: area.x, y: bottom(rect) + m.small * 0.8 };
  if (!caption[0].isWhole && mark.text === undefined) return;
  canvas.bodies.push(...textBlock(`${id} count`, at, [caption]));
  const words = { ...at, width: caption[0].width, height: m.small };
  reserve(words, canvas);
  if (words.width > 0) canvas.subjects.set(id, { ...subject, outline: boundsOf([rect, words]) });
}

export const pipsSize = (needs: number, m: Metrics): Size => ({ width: m.small * needs + 6, height: m.small + 6 });

/** Draws a small quorum whose pips have no names. */
export function pipShapes(
  key: string,
  at: Point,
  { has, needs }: { readonly has: number; readonly needs: number },
  tint: string | undefined,
  m: Metrics,
): readonly Shape[] {
  const { width, height } = pipsSize(needs, m);
  return [
    pill(
      key,
      { ...at, width, height: height - 2 },
      { paint: has >= needs ? "soft" : "hollow", tint, weight: m.stroke },
    ),
    ...Array.from({ length: needs }, (_, index) =>
      disc(`${key} ${index}`, { x: at.x + (index - (needs - 1) / 2) * m.small, y: at.y }, m.small * 0.36, {
        paint: index < has ? "solid" : "hollow",
        tint,
      }),
    ),
  ];
}

/** Encloses each run of neighbouring cells, and joins the runs with lines. */
export function drawCapsule({ id, cells, tint, pending }: BoardCapsule, canvas: Canvas): void {
  const { m } = canvas;
  const members = cells
    .flatMap((cell) => canvas.subjects.get(cell)?.rect ?? [])
    .toSorted((a, b) => a.x - b.x || a.y - b.y);
  const others = [...canvas.subjects].filter(([name, { isValue }]) => isValue && !cells.includes(name));
  const runs: Rect[] = [];
  for (const rect of members) {
    const last = runs.at(-1);
    const joined = last && boundsOf([last, rect]);
    // Cells are not neighbours if the gap between them is as wide as a cell.
    const isNext =
      joined && left(rect) - right(last) < rect.width && others.every(([, other]) => overlap(other.rect, joined) === 0);
    if (isNext) runs[runs.length - 1] = joined;
    else runs.push(rect);
  }
  if (runs.length === 0) return;
  const isFaulty = canvas.faulty.includes(id);
  const look = { tint, weight: m.stroke * (pending ? 1 : 1.6), opacity: pending && !isFaulty ? 0.5 : 1 };
  const outlines = runs.map((run) => inflateRect(run, Math.min(m.padding * 0.5, 5)));
  for (const [index, outline] of outlines.entries()) {
    canvas.ground.push(
      box(`${id} capsule ${index}`, outline, m.corner, { ...look, paint: isFaulty ? "wrong" : "soft" }),
    );
    const next = outlines[index + 1];
    if (!next) continue;
    const isLevel = Math.abs(next.y - outline.y) < outline.height / 2;
    const from = isLevel ? { x: right(outline), y: outline.y } : { x: outline.x, y: bottom(outline) };
    const to = isLevel ? { x: left(next), y: next.y } : { x: next.x, y: next.y - next.height / 2 };
    canvas.ground.push(
      line(`${id} neck ${index}`, from, to, {
        ...look,
        weight: look.weight * 1.5,
        paint: isFaulty ? "failed" : "line",
      }),
    );
    canvas.occupied.push({ rect: inflateRect(fromEdges(from.x, from.y, to.x, to.y), 2), cost: 0.1 });
  }
  // Arrows and the callout aim at the largest run, since the middle of the whole may be empty.
  const [rect = boundsOf(outlines)] = outlines.toSorted((a, b) => b.width - a.width);
  canvas.subjects.set(id, { rect, node: rect, isValue: true, routing: canvas.subjects.get(cells[0] ?? "")?.routing });
}
