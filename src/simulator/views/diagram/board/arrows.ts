// Draws a diagram's arrows along their *routes* (polylines), and positions each arrow's rounded label (its *pill*)
// where it covers as little as possible. A *mark* is an element of the diagram, such as a node or a cell.
import { clamp, roundToHundredth, sum } from "#base/numbers";
import {
  distance,
  inflateRect,
  lerpPoint,
  type Point,
  type Rect,
  rectContains,
  type Size,
  straightCurve,
} from "../../draw/geometry";
import { measureText } from "../../draw/text-metrics";
import { arrow, type PathShape, pill, type Shape, text } from "../shapes";
import { type Canvas, CARD_COST, failureBadge, type LineStyle, numberBadge, routeKey, type Subject } from "./canvas";
import type { BoardArrow, MarkContent, RouteStyle } from "./contract";
import { distanceToRoutes, lossShare } from "./crosses";
import { directRoute } from "./curves";
import { iconShapes, iconWidth, isPicture, shieldShapes } from "./icons";
import type { Metrics } from "./metrics";
import { boundsOf, fromEdges, keepWithin, left, overlap } from "../../draw/rects";
import { findRoute, lengthOf, pointOnRoute, type Route, routeUpTo, segmentsOf } from "./router";
import { type Choice, chooseSpot, mergedLabel, placeLabel, type Spot } from "../../draw/labels";

const CORNER = 10;
/** A pill is left out if it would cover other things with more than this share of its area. */
export const COVER_MAX = 0.2;

/** Returns the default route style between two marks, which depends on the containers that they are in. */
export function routeStyleOf(a: Subject | undefined, b: Subject | undefined): RouteStyle {
  const styles = [a?.routing, b?.routing];
  if (styles.every((style) => style === "arch")) return "arch";
  if (styles.every((style) => style === "side")) return "side";
  const shared = (["bow", "straight", "fan"] as const).find((style) => styles.includes(style));
  return shared ?? (styles.includes("arch") ? "flow" : "around");
}

interface RouteOptions {
  readonly style?: RouteStyle | undefined;
  /** A cut link needs room for its cross. */
  readonly isCut?: boolean;
}

/** Returns the route between two named marks. A route around other marks is the same in both directions. */
export function routeBetween(from: string, to: string, canvas: Canvas, options: RouteOptions = {}): Route | undefined {
  const a = canvas.subjects.get(from);
  const b = canvas.subjects.get(to);
  if (!a || !b) return undefined;
  const { style = routeStyleOf(a, b), isCut = false } = options;
  if (style !== "around") return directRoute(a, b, style, canvas.m);
  if (from > to) return routeBetween(to, from, canvas, options)?.toReversed();
  // Crossing a node's card costs nothing if the route begins or ends in it. A route from cell to cell may also pass
  // between the cells of other cards. Any other route must avoid cards, or it would seem to involve their nodes.
  const joinsCells = a.isValue && b.isValue;
  const obstacles = canvas.obstacles
    .filter(({ rect }) => ![a.rect, a.node, b.rect, b.node].includes(rect))
    .map((obstacle) => (joinsCells && obstacle.cost === CARD_COST ? { ...obstacle, cost: 0.5 } : obstacle));
  const { clearance } = canvas.m;
  return findRoute({
    from: a.rect,
    to: b.rect,
    obstacles,
    stage: canvas.stage,
    clearance,
    shortest: clearance * (isCut ? 3.3 : 1.3),
    crossesHalfway: canvas.m.favoursMessages,
  });
}

/** Draws a route as a line with rounded corners. */
export function routeShape(key: string, route: Route, stroke: LineStyle, corner = CORNER): PathShape {
  const format = ({ x, y }: Point): string => `${roundToHundredth(x)} ${roundToHundredth(y)}`;
  const towards = (from: Point, to: Point): Point =>
    lerpPoint(from, to, Math.min(corner / (distance(from, to) || 1), 0.5));
  const commands = route.map((point, index) => {
    const before = route[index - 1];
    const after = route[index + 1];
    if (!before || !after || corner === 0) return `${before ? "L" : "M"}${format(point)}`;
    return `L${format(towards(point, before))}Q${format(point)} ${format(towards(point, after))}`;
  });
  return { kind: "path", key, d: commands.join(""), x: 0, y: 0, scale: 1, route, corner, ...stroke };
}

export function arrowShapes(key: string, route: Route, { dotted = false, ...stroke }: LineStyle): readonly Shape[] {
  const length = lengthOf(route) || 1;
  const shaft = routeUpTo(route, 1 - (5 + 2 * stroke.weight) / length);
  const head = straightCurve(pointOnRoute(route, 1 - 9 / length), pointOnRoute(route, 1 - 2 / length));
  return [routeShape(key, shaft, { ...stroke, dotted }), arrow(`${key} head`, head, stroke)];
}

/** Marks a route as occupied, so that later pills avoid it and especially its arrowhead. */
export function occupyRoute(route: Route, { occupied }: Canvas, hasHead = true): void {
  for (const [a, b] of segmentsOf(route)) {
    // Split a long diagonal into pieces, because its bounding box would cover far more than the line does.
    const pieces = clamp(Math.ceil(Math.min(Math.abs(a.x - b.x), Math.abs(a.y - b.y)) / 20), 1, 12);
    for (let piece = 0; piece < pieces; piece++) {
      const p = lerpPoint(a, b, piece / pieces);
      const q = lerpPoint(a, b, (piece + 1) / pieces);
      occupied.push({ rect: inflateRect(fromEdges(p.x, p.y, q.x, q.y), 2), cost: 0.05 });
    }
  }
  const head = pointOnRoute(route, 1 - 7 / (lengthOf(route) || 1));
  if (hasHead) occupied.push({ rect: { x: head.x, y: head.y, width: 14, height: 14 }, cost: 0.9 });
}

export function pillSize({ text: words = "", icon, badge }: MarkContent, m: Metrics): Size {
  if (icon && isPicture(icon)) return { width: iconWidth(icon, m.pill * 1.6), height: m.pill * 1.6 };
  const height = m.pill * (icon && badge !== undefined ? 1.35 : 1);
  const indent = icon || badge !== undefined ? height * 0.85 : 0;
  return {
    width: words === "" ? height : measureText(words, { size: m.small, bold: true }) + m.pill * 0.7 + indent,
    height,
  };
}

/** Draws a pill: filled with its tint if it shows a value, and otherwise as an outline. */
export function pillShapes(key: string, content: MarkContent, rect: Rect, m: Metrics, opacity = 1): readonly Shape[] {
  const { text: words = "", tint, icon, badge } = content;
  if (icon && isPicture(icon)) return iconShapes(key, icon, rect, rect.height, { ink: "tinted", tint, opacity });
  const isUntinted = tint === undefined;
  const paint = isUntinted ? "hollow" : "solid";
  const ink = isUntinted ? "bright" : "inverse";
  const iconAt = { x: words === "" ? rect.x : left(rect) + rect.height * 0.58, y: rect.y };
  const textAt = { x: rect.x + (icon || badge !== undefined ? rect.height * 0.42 : 0), y: rect.y };
  return [
    pill(`${key} edge`, inflateRect(rect, 2), { paint: "paper", opacity }),
    pill(`${key} pill`, rect, { paint, tint, weight: m.stroke * 0.8, opacity }),
    ...(icon ? iconShapes(`${key} icon`, icon, iconAt, rect.height * 0.72, { ink, tint, badge, opacity }) : []),
    ...(!icon && badge !== undefined ? numberBadge(`${key} badge`, iconAt, badge, m, opacity) : []),
    text(`${key} text`, textAt, words, { ink, size: m.small, bold: true, opacity }),
  ];
}

/** A position for a pill, which stands for this share of its route. */
type Berth = Choice<Spot & { readonly share: number }>;

interface BerthOptions {
  /** The preferred and the furthest position, as shares of the route. */
  readonly wanted?: number;
  readonly last?: number;
  readonly staysOnRoute?: boolean;
  /** Multiplies the distance at which places beside the route are tried. */
  readonly spread?: number;
  /** Other routes, to which a label that is nearer would seem to belong. */
  readonly rivals?: readonly Route[];
  /** The routes that the pill should not hide. */
  readonly exposed?: readonly Route[];
}

const CONFUSION_COST = 3;
const HIDDEN_ROUTE_COST = 2;
/** The price of a label that lies wholly on a card, even on a blank part. */
const ON_CARD_COST = 6;

/** Counts the routes that pass under a pill, which is treated as a row of discs. */
function countHidden({ x, y, width, height }: Rect, routes: readonly Route[]): number {
  const spine = Math.max(width - height, 0);
  const steps = Math.ceil((2 * spine) / height) || 1;
  const centres = Array.from({ length: steps + 1 }, (_, step) => ({ x: x + spine * (step / steps - 0.5), y }));
  return routes.filter((route) => centres.some((centre) => distanceToRoutes(centre, [route]) < height / 2)).length;
}

/** Returns the share of a label that lies on cards and props. */
export const shareOnCards = (label: Rect, { obstacles }: Canvas): number =>
  sum(obstacles.map(({ rect, cost }) => (cost === CARD_COST ? overlap(rect, label) : 0))) /
  (label.width * label.height);

const boundsOfRoute = (route: Route, size: Size): Rect => boundsOf(route.map(({ x, y }) => ({ x, y, ...size })));

/** Finds the best position for a pill, on its route or beside it. */
export function findBerth(route: Route, size: Size, canvas: Canvas, options: BerthOptions = {}): Berth {
  const { wanted = 0.5, last = 0.9, staysOnRoute = false, spread = 1, rivals = [], exposed = [] } = options;
  const steps = clamp(Math.round(lengthOf(route) / 8), 4, 32);
  const dx = size.width / 2 + 9 + (spread - 1) * 22;
  const dy = (size.height / 2 + 7) * spread;
  const { favoursMessages } = canvas.m;
  // A pill on a short route would hide it.
  const isShort = lengthOf(route) < size.height * (favoursMessages ? 2.8 : 2);
  const beside = isShort ? 0 : 0.45;
  const offsets = [
    [0, 0, isShort ? 1.5 : 0],
    [dx, 0, beside],
    [-dx, 0, beside],
    [0, -dy, beside],
    [0, dy, beside],
  ] as const;
  const spots: Berth["spot"][] = [];
  for (let step = 0; step <= steps; step++) {
    const share = 0.1 + ((last - 0.1) * step) / steps;
    const point = pointOnRoute(route, share);
    for (const [across, down, aside] of staysOnRoute ? offsets.slice(0, 1) : offsets) {
      const { x, y, width, height } = keepWithin({ x: point.x + across, y: point.y + down, ...size }, canvas.stage, 2);
      spots.push({ x, y, width, height, share, cost: Math.abs(share - wanted) + aside });
    }
  }
  const reach = inflateRect(boundsOfRoute(route, size), Math.max(dx, dy));
  const occupied = canvas.occupied.filter(({ rect }) => overlap(rect, reach) > 0);
  const blind = { spot: { ...pointOnRoute(route, wanted), ...size, share: wanted }, covers: 1, hidesText: true };
  const nearby = exposed.filter((other) => overlap(boundsOfRoute(other, size), reach) > 0);
  const rate = (spot: Rect): number =>
    (favoursMessages ? shareOnCards(spot, canvas) * ON_CARD_COST : 0) +
    (distanceToRoutes(spot, rivals) < distanceToRoutes(spot, [route]) - 2 ? CONFUSION_COST : 0) +
    countHidden(spot, nearby) * HIDDEN_ROUTE_COST;
  return (
    chooseSpot(spots, { occupied }, favoursMessages || rivals.length + nearby.length > 0 ? rate : undefined) ?? blind
  );
}

function isDirect(route: Route, { obstacles }: Canvas): boolean {
  const lines = segmentsOf(route).map(([a, b]) => inflateRect(fromEdges(a.x, a.y, b.x, b.y), 0.5));
  const crosses = obstacles.some(
    ({ rect, cost }) => cost >= CARD_COST && !touchesEnd(rect, route) && lines.some((one) => overlap(one, rect) > 2),
  );
  const { width, height } = boundsOf([0, 1].map((share) => ({ ...pointOnRoute(route, share), width: 0, height: 0 })));
  return !crosses && route.length <= 5 && lengthOf(route) < (width + height) * 1.3;
}

const touchesEnd = (rect: Rect, route: Route): boolean =>
  [0, 1].some((share) => rectContains(inflateRect(rect, 1), pointOnRoute(route, share)));

function lineStyleOf({ state, tint, weight }: BoardArrow, m: Metrics): LineStyle {
  const isQuiet = tint !== undefined || state === "context" || weight === "thin";
  return {
    paint: state === "broken" ? "failed" : isQuiet ? "line" : "strong",
    tint,
    weight: m.stroke * (weight === "thick" ? 3.4 : weight === "thin" || state === "context" ? 1 : tint ? 1.8 : 1.4),
    opacity: state === "context" || (state === "pending" && weight === "thin") ? 0.55 : 1,
    dotted: state === "pending",
  };
}

/** Draws one branch of an arrow, and returns the part of its route that is drawn. */
function drawBranch(key: string, mark: BoardArrow, whole: Route, canvas: Canvas): Route {
  const { m } = canvas;
  const { state } = mark;
  const length = lengthOf(whole) || 1;
  const others = [...canvas.arrowRoutes.values()].filter((other) => other !== whole);
  const share = state === "lost" ? lossShare(whole, others, m) : 1;
  const route = routeUpTo(whole, state === "refused" ? 1 - (m.pill * 0.85) / length : share);
  const look = lineStyleOf(mark, m);
  const hasHead = !mark.headless && state !== "lost";
  canvas.bodies.push(...(hasHead ? arrowShapes(key, route, look) : [routeShape(key, route, look)]));
  occupyRoute(route, canvas, hasHead);
  const shield = { ...pointOnRoute(whole, 1 - (m.pill * 0.3) / length), width: m.pill, height: m.pill };
  const spot = { ...pointOnRoute(route, state === "lost" ? 1 : 0.5), width: m.pill, height: m.pill };
  if (state === "refused") canvas.bodies.push(...shieldShapes(key, shield, m.pill * 1.1));
  if (state === "lost") {
    canvas.bodies.push(...failureBadge(`${key} lost`, spot, m));
    canvas.crosses.push(spot);
  }
  const rect = state === "refused" ? shield : state === "lost" ? spot : inflateRect(spot, -m.pill * 0.3);
  if (state === "refused" || state === "lost") canvas.occupied.push({ rect, cost: 2 });
  canvas.subjects.set(mark.id, { rect, node: rect, isOpen: true });
  return route;
}

/** Draws the line of an arrow that stays on screen. Returns the route on which its label goes, if it is drawn. */
function drawArrow(mark: BoardArrow, canvas: Canvas): Route | undefined {
  const ends = typeof mark.to === "string" ? [mark.to] : mark.to;
  // All branches are routed before any becomes an obstacle, so that they share their stem.
  const branches = ends.flatMap((to) => {
    const route = routeBetween(mark.from, to, canvas, { style: mark.route });
    return route && (!mark.optional || isDirect(route, canvas)) ? [{ to, route }] : [];
  });
  const drawn = branches.map(({ to, route }) => {
    canvas.arrowRoutes.set(routeKey(mark.from, to), route);
    for (const [a, b] of segmentsOf(route))
      if (a.x === b.x || a.y === b.y)
        canvas.obstacles.push({ rect: inflateRect(fromEdges(a.x, a.y, b.x, b.y), 3), cost: 6 });
    return drawBranch(`arrow ${mark.id} ${typeof mark.to === "string" ? "" : to}`, mark, route, canvas);
  });
  return drawn.toSorted((a, b) => lengthOf(b) - lengthOf(a))[0];
}

/** Draws the arrows' lines, and returns the route for each label. Lost ones go last, so that their crosses fit in. */
export function drawArrows(arrows: readonly BoardArrow[], canvas: Canvas): ReadonlyMap<BoardArrow, Route> {
  const ordered = arrows.toSorted((a, b) => Number(a.state === "lost") - Number(b.state === "lost"));
  const routes = new Map(ordered.map((mark) => [mark, drawArrow(mark, canvas)]));
  return new Map(
    arrows.flatMap((mark) => {
      const route = routes.get(mark);
      return route ? [[mark, route] as const] : [];
    }),
  );
}

/** Writes a lost message's label beside its cross. A pill would make it seem to be still in flight. */
function drawLoss(id: string, words: string, route: Route, canvas: Canvas): void {
  const { m } = canvas;
  const { x, y } = pointOnRoute(route, 1);
  const width = measureText(words, { size: m.small, bold: true });
  const dx = (m.pill + width) / 2 + 2;
  const dy = (m.pill + m.small) / 2 + 1;
  const spots = [
    { x: x + dx, y },
    { x, y: y + dy },
    { x, y: y - dy },
    { x: x - dx, y },
  ].map((at) => ({ ...at, width, height: m.small }));
  const rect = placeLabel(spots, canvas);
  if (rect) canvas.bodies.push(text(`arrow ${id} text`, rect, words, { size: m.small, bold: true }));
}

/** Labels the arrows. Equal labels whose arrows lie too close together to tell apart are merged into one. */
export function drawArrowLabels(arrows: ReadonlyMap<BoardArrow, Route>, canvas: Canvas, isLive = false): void {
  const labelled = [...arrows].filter(([mark]) => (mark.text ?? mark.icon ?? mark.badge) !== undefined);
  for (const [mark, route] of labelled) {
    const twins = labelled.filter(
      ([other, way]) =>
        (["text", "icon", "badge", "tint", "state"] as const).every((key) => other[key] === mark[key]) &&
        [0, 1].every((end) => distance(pointOnRoute(way, end), pointOnRoute(route, end)) < canvas.m.pill),
    );
    const words = mark.text === undefined ? "" : mergedLabel(canvas.say(mark.text), twins.length);
    if (twins[0]?.[0] === mark) drawArrowLabel(mark, words, route, canvas, isLive);
  }
}

/**
 * Draws the label of an arrow, unless it would hide other text. The callout then points at the label. In free play a
 * pill is a message that can be clicked, so an arrow's label is then plain text.
 */
function drawArrowLabel(mark: BoardArrow, words: string, route: Route, canvas: Canvas, isLive: boolean): void {
  // A faint arrow's label is an outline, because dark text on a dimmed fill is hard to read.
  const content = { ...mark, text: words, tint: mark.state === "context" ? undefined : mark.tint };
  if (mark.state === "lost" && mark.icon === undefined) return drawLoss(mark.id, words, route, canvas);
  const isPlain = isLive && words !== "";
  const { width, height } = pillSize(content, canvas.m);
  const isBare = isPlain && (mark.icon ?? mark.badge) === undefined;
  const size = isBare ? { width: width - canvas.m.pill * 0.6, height: height * 0.6 } : { width, height };
  const rivals = [...canvas.arrowRoutes.values()];
  // A pill may lie on its own arrow, unless that is dotted and would be hard to follow.
  const exposed = rivals.filter(
    (other) => mark.state === "pending" || distanceToRoutes(pointOnRoute(route, 0.5), [other]) > 1,
  );
  const near = findBerth(route, size, canvas, { rivals, exposed });
  const { spot: rect, hidesText } = near.hidesText
    ? findBerth(route, size, canvas, { rivals, exposed, spread: 2 })
    : near;
  if (hidesText) return;
  canvas.obstacles.push({ rect, cost: 6 });
  const key = `arrow ${mark.id}`;
  const shapes = pillShapes(key, isPlain ? { ...content, tint: undefined } : content, rect, canvas.m);
  canvas.bodies.push(...shapes.filter((shape) => !isPlain || shape.key !== `${key} pill`));
  canvas.occupied.push({ rect, cost: 2 });
  if (mark.state !== "refused" && mark.state !== "lost") canvas.subjects.set(mark.id, { rect, node: rect });
}
