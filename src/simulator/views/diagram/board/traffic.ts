// Draws the in-flight messages of a diagram. Each is a rounded label (a *pill*) on a path (its *route*), which is solid
// behind it and dotted ahead of it. The messages that the current caption is about form the *wave*. Any other message
// shrinks to a dot if it is routine or its label does not fit.
import { getOrInsert } from "#base/maps";
import { packetKey } from "#simulator/kernel/timing";
import { allLinks, cutOn, isCut, isRunning, type Link, type Packet } from "#simulator/kernel/world";
import { distanceToRect, inflateRect, lerp, type Point, type Rect, rectContains } from "../../draw/geometry";
import { messageLabel } from "../message-label";
import type { MessageDot, WaveShapes } from "../pose";
import type { DiagramSource } from "../diagram";
import { disc, pill as pillShape, type Shape, text } from "../shapes";
import type { Cues, Staging } from "../staging";
import {
  arrowShapes,
  COVER_MAX,
  findBerth,
  occupyRoute,
  pillShapes,
  pillSize,
  routeBetween,
  routeShape,
  routeStyleOf,
} from "./arrows";
import { type Canvas, CELL_COST, type LineStyle, routeKey, TEXT_COST } from "./canvas";
import type { Board, BoardMessage } from "./contract";
import { clearShare } from "./crosses";
import { present } from "./draw";
import { type Metrics, zoomMetrics } from "./metrics";
import { left, overlap, top } from "../../draw/rects";
import { keepRight, pointOnRoute, type Route, routeUpTo } from "./router";
import type { Obstacle } from "../../draw/labels";

export interface Traffic {
  readonly board: Board;
  readonly source: DiagramSource;
  readonly canvas: Canvas;
  /** The obstacles other than arrows. Links avoid only these, so that their routes stay the same from step to step. */
  readonly fixtures: readonly Obstacle[];
}

export interface Journey {
  readonly packet: Packet<unknown>;
  readonly look: BoardMessage & { readonly from: string; readonly to: string };
  readonly route: Route;
  /** Whether its link is cut. */
  readonly isBlocked: boolean;
  /** Whether one of the arrows that the simulation draws already represents the message. */
  readonly hasArrow: boolean;
  /** Whether the message starts at a cell or has an icon. Such a message usually matters most, so it stays visible. */
  readonly carriesValue: boolean;
}

/** Messages on a cut link wait before this fraction of the route, short of the cross. */
const BEFORE_CUT = 0.4;
/** A pill grows and shrinks over this share of its route. */
const GROWTH = 0.22;
const SPREAD_MAX = 6;
/** In a wave of more messages than this, or one that has been delivered, identical labels are shown only once. */
const NAMED_WAVE_MAX = 3;
const PIP = { width: 10, height: 10 };

/** Returns the mark at which a node's messages start and end by default. */
const portOf = (node: string, { subjects }: Canvas): string => (subjects.has(`${node} now`) ? `${node} now` : node);

/** Returns the route of the link between two nodes, which is the same in both directions. */
export function linkRoute(from: string, to: string, traffic: Traffic): Route | undefined {
  if (from > to) return linkRoute(to, from, traffic)?.toReversed();
  const { source, fixtures } = traffic;
  const canvas = { ...traffic.canvas, obstacles: [...fixtures] };
  return routeBetween(portOf(from, canvas), portOf(to, canvas), canvas, {
    isCut: cutOn(source.world, [from, to]) !== undefined,
  });
}

export const hasCard = ({ look }: Journey, { carded }: Canvas): boolean => carded.has(routeKey(look.from, look.to));

export const linksOf = ({ connected, nodes }: DiagramSource): readonly Link[] => connected ?? allLinks(nodes);

/** Routing more links than this, only to place a cross, would slow the layout down. */
const ROUTED_LINKS_MAX = 10;

const isBesideLogs = (from: string, to: string, { subjects }: Canvas): boolean =>
  [from, to].every((end) => subjects.get(end)?.routing === "side");

/**
 * Returns the arrows and the other links. Idle links count too, so that a cross stays put as messages come and go,
 * except in the margin of a set of logs, which has no room to avoid them all.
 */
function linesBeside(from: string, to: string, traffic: Traffic): readonly Route[] {
  const { source, canvas } = traffic;
  const countsIdle = linksOf(source).length <= ROUTED_LINKS_MAX && !isBesideLogs(from, to, canvas);
  const links = linksOf(source)
    .filter((link) => countsIdle || canvas.carded.has(routeKey(...link)) || cutOn(source.world, link))
    .filter((link) => !(link.includes(from) && link.includes(to)));
  return [...canvas.arrowRoutes.values(), ...links.map((link) => linkRoute(...link, traffic) ?? [])];
}

const CROSS_SHARES = [0.5, 0.7, 0.8, 0.9, 0.3];
const CENTRAL_SHARES = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2];

/**
 * Returns where a cut link's cross goes: the middle, unless it would touch another line, hide text or seem to mark a
 * third node there.
 */
export function crossShare(from: string, to: string, route: Route, traffic: Traffic): number {
  if (from > to) return 1 - crossShare(to, from, route.toReversed(), traffic);
  const { canvas, source } = traffic;
  // In free play the cross is also a button, which must above all keep clear of text and nodes.
  const lines = source.live ? [] : linesBeside(from, to, traffic);
  // Beside a set of logs, the links converge towards their ends.
  if (isBesideLogs(from, to, canvas)) return clearShare(route, CENTRAL_SHARES, lines, canvas.m);
  const gap = (nodes: readonly string[], at: Point): number =>
    Math.min(
      ...nodes
        .flatMap((node) => canvas.subjects.get(portOf(node, canvas)) ?? [])
        .map(({ node }) => distanceToRect(node, at)),
    );
  const others = source.nodes.filter((node) => node !== from && node !== to);
  const hidesText = (at: Point): boolean =>
    source.live === true &&
    traffic.fixtures.some(({ rect, cost }) => cost >= TEXT_COST && distanceToRect(rect, at) < canvas.m.pill / 2);
  const isClear = (at: Point): boolean =>
    !hidesText(at) && gap(others, at) > Math.min(1.5 * gap([from, to], at), 2 * canvas.m.pill);
  const preferred = CROSS_SHARES.filter((share) => isClear(pointOnRoute(route, share)));
  return clearShare(route, [...preferred, ...CENTRAL_SHARES], lines, canvas.m);
}

/** A message on a cut link follows the link itself, shortened so that the cross is not in its first half. */
function blockedRoute({ from, to }: Packet<unknown>, traffic: Traffic): Route | undefined {
  const route = linkRoute(from, to, traffic);
  return route && routeUpTo(route, Math.min(2 * crossShare(from, to, route, traffic), 1));
}

/** Whether the board's arrow between two marks only shows a connection, and so cannot stand for a message. */
const isBareLink = (from: string, to: string, { board, canvas }: Traffic): boolean =>
  canvas.m.favoursMessages &&
  present(board.arrows).some(
    (arrow) => arrow.from === from && arrow.to === to && arrow.state === "context" && arrow.text === undefined,
  );

export function journeyOf(packet: Packet<unknown>, traffic: Traffic): Journey | undefined {
  const { canvas } = traffic;
  const { presenter, world } = traffic.source;
  const { term, tint } = presenter.message(packet.message);
  const own = traffic.board.message?.(packet.message, packet.from, packet.to, packet.id) ?? {};
  if (own.hidden) return undefined;
  const isBlocked = isCut(world, packet.from, packet.to);
  const isOnLink = isBlocked && !own.keepsEnds;
  const isMark = (id: string | undefined): id is string => id !== undefined && canvas.subjects.has(id) && !isOnLink;
  const from = isMark(own.from) ? own.from : portOf(packet.from, canvas);
  const to = isMark(own.to) ? own.to : portOf(packet.to, canvas);
  const look = {
    ...own,
    tint: own.tint ?? tint,
    text: canvas.say(own.text ?? messageLabel(packet, presenter)),
    from,
    to,
  };
  const carriesValue = !own.quiet && ((own.from ?? packet.from) !== packet.from || own.icon !== undefined);
  const given = isOnLink ? blockedRoute(packet, traffic) : canvas.arrowRoutes.get(routeKey(from, to));
  if (given) {
    const hasArrow = !isBlocked && !isBareLink(from, to, traffic);
    return { packet, look, isBlocked, hasArrow, carriesValue, route: given };
  }
  const style = own.route ?? routeStyleOf(canvas.subjects.get(from), canvas.subjects.get(to));
  const route = routeBetween(from, to, canvas, { style });
  // Messages that carry values stay on the centre line, unless two must pass each other. Others keep to the right.
  const isOncoming = (other: Packet<unknown>): boolean =>
    other.from === packet.to && other.to === packet.from && presenter.message(other.message).term === term;
  const isValue = isMark(own.from) || own.tint !== undefined;
  const isTwoWay = style === "around" || (style === "straight" && !isValue);
  const shift = !isTwoWay
    ? 0
    : !isValue
      ? canvas.m.padding / 2
      : world.packets.some(isOncoming)
        ? canvas.m.pill * 0.6
        : 0;
  return route && { packet, look, isBlocked, hasArrow: false, carriesValue, route: keepRight(route, shift) };
}

/** A message's position between animations. Without a `pill`, it is drawn as a dot. */
interface Rest {
  readonly share: number;
  readonly pill: Rect | undefined;
}

/** Draws a message at any point of its journey. `arrowAlong` draws its whole route as an arrow. */
function journeyShapes(
  journey: Journey,
  rest: Rest,
  m: Metrics,
  arrowAlong: (key: string, style: LineStyle) => readonly Shape[],
  ...[key, pose]: Parameters<MessageDot["shapes"]>
): WaveShapes {
  const { look, route, isBlocked, hasArrow } = journey;
  const { share, opacity = 1, merged = 0 } = pose;
  const { tint } = look;
  const isBright = tint === undefined && rest.pill !== undefined;
  const dot = (strength: number) =>
    disc(key, pointOnRoute(route, share), m.stroke * (isBright ? 2.4 : 3.2), {
      paint: isBright ? "bright" : "solid",
      tint,
      opacity: strength,
    });
  if (pose.isStray && !(rest.pill && journey.carriesValue))
    return { paths: [], bodies: [dot(opacity * 0.55)], names: [] };
  const paint = isBright ? "strong" : "line";
  const stroke = (shown: number, weight: number) =>
    ({ paint, tint, weight: m.stroke * weight, opacity: opacity * shown * (rest.pill ? 1 : 0.6) }) as const;
  const weight = rest.pill ? (tint ? 2 : 1.2) : 1;
  const paths = [
    ...(isBlocked || merged === 1
      ? []
      : arrowAlong(`${key} ahead`, { ...stroke((1 - merged) * 0.8, 1), dotted: true })),
    ...(merged === 1 ? [] : [routeShape(`${key} behind`, routeUpTo(route, share), stroke(1 - merged, weight))]),
    ...(merged === 0 || hasArrow ? [] : arrowAlong(`${key} done`, stroke(merged, weight))),
  ];
  // An arrow that the simulation draws already has a label.
  const label =
    rest.pill && !hasArrow ? arrowLabelShapes(key, look.text ?? "", rest.pill, m.small, opacity * merged) : [];
  return {
    paths,
    bodies: merged === 1 ? [] : [dot(opacity * (1 - merged))],
    names: [...travellingPill(key, journey, rest, share, opacity, m), ...label],
  };
}

/** Labels the arrow of a delivered message in plain text, because a pill would seem to be still in flight. */
const arrowLabelShapes = (key: string, label: string, rect: Rect, size: number, opacity: number): readonly Shape[] =>
  opacity === 0
    ? []
    : [
        pillShape(`${key} mask`, inflateRect(rect, -3), { paint: "paper", opacity }),
        text(`${key} label`, rect, label, { ink: "bright", size, opacity }),
      ];

/** A pill grows out of its sender and shrinks into its receiver, so that it never covers either for long. */
function travellingPill(key: string, { look, route }: Journey, rest: Rest, share: number, opacity: number, m: Metrics) {
  const grown = Math.min(share / Math.min(rest.share, GROWTH), (1 - share) / Math.min(1 - rest.share, GROWTH), 1);
  if (!rest.pill || grown <= 0) return [];
  const at = pointOnRoute(route, share);
  const home = pointOnRoute(route, rest.share);
  const scale = lerp(0.4, 1, grown);
  const rect = {
    x: at.x + (rest.pill.x - home.x) * grown,
    y: at.y + (rest.pill.y - home.y) * grown,
    width: rest.pill.width * scale,
    height: rest.pill.height * scale,
  };
  return pillShapes(key, look, rect, zoomMetrics(m, scale), opacity * Math.min(2 * grown, 1));
}

/** Builds a `MessageDot`, which can be drawn at any position along the route. */
function dotOf(journey: Journey, canvas: Canvas, rest: Rest): MessageDot {
  const { m } = canvas;
  const { packet, route, isBlocked } = journey;
  // An animation changes only the opacity of these arrows, so their paths are computed once.
  const arrows = new Map<string, readonly Shape[]>();
  const arrowAlong = (key: string, style: LineStyle): readonly Shape[] =>
    getOrInsert(arrows, key, () => arrowShapes(key, route, style)).map((shape) =>
      shape.opacity === style.opacity ? shape : { ...shape, opacity: style.opacity },
    );
  return {
    packet,
    share: rest.share,
    held: isBlocked,
    inInbox: false,
    rect: rest.pill ?? { ...pointOnRoute(route, rest.share), width: 20, height: 20 },
    carriesValue: journey.carriesValue,
    hasIcon: journey.look.icon !== undefined,
    route,
    label: journey.look.text ?? "",
    tint: journey.look.tint,
    hasCard: hasCard(journey, canvas),
    isQuiet: journey.look.quiet === true,
    shapes: (key, pose) => journeyShapes(journey, rest, m, arrowAlong, key, pose),
  };
}

/** Returns a message that has just been sent, for an animation. */
export function freshDot(packet: Packet<unknown>, traffic: Traffic): MessageDot | undefined {
  const journey = journeyOf(packet, traffic);
  if (!journey) return undefined;
  const pill = { ...pointOnRoute(journey.route, 0.5), ...pillSize(journey.look, traffic.canvas.m) };
  const isBare = journey.look.quiet || hasCard(journey, traffic.canvas);
  const dot = dotOf(journey, traffic.canvas, { share: 0.5, pill: isBare ? undefined : pill });
  return { ...dot, share: 0, held: false };
}

/** When a message gets a pill rather than a dot, from the most to the least tolerant of covering other things. */
type Naming = "always" | "if there is room" | "if it is clear" | "never";

/** The blank part of a cell costs so little that a pill could lie wholly on cells, and still count as having room. */
function liesOnCells(pill: Rect, { occupied }: Canvas): boolean {
  const cells = occupied.filter(({ cost }) => cost === CELL_COST);
  return cells.reduce((area, { rect }) => area + overlap(rect, pill), 0) > COVER_MAX * pill.width * pill.height;
}

/** Positions a message near the fraction `wanted` of its route, and reserves that area. */
function settle(journey: Journey, naming: Naming, wanted: number, { canvas, source }: Traffic): Rest {
  const { look, route, isBlocked } = journey;
  const range = isBlocked ? { wanted: 0.3, last: BEFORE_CUT } : { wanted };
  // In free play a pill is the message that the user clicks, so it stays on its route.
  const exposed = source.live ? [] : canvas.dashedLines;
  const berthAt = (spread: number) => findBerth(route, pillSize(look, canvas.m), canvas, { ...range, spread, exposed });
  let berth = naming === "never" || hasCard(journey, canvas) ? undefined : berthAt(1);
  // A wave needs at least one label, even if it has to be placed further from its route.
  for (let spread = 2; naming === "always" && berth?.hidesText && spread <= SPREAD_MAX; spread++)
    berth = berthAt(spread);
  const limit = naming === "always" ? Infinity : naming === "if it is clear" ? COVER_MAX / 8 : COVER_MAX;
  const named = berth && !berth.hidesText && berth.covers < limit ? berth : undefined;
  const pill = named && (naming === "always" || !liesOnCells(named.spot, canvas)) ? named.spot : undefined;
  // Beside its pill, a dot needs a free place of its own.
  const dot =
    pill && rectContains(pill, pointOnRoute(route, pill.share))
      ? pill
      : findBerth(route, PIP, canvas, { ...range, ...(pill && { wanted: pill.share }), staysOnRoute: true }).spot;
  canvas.occupied.push({ rect: pill ?? dot, cost: 2 });
  return { share: dot.share, pill };
}

const journeysOf = (dots: readonly MessageDot[], traffic: Traffic): readonly Journey[] =>
  dots.flatMap(({ packet, inInbox, carriesValue }) => {
    const journey = inInbox ? undefined : journeyOf(packet, traffic);
    return journey ? { ...journey, carriesValue } : [];
  });

/** Reserves the routes of the messages that will be drawn, so that the callout and the pills avoid them. */
export function occupyRoutes({ wave, strays }: Cues, traffic: Traffic): void {
  const drawn = [...journeysOf(wave, traffic), ...journeysOf(strays, traffic).filter((one) => one.carriesValue)];
  for (const { route } of drawn) occupyRoute(route, traffic.canvas);
}

const isTwin = (a: Journey["look"], b: Journey["look"]): boolean =>
  a.text === b.text && a.from === b.from && a.to === b.to;

/** Positions the visible messages. Only the wave and messages that carry values are labelled. */
export function stageTraffic({ wave, hasArrived, strays }: Cues, traffic: Traffic): Pick<Staging, "wave" | "strays"> {
  const { canvas } = traffic;
  const told = journeysOf(wave, traffic);
  // Hide messages between the marks involved in a violation, because the violation's sign is drawn there.
  const others = journeysOf(strays, traffic).filter(
    ({ look }) => ![look.from, look.to].every((end) => canvas.faulty.includes(end)),
  );
  const waiting = strays.filter(({ inInbox }) => inInbox);
  occupyInboxes(waiting, canvas);
  const place = (journey: Journey, naming: Naming) => dotOf(journey, canvas, settle(journey, naming, 0.5, traffic));
  // Place the messages that carry values first, so that they keep their positions from step to step.
  const isValue = (one: Journey): boolean => one.carriesValue && !told.some(({ look }) => isTwin(look, one.look));
  const values = others.filter(isValue).map((one) => place(one, one.look.icon ? "always" : "if there is room"));
  const named: Journey[] = [];
  const travellers = told.map((journey) => {
    const isLarge = told.length > NAMED_WAVE_MAX;
    // A large wave of routine messages needs only one label, even if its messages differ.
    const alike = named.filter(({ look }) => look.text === journey.look.text || (isLarge && journey.look.quiet));
    // Two labels that start from the same place would collide as they move.
    const sharesStart = alike.some(({ look }) => look.from === journey.look.from);
    const isCrowded = sharesStart || hasArrived || isLarge;
    const rest = settle(journey, alike.length === 0 ? "always" : isCrowded ? "never" : "if it is clear", 0.5, traffic);
    if (rest.pill) named.push(journey);
    return dotOf(journey, canvas, rest);
  });
  const pips = others.filter((one) => !isValue(one)).map((one) => place({ ...one, carriesValue: false }, "never"));
  return { wave: { travellers, hasArrived }, strays: [...waiting, ...pips, ...values] };
}

/** Reserves the top left corner of each node where an inbox of waiting messages is drawn. */
function occupyInboxes(waiting: readonly Pick<Journey, "packet">[], { subjects, occupied }: Canvas): void {
  for (const node of new Set(waiting.map(({ packet }) => packet.to))) {
    const card = subjects.get(node)?.node;
    if (card) occupied.push({ rect: { x: left(card) + 2, y: top(card), width: 36, height: 16 }, cost: 3 });
  }
}

/** Returns all in-flight messages. `composeKeyframe` later decides which of them to show. */
export const inFlightOnBoard = (traffic: Traffic): readonly MessageDot[] =>
  traffic.source.world.packets.flatMap((packet) => {
    const journey = journeyOf(packet, traffic);
    if (!journey) return [];
    const dot = dotOf(journey, traffic.canvas, { share: journey.isBlocked ? 0.3 : 0.5, pill: undefined });
    return [waitsInInbox(journey, traffic) ? { ...dot, held: true, inInbox: true } : dot];
  });

/**
 * Whether to collapse a message into its receiver's inbox. One that carries a value and is merely overdue stays
 * visible, since a counterexample often depends on its being late.
 */
function waitsInInbox(journey: Journey, { source: { world, schedule } }: Traffic): boolean {
  const { id, to } = journey.packet;
  const isLate = (schedule.due.get(packetKey(id))?.due ?? Infinity) < schedule.now;
  return !journey.isBlocked && (!isRunning(world, to) || (isLate && !journey.carriesValue));
}
