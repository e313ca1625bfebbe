// Draws a set of logs: each row with its head, and the message cards between the rows.
import { pale } from "../../draw/colours";
import { inflateRect, type Rect } from "../../draw/geometry";
import { measureText } from "../../draw/text-metrics";
import { box, disc, line, pill, type Shape, text } from "../shapes";
import { INBOX_HEIGHT } from "../inbox";
import { arrowShapes, occupyRoute } from "./arrows";
import { type Canvas, CARD_COST, drawCondition, FAINT_OPACITY, reserve, routeKey, type Surroundings } from "./canvas";
import { cellPaint } from "./cells";
import type { LogsMark, NodeMark } from "./contract";
import { sideRoute } from "./curves";
import type { LogsFurniture, Placed, PlacedCard } from "./placed";
import { left, right, top } from "../../draw/rects";
import { pointOnRoute } from "./router";
import { heightOf, paragraph, textBlock, widestOf } from "./text";

const CROWN = "M-12 9l-2.5-16 8.5 6 6-10 6 10 8.5-6-2.5 16z";
/** The contents of a crashed node's log are dimmed, but stay legible. */
const DOWN_OPACITY = 0.85;

export function drawLogs({ mark, furniture }: Placed<LogsMark>, canvas: Canvas, around: Surroundings): Surroundings {
  if (!furniture) return around;
  for (const { id, rect } of furniture.litColumns)
    canvas.bodies.push(box(`${id} column`, rect, canvas.m.corner, { paint: "bright", opacity: 0.055 }));
  for (const card of furniture.cards) drawCard(card, furniture, canvas);
  if (furniture.legend) drawLegend(mark.legend ?? [], furniture.legend, canvas);
  return { ...around, gutter: furniture.gutter };
}

/** Draws a row's background, its disc and its role. Returns the context that its cells inherit. */
export function drawLogHead(
  { mark, rect, logHead }: Placed<NodeMark>,
  canvas: Canvas,
  around: Surroundings,
): Surroundings {
  if (!logHead) return around;
  const { m, say } = canvas;
  const { id, node = id, name = id, tint } = mark;
  const isDown = canvas.isDown(node);
  const isDim = isDown || mark.faint === true;
  const style = isDown ? ({ stroke: pale("ink", 0.4), dash: [2, 4] } as const) : { fill: pale("ink", 0.065) };
  canvas.ground.push(box(`${id} row`, rect, m.corner + 2, { paint: "card", style, weight: 1 }));

  const title = paragraph(
    say(name),
    { size: m.body, bold: true, ink: isDim ? "muted" : "inverse" },
    logHead.disc.width,
  );
  const size = Math.min(Math.max(Math.min(rect.height, logHead.disc.width) * 0.62, 20), rect.height);
  const body = { ...logHead.disc, width: Math.max(size, title[0].width + 4), height: size };
  canvas.bodies.push(
    pill(`${id} body`, body, { paint: isDim ? "plain" : "solid", tint }),
    ...textBlock(`${id} name`, body, [title]),
  );
  if (mark.leads && !isDown) {
    const scale = size / 42;
    const gold = { fill: "#f0b429", stroke: "#8a5d00" } as const;
    const at = { x: body.x, y: top(body) - 7 * scale };
    canvas.bodies.push({
      kind: "path",
      key: `${id} crown`,
      d: CROWN,
      ...at,
      scale,
      paint: "solid",
      style: gold,
      weight: 1.5,
    });
  }
  reserve(body, canvas);

  const look = { size: m.body, bold: mark.leads === true, ink: isDown ? "muted" : "ink", align: "start" } as const;
  const role = paragraph(say(mark.role), look, logHead.role.width - 1);
  // Screen readers still get a role that does not fit from the node's description.
  const hasRole = role[0].isWhole && role[0].width > 0;
  if (hasRole) {
    const at = { x: left(logHead.role), y: logHead.role.y };
    canvas.bodies.push(...textBlock(`${id} role`, at, [role]));
    reserve({ x: at.x + role[0].width / 2, y: at.y, width: role[0].width, height: m.small }, canvas);
  }
  // A cross here could be taken for a cut link, so it is drawn only if no role says that the node is down.
  if (!isDown || !hasRole) drawCondition(id, node, { x: right(body) + 1, y: top(body) + 1 }, canvas);

  // Waiting messages are counted in the margin, level with the row, because a card may lie just above it.
  const inbox = { x: left(rect) - 18, y: rect.y + INBOX_HEIGHT, width: 0, height: 0 };
  canvas.subjects.set(id, { rect: body, node: body, icon: body, inbox, outline: inflateRect(rect, -3), ...around });
  if (mark.timer !== undefined) {
    const rim = inflateRect(body, 4.5);
    canvas.subjects.set(`${id} timer`, { rect: rim, node: body, isRound: true });
  }
  canvas.obstacles.push({ rect, cost: CARD_COST });
  return { ...around, owner: body, opacity: isDown ? DOWN_OPACITY : mark.faint ? FAINT_OPACITY : 1 };
}

function drawCard(placed: PlacedCard, furniture: LogsFurniture, canvas: Canvas): void {
  const { m, say } = canvas;
  const { card, rect, words, facing } = placed;
  const { id, state, tint } = card;
  const isActive = state === "sent" || state === "delivered";
  canvas.ground.push(
    ...cardArrows(placed, furniture, canvas),
    box(`${id} card`, rect, 4, { paint: isActive ? "hollow" : "slot", tint, weight: m.stroke * 0.8 }),
  );
  if (state === "delivered") {
    const tip = Math.min(rect.height / 6, 6);
    const at = { x: left(rect) + 52, y: rect.y + (facing * rect.height) / 2 };
    const d = `M${-tip - 2} 0h${2 * tip + 4}l${-tip - 2} ${facing * tip}z`;
    canvas.bodies.push({ kind: "path", key: `${id} pointer`, d, ...at, scale: 1, paint: "solid", tint });
  }
  const style = {
    size: rect.height < 34 ? 12 : 13.5,
    bold: true,
    ink: isActive ? "bright" : "muted",
    align: "start",
  } as const;
  const title = [card.text, card.short]
    .map((one) => paragraph(say(one), style, words.width))
    .find(([one]) => one.isWhole);
  const detail = paragraph(say(card.detail), { size: 12, ink: "muted", align: "start" }, words.width);
  if (title) {
    const isStacked = detail[0].isWhole && heightOf([title, detail]) <= rect.height + 2;
    const lines = isStacked ? [title, detail] : [title];
    const indent = title[0].width + 8;
    const isInline = !isStacked && detail[0].isWhole && indent + detail[0].width <= words.width;
    const width = isInline ? indent + detail[0].width : widestOf(lines);
    canvas.bodies.push(
      ...textBlock(`${id} text`, { x: left(words), y: words.y }, lines),
      ...(isInline ? textBlock(`${id} detail`, { x: left(words) + indent, y: words.y }, [detail]) : []),
    );
    reserve({ x: left(words) + width / 2, y: words.y, width, height: heightOf(lines) - 2 }, canvas);
  }
  canvas.subjects.set(id, { rect, node: rect });
  canvas.occupied.push({ rect, cost: 0.9 });
  for (const end of card.to) canvas.carded.add(routeKey(card.from, end)).add(routeKey(end, card.from));
}

/** Draws a card's way to each receiver, and ties the card to the first. A cut link draws itself. */
function cardArrows({ card, rect }: PlacedCard, { gutter, levels }: LogsFurniture, canvas: Canvas): readonly Shape[] {
  const { id, from, to, state, tint } = card;
  const look = { paint: "line", tint, weight: canvas.m.stroke * 1.2 } as const;
  const routes = to.map((end) => sideRoute(levels.get(from) ?? 0, levels.get(end) ?? 0, gutter));
  const knots = routes.flatMap((route) => Array.from({ length: 41 }, (_, at) => pointOnRoute(route, at / 40)));
  const knot = knots.find(({ y }) => Math.abs(y - rect.y) < 4);
  const tie = knot && { x: knot.x, y: rect.y };
  const drawn = state === "blocked" || state === "superseded" ? [] : routes;
  for (const route of drawn) occupyRoute(route, canvas);
  return [
    ...drawn.flatMap((route, at) => arrowShapes(`${id} way ${at}`, route, { ...look, dotted: state === "sent" })),
    ...(tie ? [line(`${id} tie`, tie, { x: left(rect), y: rect.y }, { ...look, weight: 1 })] : []),
    ...(tie ? [disc(`${id} knot`, tie, 2.5, { paint: "solid", tint })] : []),
  ];
}

function drawLegend(legend: NonNullable<LogsMark["legend"]>, area: Rect, canvas: Canvas): void {
  const size = 12.5;
  let x = left(area);
  for (const { state, text: meaning } of legend) {
    const words = canvas.say(meaning);
    const swatch = { x: x + 11, y: area.y, width: 22, height: 13 };
    const width = measureText(words, { size });
    const label = { x: right(swatch) + 6 + width / 2, y: area.y, width, height: size };
    if (right(label) > right(area)) return;
    canvas.bodies.push(
      box(`legend ${state}`, swatch, 3, { paint: cellPaint(state) ?? "paper", weight: 1.2 }),
      text(`legend ${state} text`, label, words, { ink: "muted", size }),
    );
    reserve(label, canvas);
    x = right(label) + 20;
  }
}
