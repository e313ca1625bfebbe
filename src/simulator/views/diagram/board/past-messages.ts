// Draws messages that were delivered or lost earlier in a run, as labelled arrows that are numbered in their order.
// They only add to a picture, so one is left out if the picture already shows it, or has no clear room for it.
import { uniqueBy } from "#base/maps";
import { joinList } from "#base/text";
import { inflateRect, type Rect } from "../../draw/geometry";
import { pill, type Shape, text } from "../shapes";
import type { PastArrow, PastMessage } from "../staging";
import { arrowShapes, COVER_MAX, findBerth, occupyRoute, pillSize, routeShape, shareOnCards } from "./arrows";
import { type Canvas, failureBadge, numberBadge, routeKey } from "./canvas";
import type { Board } from "./contract";
import { distanceToRoutes, lossShare, touchesCross } from "./crosses";
import { present } from "./draw";
import { bottom, left, top } from "../../draw/rects";
import { keepRight, pointOnRoute, type Route, routeUpTo } from "./router";
import { hasCard, type Journey, journeyOf, type Traffic } from "./traffic";
import { isClear } from "../../draw/labels";

type PastJourney = Journey & PastMessage;

/** The shares of a route at which it is compared with its surroundings. */
const SAMPLES = [0.2, 0.35, 0.5, 0.65, 0.8];
/** A larger group is a broadcast, whose arrows would hide the picture. */
const OPTIONAL_GROUP_MAX = 3;

const hasNumberedArrows = ({ arrows }: Board): boolean => present(arrows).some(({ badge }) => badge !== undefined);

/** Returns whether a route runs along others for so much of its length that they could not be told apart. */
const runsAlong = (route: Route, others: readonly Route[]): boolean =>
  SAMPLES.filter((share) => distanceToRoutes(pointOnRoute(route, share), others) < 4).length > 2;

/** Returns whether a message would add more clutter than evidence. */
function isClutter({ packet, look, route }: Journey, taken: readonly Route[], { canvas, board }: Traffic): boolean {
  const points = SAMPLES.map((share) => pointOnRoute(route, share));
  return (
    look.quiet === true ||
    canvas.isDown(packet.from) ||
    hasNumberedArrows(board) ||
    canvas.subjects.get(look.from)?.routing === "side" ||
    points.filter((point) => distanceToRoutes(point, taken) < canvas.m.pill * 0.8).length > 1 ||
    points.some((point) => !isClear({ ...point, width: 2, height: 2 }, canvas))
  );
}

function pastJourney(message: PastMessage, taken: readonly Route[], traffic: Traffic): PastJourney | undefined {
  const { canvas } = traffic;
  const journey = journeyOf(message.packet, traffic);
  if (!journey || journey.hasArrow || journey.isBlocked || hasCard(journey, canvas)) return undefined;
  // On a timeline, the arrow would be drawn at the present moment.
  if ([journey.look.from, journey.look.to].some((end) => end.endsWith(" now"))) return undefined;
  if (message.isOptional && isClutter(journey, taken, traffic)) return undefined;
  const whole = [journey.route, keepRight(journey.route, canvas.m.padding)].find(
    (route) => !runsAlong(route, taken) && !canvas.crosses.some((cross) => touchesCross(cross, [route], canvas.m)),
  );
  const route = whole && message.isLost ? routeUpTo(whole, lossShare(whole, taken, canvas.m)) : whole;
  return route && { ...journey, ...message, route };
}

function lineShapes({ packet, route, look: { tint }, isLost }: PastJourney, { m }: Canvas): readonly Shape[] {
  const key = `past ${packet.id}`;
  const style = { paint: tint ? "line" : "strong", tint, weight: m.stroke * (tint ? 1.8 : 1.2) } as const;
  return isLost
    ? [routeShape(key, route, style), ...failureBadge(`${key} lost`, pointOnRoute(route, 1), m)]
    : arrowShapes(key, route, style);
}

/** The label is plain text, because a pill would seem to be still in flight. A tall one has its number on top. */
function labelShapes(
  { packet, look }: Journey,
  rect: Rect,
  badge: string | undefined,
  { m }: Canvas,
): readonly Shape[] {
  const key = `past ${packet.id}`;
  const indent = badge === undefined ? 0 : m.small * 0.85;
  const isTall = rect.height > m.pill;
  const [badgeAt, textAt] = isTall
    ? [
        { x: rect.x, y: top(rect) + indent },
        { x: rect.x, y: bottom(rect) - m.small * 0.7 },
      ]
    : [
        { x: left(rect) + indent, y: rect.y },
        { x: rect.x + indent, y: rect.y },
      ];
  return [
    pill(`${key} mask`, inflateRect(isTall ? { ...rect, ...textAt, height: m.pill - 4 } : rect, -1), {
      paint: "paper",
    }),
    ...(badge === undefined ? [] : numberBadge(`${key} badge`, badgeAt, badge, m)),
    text(`${key} label`, textAt, look.text ?? "", { ink: "bright", size: m.small }),
  ];
}

/** Reserves room for the label of identical messages, on whichever of their routes is clearest. */
function labelRectOf(journeys: readonly PastJourney[], isNumbered: boolean, canvas: Canvas): Rect | undefined {
  const [best] = journeys
    .flatMap(({ route, look, isOptional }) => {
      const { m } = canvas;
      const berthOf = (width: number, height: number) =>
        (isOptional ? [1] : [1, 2])
          .map((spread) => findBerth(route, { width: width - m.padding, height }, canvas, { spread }))
          .find(({ hidesText, covers }) => !hidesText && (!isOptional || covers < COVER_MAX / 3));
      const flat = berthOf(pillSize({ text: look.text, badge: isNumbered ? "" : undefined }, m).width, m.pill - 4);
      const onCards = flat ? shareOnCards(flat.spot, canvas) : 1;
      if (!m.favoursMessages || !isNumbered || onCards === 0) return flat ?? [];
      // A label may fit between two cards once its number stands above it.
      const tall = berthOf(pillSize({ text: look.text }, m).width - 4, m.small * 3);
      return (tall && shareOnCards(tall.spot, canvas) < onCards ? tall : flat) ?? [];
    })
    .toSorted((a, b) => a.covers - b.covers);
  if (best) canvas.occupied.push({ rect: best.spot, cost: 2 });
  return best?.spot;
}

/** The messages of a group share a number. `inFlight` holds the routes of the other messages in the frame. */
export function stagePastMessages(
  groups: readonly (readonly PastMessage[])[],
  inFlight: readonly Route[],
  traffic: Traffic,
): readonly PastArrow[] {
  const { canvas, board } = traffic;
  const taken = [...canvas.arrowRoutes.values(), ...inFlight];
  const routeGroup = (group: readonly PastMessage[]): readonly PastJourney[] => {
    const journeys = uniqueBy(group, ({ packet }) => routeKey(packet.from, packet.to))
      .filter(({ isOptional }) => !isOptional || group.length <= OPTIONAL_GROUP_MAX)
      .flatMap((message) => pastJourney(message, taken, traffic) ?? []);
    for (const { route, isLost } of journeys) {
      taken.push(route);
      occupyRoute(route, canvas);
      if (isLost) canvas.crosses.push(pointOnRoute(route, 1));
    }
    return journeys;
  };
  // The latest messages get the first choice of room.
  const routed = groups
    .toReversed()
    .map(routeGroup)
    .filter(({ length }) => length > 0);
  // A second sequence of numbers would be confused with the picture's own.
  const isNumbered = routed.length > 1 && !hasNumberedArrows(board);
  const labelled = routed
    .map((group) =>
      group.flatMap((first) => {
        const alike = group.filter(({ look }) => look.text === first.look.text);
        const rect = alike[0] === first ? labelRectOf(alike, isNumbered, canvas) : undefined;
        return rect ? { first, alike, rect } : [];
      }),
    )
    .filter(({ length }) => length > 0);
  const describe = ({ packet: { from, to }, isLost }: PastJourney): string =>
    `${isLost ? "was lost on its way" : "went"} from ${canvas.say(from)} to ${canvas.say(to)}`;
  return labelled.toReversed().flatMap((group, at) =>
    group.map(({ first, alike, rect }) => ({
      packet: first.packet,
      rect,
      lines: alike.flatMap((journey) => lineShapes(journey, canvas)),
      label: labelShapes(first, rect, isNumbered && labelled.length > 1 ? String(at + 1) : undefined, canvas),
      description: `“${first.look.text}” ${joinList(alike.map(describe))}.`,
    })),
  );
}
