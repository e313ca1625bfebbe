// Draws the nodes of a diagram: people, servers, stores and discs. A node's *role* is the short text under its name.
import { clamp } from "#base/numbers";
import { inflateRect, type Point, type Rect, type Size } from "../../draw/geometry";
import { box, pill } from "../shapes";
import { fadeShape } from "../frame";
import {
  type Canvas,
  CARD_COST,
  cylinderShapes,
  drawCondition,
  edgesOf,
  FAINT_OPACITY,
  reserve,
  type Subject,
  type Surroundings,
  TEXT_COST,
} from "./canvas";
import type { NodeMark } from "./contract";
import { iconShapes } from "./icons";
import type { Placed } from "./placed";
import { hasNameBeside, hasRoleAbove } from "./measure";
import { faceShapes } from "./props/draw-prop";
import { pipShapes, pipsSize } from "./quorums";
import { bottom, boundsOf, fromEdges, inset, left, overlap, right, top } from "../../draw/rects";
import { heightOf, type Paragraph, paragraph, textBlock, widestOf } from "./text";
import { placeLabel } from "../../draw/labels";

type Painter = (placed: Placed<NodeMark>, canvas: Canvas, around: Surroundings) => Subject;

const DOWN_OPACITY = 0.6;

export function drawNode(placed: Placed<NodeMark>, canvas: Canvas, around: Surroundings): Surroundings {
  const { mark, rect } = placed;
  const { id, node = id } = mark;
  const opacity = canvas.isDown(node) ? DOWN_OPACITY : mark.faint ? FAINT_OPACITY : 1;
  const painter = { person: drawPerson, server: drawServer, store: drawStore, disc: drawDisc }[mark.kind];
  const subject = painter(placed, canvas, { ...around, opacity });
  canvas.subjects.set(id, { ...around, ...subject });
  canvas.obstacles.push({ rect: subject.rect, cost: mark.holds ? CARD_COST : TEXT_COST });
  if (mark.holds) canvas.obstacles.push(...edgesOf(subject.rect));
  const corner =
    mark.kind === "person" && !mark.holds
      ? {
          x: Math.max(left(subject.icon ?? subject.rect), canvas.m.pill / 2),
          y: bottom(subject.icon ?? subject.rect) - 8,
        }
      : placed.use === "column head"
        ? // On the corner itself, the mark would sit between two columns.
          { x: right(subject.rect) - canvas.m.pill * 0.6, y: top(subject.rect) - 2 }
        : { x: right(subject.rect) - 4, y: top(subject.rect) + 3 };
  drawCondition(id, node, corner, canvas);
  return { ...around, owner: rect, opacity: mark.faint ? opacity : Math.sqrt(opacity) };
}

function styleOfNames({ m }: Canvas, opacity: number, align: "start" | "middle") {
  return {
    name: { size: m.title, bold: true, ink: "bright", align, opacity },
    role: { size: m.small, ink: "muted", align, opacity: Math.sqrt(opacity) },
  } as const;
}

/** Writes lines of text centred on `at`, and reserves their area. */
function drawCentred(key: string, at: Point, words: readonly Paragraph[], canvas: Canvas): Rect {
  const rect = { x: at.x, y: at.y, width: widestOf(words), height: heightOf(words) };
  canvas.bodies.push(...textBlock(key, at, words));
  reserve(rect, canvas);
  return rect;
}

const drawServer: Painter = (placed, canvas, { opacity }) => {
  const { mark, rect, card } = placed;
  const { m } = canvas;
  const paint = !card ? "card" : card.isLit ? "plain" : "absent";
  // A dimmed card must still hide the ring or the line behind it.
  if (opacity < 1 && !card) canvas.ground.push(box(`${mark.id} backing`, rect, m.corner, { paint: "paper" }));
  canvas.ground.push(box(`${mark.id} card`, card?.rect ?? rect, m.corner, { paint, weight: m.stroke * 0.8, opacity }));
  if (mark.leads && opacity === 1) {
    // In a low picture, a column's head is shorter than its name and role, which the rim must still enclose.
    const textHeight = placed.use === "column head" && mark.role ? (m.title + m.small) * 1.3 : 0;
    const rim = placed.use === "row head" && card ? card.rect : { ...rect, height: Math.max(rect.height, textHeight) };
    canvas.ground.push(box(`${mark.id} leads`, rim, m.corner, { paint: "strong", weight: m.stroke * 2.1 }));
  }
  const icon = (placed.use === "column head" ? drawNameCentred : drawNameAtLeft)(placed, canvas, opacity);
  return { rect, node: rect, icon };
};

/** Draws a server's icon and name on one line, with its role below. Returns the icon's bounds. */
function drawNameCentred({ mark, rect }: Placed<NodeMark>, canvas: Canvas, opacity: number): Rect {
  const { m, say } = canvas;
  const { id, name = id, tint } = mark;
  const styles = styleOfNames(canvas, opacity, "middle");
  const title = paragraph(say(name), styles.name, rect.width - 4);
  const fitted = paragraph(
    say(mark.role),
    styles.role,
    rect.width,
    rect.height >= title[0].height + m.small * 2.5 ? 2 : 1,
  );
  // Omit a role that does not fit. Screen readers still get it from the node's description.
  const role = fitted[0].isWhole ? fitted : paragraph("", styles.role, 0);
  const indent = title[0].width + m.title * 1.3 + 8 < rect.width ? m.title * 1.3 : 0;
  const y = rect.y - role[0].height / 2;
  const icon = { x: rect.x - title[0].width / 2 - 2, y, width: m.title, height: m.title };
  if (indent > 0)
    canvas.bodies.push(
      ...iconShapes(`${id} icon`, mark.icon ?? "server", icon, m.title, iconStyle(mark, opacity, tint)),
    );
  drawCentred(`${id} name`, { x: rect.x + indent / 2, y }, [title], canvas);
  drawCentred(`${id} role`, { x: rect.x, y: y + heightOf([title, role]) / 2 }, [role], canvas);
  return icon;
}

const iconStyle = ({ icon, badge }: NodeMark, opacity: number, tint: string | undefined) =>
  ({ ink: icon && !tint ? "bright" : "tinted", tint, badge, opacity }) as const;

/** Draws a card's name beside or above its contents. Returns the icon's bounds. */
function drawNameAtLeft({ mark, rect, children: [held] }: Placed<NodeMark>, canvas: Canvas, opacity: number): Rect {
  const { m, say } = canvas;
  const { id, name = id, tint } = mark;
  const styles = styleOfNames(canvas, opacity, "start");
  const isStacked = hasNameBeside(mark) || !mark.holds;
  const x = left(rect) + m.padding;
  const room = (held && hasNameBeside(mark) ? left(held.rect) : right(rect)) - m.padding * 0.5 - x;
  const title = paragraph(say(name), styles.name, room);
  const hasIcon = mark.kind === "server" && title[0].width + m.title * 1.25 <= room;
  const indent = hasIcon ? m.title * 1.25 : 0;
  const titleWidth = indent + title[0].width * 1.04 + m.small * 0.5;
  const roleLines = !isStacked ? 1 : clamp(Math.floor((rect.height - title[0].height - 2) / (m.small * 1.22)), 0, 3);
  const isWrapped = m.roleLine > 0 && hasRoleAbove(mark);
  const roleRoom = isStacked || isWrapped ? room : room - titleWidth;
  const fitted = paragraph(say(mark.role), styles.role, roleRoom, Math.max(roleLines, 1));
  // Omit a role that does not fit beside the name. Screen readers still get it from the node's description.
  const role = roleLines > 0 && (isStacked || fitted[0].isWhole) ? fitted : paragraph("", styles.role, room);
  const middle = rect.y + (mark.kind === "store" ? m.band * 0.3 : 0);
  const y = isStacked ? middle - role[0].height / 2 : top(rect) + (m.band + m.padding * 0.7) / 2;
  const below = { x, y: y + heightOf([title, role]) / 2 - (isWrapped ? 1 : 0) };
  const roleAt = isStacked || isWrapped ? below : { x: x + titleWidth, y: y + 1 };
  const icon = { x: x + m.title * 0.5, y, width: m.title, height: m.title };
  canvas.bodies.push(
    ...(hasIcon ? iconShapes(`${id} icon`, mark.icon ?? "server", icon, m.title, iconStyle(mark, opacity, tint)) : []),
    ...textBlock(`${id} name`, { x: x + indent, y }, [title]),
    ...textBlock(`${id} role`, roleAt, [role]),
  );
  const width = isStacked ? Math.max(titleWidth, role[0].width) : titleWidth + (isWrapped ? 0 : role[0].width);
  const height = isStacked ? heightOf([title, role]) : m.title;
  const centre = isStacked ? middle : y;
  const area = {
    x: x + (room - m.padding) / 2,
    y: centre,
    width: room - m.padding,
    height: m.title * (isStacked ? 2.4 : 1),
  };
  reserve({ x: x + width / 2, y: centre, width, height }, canvas, area);
  if (isWrapped)
    reserve({ x: x + role[0].width / 2, y: below.y, width: role[0].width, height: m.small }, canvas, {
      ...area,
      y: below.y,
    });
  return icon;
}

const drawStore: Painter = (placed, canvas, { opacity }) => {
  const { mark, rect, card } = placed;
  const { m, say } = canvas;
  const { id, name = id } = mark;
  const lid = m.band * (placed.use === "column head" ? 0.5 : 0.84);
  const look = { paint: "card", weight: m.stroke * 0.8, opacity } as const;
  canvas.ground.push(...cylinderShapes(id, card?.rect ?? rect, lid, look, "plain"));
  if (hasNameBeside(mark) || placed.use === "row head")
    return { rect, node: rect, icon: drawNameAtLeft(placed, canvas, opacity) };
  const styles = styleOfNames(canvas, opacity, "middle");
  const title = paragraph(say(name), styles.name, rect.width - m.padding);
  const role = paragraph(say(mark.role), styles.role, rect.width - m.padding);
  const below = mark.holds || heightOf([title, role]) > rect.height - lid ? [] : [role];
  const y = mark.holds ? top(rect) + m.band * 1.42 : rect.y + lid / 2 - 2;
  const icon = drawCentred(`${id} name`, { x: rect.x, y }, [title, ...below], canvas);
  // The name takes the only line above a store's contents, so the role goes on the cylinder's top.
  if (mark.holds && role[0].isWhole) drawCentred(`${id} role`, { x: rect.x, y: top(rect) + lid / 2 }, [role], canvas);
  return { rect, node: rect, icon };
};

/** Draws a person. The name is beside the figure, or below it if the person has a screen or heads a column. */
const drawPerson: Painter = ({ mark, rect, use, children: [held] }, canvas, { opacity }) => {
  const { m, say } = canvas;
  const { id, name = id, tint, badge } = mark;
  const isUpright = !held && (mark.nameAt === "below" || use === "column head");
  const styles = styleOfNames(canvas, opacity, held || isUpright ? "middle" : "start");
  const size = Math.min(
    m.figure,
    isUpright ? Math.max(rect.height - m.title * 2.3, m.title) : rect.width * (mark.face ? 0.38 : 0.3),
  );
  const x = isUpright ? rect.x : held && held.rect.x < rect.x ? right(rect) - size * 0.6 : left(rect) + size * 0.55;
  const figure = {
    x,
    y: rect.y - (isUpright ? m.title * 1.15 : held ? m.title * 0.6 : 0),
    width: size,
    height: size + 3,
  };
  const ink = tint === undefined ? "bright" : "tinted";
  canvas.bodies.push(
    ...(mark.face
      ? faceShapes(`${id} face`, mark.face, mark.mood, figure, size).map((shape) => fadeShape(shape, opacity))
      : iconShapes(`${id} figure`, mark.figure ?? "person", figure, size, { ink, tint, opacity })),
  );
  canvas.occupied.push({ rect: figure, cost: 1 });
  if (held) {
    const screen = inflateRect(held.rect, m.padding * 0.7);
    const width = Math.max(m.figure * 1.55, m.nameWidth * 0.56);
    const label = { x, y: bottom(figure) + m.title * 0.6, width, height: m.title };
    canvas.ground.push(box(`${id} screen`, screen, m.corner * 1.2, { paint: "hollow", weight: m.stroke * 1.4 }));
    canvas.bodies.push(...textBlock(`${id} name`, label, [paragraph(say(name), styles.name, label.width)]));
    reserve(boundsOf([figure, label]), canvas);
    return { rect: screen, node: rect, icon: figure };
  }
  const iconAt = { x: right(figure) + size * 0.45, y: figure.y };
  if (mark.icon)
    canvas.bodies.push(...iconShapes(`${id} icon`, mark.icon, iconAt, size * 0.9, { ink, tint, badge, opacity }));
  const start = right(figure) + m.padding * 0.4 + (mark.icon ? size * 0.9 : 0);
  const room = isUpright ? rect.width : right(rect) - start;
  const role = paragraph(say(mark.role), styles.role, room, isUpright ? 1 : 2);
  // Below a figure, a role that does not fit is reduced to its last word: “sees nothing” becomes “nothing”.
  const lastWord = () => paragraph(say(mark.role).split(" ").at(-1) ?? "", styles.role, room);
  const words = [paragraph(say(name), styles.name, room), role[0].isWhole || !isUpright ? role : lastWord()];
  if (isUpright) {
    drawCentred(`${id} name`, { x, y: bottom(figure) + heightOf(words) / 2 }, words, canvas);
    // Arrows end outside the words.
    const reach = Math.max(widestOf(words) / 2 + 4, size * 0.7);
    const whole = fromEdges(x - reach, top(figure), x + reach, bottom(figure) + m.title * 2.3);
    return { rect: whole, node: rect, icon: figure, outline: whole };
  }
  canvas.bodies.push(...textBlock(`${id} name`, { x: start, y: rect.y }, words));
  const reach = heightOf(words) / 2;
  const label = fromEdges(right(figure) + 4, rect.y - reach, start + widestOf(words), rect.y + reach);
  const area = fromEdges(left(label), top(figure), right(rect), bottom(figure));
  reserve(label, canvas, area);
  const outline = inset(boundsOf([figure, label]), [0, 0, -m.padding / 2, 0]);
  // Include the name in the bounds, so that arrows from the head of a row do not cross it.
  const whole = boundsOf([figure, area]);
  return { rect: use === "row head" ? whole : figure, node: whole, icon: figure, outline };
};

const drawDisc: Painter = ({ mark, rect: area }, canvas, around) => {
  const { m, say } = canvas;
  const { opacity } = around;
  const { id, name = id, tint } = mark;
  const size = Math.min(area.width, area.height, m.disc * 1.1 * (mark.size ?? 1));
  const paint = opacity < 1 ? "absent" : tint === undefined ? "plain" : "solid";
  const ink = ({ absent: "muted", plain: "bright", solid: "inverse" } as const)[paint];
  const title = paragraph(say(name), { size: m.body, bold: true, ink }, m.personWidth * 1.3);
  const rect = { ...area, width: Math.max(size, title[0].width + (name.length > 2 ? 8 : 0)), height: size };
  canvas.bodies.push(
    pill(`${id} body`, rect, { paint, tint, weight: m.stroke }),
    ...textBlock(`${id} name`, rect, [title]),
  );
  if (mark.leads && opacity === 1)
    canvas.bodies.push(pill(`${id} leads`, inflateRect(rect, 4), { paint: "strong", weight: m.stroke * 2.2 }));
  const rim = inflateRect(rect, mark.leads || mark.timer !== undefined ? 7 : 2);
  canvas.occupied.push({ rect: inflateRect(rim, -3), cost: 3 });
  canvas.deferred.push(() => drawDiscNote(mark, rim, canvas, around));
  return { rect: inflateRect(rect, 3), node: rect, icon: rect, isRound: true };
};

/** Draws the icon, the role and the votes of a disc. */
function drawDiscNote(mark: NodeMark, rim: Rect, canvas: Canvas, { opacity, orbit }: Surroundings): void {
  const { m, say } = canvas;
  const { id, tint, votes } = mark;
  const role = paragraph(
    say(mark.role),
    { size: m.small, ink: mark.leads ? "bright" : "muted" },
    Math.max(m.personWidth * 0.95, 104),
    3,
  );
  const pips = votes && opacity === 1 ? pipsSize(votes.needs, m) : { width: 0, height: 0 };
  const indent = mark.icon ? m.title * 1.3 : 0;
  const height = Math.max(role[0].height, mark.icon ? m.title : 0);
  const note = placeNote(
    { width: Math.max(role[0].width + indent, pips.width), height: height + pips.height },
    rim,
    orbit,
    canvas,
  );
  if (note && note.width > 0) {
    const at = { x: note.x + indent / 2, y: top(note) + height / 2 };
    const iconAt = { x: at.x - role[0].width / 2 - indent / 2 - 1, y: at.y };
    canvas.bodies.push(
      ...(mark.icon
        ? iconShapes(`${id} icon`, mark.icon, iconAt, m.title * 0.9, iconStyle(mark, opacity, undefined))
        : []),
      ...textBlock(`${id} role`, at, [role]),
      ...(votes && pips.width > 0
        ? pipShapes(`${id} votes`, { x: note.x, y: bottom(note) - pips.height / 2 }, votes, tint, m)
        : []),
    );
    reserve(note, canvas);
  }
}

/** Finds a free position beside a disc, on the outside of its ring if possible. */
function placeNote(size: Size, rim: Rect, orbit: Rect | undefined, canvas: Canvas): Rect | undefined {
  const dx = orbit ? (rim.x - orbit.x) / orbit.width : 0;
  const dy = orbit ? (rim.y - orbit.y) / orbit.height : 1;
  const beside = (side: number): Point => ({ x: rim.x + side * ((rim.width + size.width) / 2 + 5), y: rim.y });
  const over = (side: number, shift: number): Point => ({
    x: clamp(
      rim.x + shift * Math.max(size.width - rim.width, 0) * 0.5,
      size.width / 2 + 2,
      canvas.stage.width - size.width / 2 - 2,
    ),
    y: rim.y + side * ((rim.height + size.height) / 2 + 1),
  });
  const outward = dx < -0.01 ? -1 : 1;
  const vertical = dy < 0 ? -1 : 1;
  const isAtSide = Math.abs(dx) > 0.2;
  const places = [
    ...(isAtSide ? [beside(outward), over(vertical, outward)] : [over(vertical, 0), beside(outward)]),
    over(-vertical, isAtSide ? outward : 0),
    beside(-outward),
  ];
  const spots = places.map((at, rank) => ({ ...at, ...size, cost: rank * 2 }));
  return placeLabel(
    spots.filter((spot) => overlap(spot, rim) === 0),
    canvas,
  );
}
