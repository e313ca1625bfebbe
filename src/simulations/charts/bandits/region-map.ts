// The world map on which this chart's pictures are drawn: its regions with their replicas, and the routes between them.
import * as kit from "../chart-kit";
import type { Link } from "./race";

export const wholeWorld: kit.MapBounds = { west: -140, east: 168, south: -46, north: 66 };

/** Crowded regions are drawn a few degrees from their cities, so that their replicas do not overlap. */
const displaced: Readonly<Record<string, readonly [latitude: number, longitude: number]>> = {
  Oregon: [46, -120],
  California: [36, -120],
  Ohio: [41, -88],
  Virginia: [36, -78],
  Canada: [47, -73],
  Ireland: [52, -12],
  London: [55, -1],
  Paris: [46, 0],
  Frankfurt: [50, 11],
  Seoul: [38, 126],
};

type Side = "above" | "below" | "left" | "right";

/** The side of a region on which its name goes, if that is not below. */
const nameSides: Readonly<Record<string, Side>> = {
  Oregon: "above",
  Ohio: "left",
  Canada: "above",
  Ireland: "left",
  London: "above",
  Frankfurt: "right",
  Seoul: "above",
};

export interface RegionMap extends kit.WorldMap {
  readonly box: kit.Box;
  /** The radius of a circle around a region's rack. */
  readonly radius: number;
  /** By index into `cloudRegions`. */
  readonly centreOf: (region: number) => kit.Point;
}

export function regionMap(box: kit.Box, bounds = wholeWorld): RegionMap {
  const map = kit.worldMap(box, bounds);
  const centreOf = (region: number): kit.Point => {
    const { name = "", latitude = 0, longitude = 0 } = kit.cloudRegions[region] ?? {};
    const [north, east] = displaced[name] ?? [latitude, longitude];
    return map.locate({ latitude: north, longitude: east });
  };
  return { ...map, box, centreOf, radius: kit.clamp(4.6 * map.perDegree, 2, 13) };
}

/** Returns the control point of a curve that bows to the north, as a great circle does. */
function bendOf(from: kit.Point, to: kit.Point): kit.Point {
  const bend = from.x < to.x ? 0.18 : -0.18;
  return { x: (from.x + to.x) / 2 + bend * (to.y - from.y), y: (from.y + to.y) / 2 - bend * (to.x - from.x) };
}

const coordinates = ({ x, y }: kit.Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** Returns the path data of the curve between two places. */
export const arc = (from: kit.Point, to: kit.Point): string =>
  `M${coordinates(from)}Q${coordinates(bendOf(from, to))} ${coordinates(to)}`;

/** Returns the point that lies a share of the way along `arc`. */
export function alongArc(from: kit.Point, to: kit.Point, share: number): kit.Point {
  const bend = bendOf(from, to);
  return kit.lerpPoint(kit.lerpPoint(from, bend, share), kit.lerpPoint(bend, to, share), share);
}

/** Returns the ends of the arcs that go the shorter way round the world, which may leave by one edge of the map. */
function arcsBetween(map: RegionMap, from: number, to: number): readonly (readonly [kit.Point, kit.Point])[] {
  const start = map.centreOf(from);
  const end = map.centreOf(to);
  const equator = 360 * map.perDegree;
  if (Math.abs(end.x - start.x) <= equator / 2) return [[start, end]];
  const turn = Math.sign(end.x - start.x) * equator;
  return [
    [start, { ...end, x: end.x - turn }],
    [{ ...start, x: start.x + turn }, end],
  ];
}

/** Draws the way between two regions. */
export function route(map: RegionMap, from: number, to: number, style: kit.MarkStyle): kit.Mark {
  const arcs = arcsBetween(map, from, to).map((ends) => arc(...ends));
  return kit.path(arcs.join(""), style);
}

/** Returns the thickness of a link that carries a share of all calls. */
export const linkWeight = (map: RegionMap, share: number): number => Math.max(105 * map.perDegree * share, 0.4);

/** Draws each link as thick as its share of all calls. Calls within a region make a ring around it. */
export function linkMarks(map: RegionMap, links: readonly Link[]): kit.Marks {
  const marks = links
    .toSorted((one, other) => one.share - other.share)
    .map(({ from, to, share }) => {
      const weight = linkWeight(map, share);
      if (from === to) return kit.circle(map.centreOf(from), map.radius + weight, { fill: "blue", opacity: 0.75 });
      if (!kit.crossesContinents(from, to)) return route(map, from, to, { stroke: "blue", weight, opacity: 0.85 });
      return route(map, from, to, { stroke: "orange", weight, opacity: kit.clamp(36 * share, 0.22, 0.6) });
    });
  return kit.group(marks, { clip: map.box });
}

/** A replica, which is filled once it has the write. */
interface Dot {
  readonly region: number;
  readonly isFilled: boolean;
  /** The colour once it is filled. Defaults to blue. */
  readonly colour?: kit.Colour;
}

const squareAround = ({ x, y }: kit.Point, half: number): kit.Box => ({
  x: x - half,
  y: y - half,
  width: 2 * half,
  height: 2 * half,
});

const regionsOf = (dots: readonly Dot[]): readonly number[] => [...new Set(dots.map(({ region }) => region))];

/** Draws each region as a rack with one shelf for each replica. */
export function replicaMarks(map: RegionMap, dots: readonly Dot[]): kit.Marks {
  const half = 0.8 * map.radius;
  const rim = 0.22 * half;
  return regionsOf(dots).map((region) => {
    const rack = squareAround(map.centreOf(region), half);
    const own = dots.filter((dot) => dot.region === region);
    const pitch = (rack.height - 1.4 * rim) / own.length;
    const shelves = own.map(({ isFilled, colour = "blue" }, nth) =>
      kit.rect(
        { x: rack.x + rim, y: rack.y + rim + nth * pitch, width: rack.width - 2 * rim, height: pitch - 0.6 * rim },
        { fill: isFilled ? colour : kit.pale("ink", 0.2), radius: 1 },
      ),
    );
    return [kit.rect(rack, { fill: "paper", stroke: "muted", radius: 1.5 * rim }), shelves];
  });
}

/** The smallest legible font size in a picture of this width. */
export const labelSize = (picture: Pick<kit.Size, "width">): number => (kit.isNarrow(picture) ? 12 : 13);

/** A line between two regions or, if they are the same, a ring around one. `weight` is its thickness in pixels. */
export interface DrawnLink extends Pick<Link, "from" | "to"> {
  readonly weight: number;
}

/** The distance in pixels between the points at which a link is sampled. */
const SAMPLE_PITCH = 5;
/** A name moves one place down its list of positions to uncover this many square pixels of links. */
const INK_PER_PLACE = 2;
/** Thinner links are too faint to be worth a name's place. */
const WEIGHT_MIN = 0.6;

/** The cost, in places, of a position at which a name could be taken for another region's. */
const MISLEADING_COST = 20;

/** Returns whether a point is clearly nearer to the centre with index `own` than to any other. */
function isNearest(point: kit.Point, own: number, centres: readonly kit.Point[]): boolean {
  const distances = centres.map(({ x, y }) => Math.hypot(x - point.x, y - point.y));
  return distances.every((distance, at) => at === own || distance > 1.1 * (distances[own] ?? 0));
}

/** Returns a function that measures how many square pixels of the links a box would hide. */
function inkMeter(map: RegionMap, links: readonly DrawnLink[]): (box: kit.Box) => number {
  const samples = links
    .filter(({ from, to, weight }) => from !== to && weight >= WEIGHT_MIN)
    .flatMap(({ from, to, weight }) =>
      arcsBetween(map, from, to).flatMap(([start, end]) => {
        const count = Math.ceil(Math.hypot(end.x - start.x, end.y - start.y) / SAMPLE_PITCH);
        return Array.from({ length: count }, (_, nth) => squareAround(alongArc(start, end, nth / count), weight / 2));
      }),
    );
  return (box) => SAMPLE_PITCH * kit.sum(samples.filter((one) => kit.boxesOverlap(one, box)).map(({ width }) => width));
}

/** Names the regions, clear of their rings and of `obstacles`, and where they hide least of `links`. */
export function placeNames(
  map: RegionMap,
  dots: readonly Dot[],
  links: readonly DrawnLink[],
  obstacles: readonly kit.Box[] = [],
): readonly kit.TextMark[] {
  const font = { size: labelSize(map.box) } as const;
  const regions = regionsOf(dots);
  const ringOf = (region: number): number =>
    links.find(({ from, to }) => from === region && to === region)?.weight ?? 0;
  const labels = regions.map((region) => {
    const name = kit.cloudRegions[region]?.name ?? "";
    const { x, y } = map.centreOf(region);
    const reach = map.radius + Math.max(ringOf(region), 1.5);
    const margin = kit.measureText(name, font) / 2 + 2;
    const middle = kit.clamp(x, map.box.x + margin, map.box.x + map.box.width - margin);
    const places: Readonly<Record<Side, kit.TextMark>> = {
      above: kit.text({ x: middle, y: y - reach - 8 }, name, { ...font, align: "middle" }),
      below: kit.text({ x: middle, y: y + reach + 8 }, name, { ...font, align: "middle" }),
      left: kit.text({ x: x - reach - 4, y }, name, { ...font, align: "end" }),
      right: kit.text({ x: x + reach + 4, y }, name, font),
    };
    const close = kit.text({ x: x - map.radius - 4, y }, name, { ...font, align: "end" });
    const corners = [0.4, 1].flatMap((out) =>
      [1, -1].flatMap((down) => [
        kit.text({ x: x - out * reach, y: y + down * (reach + 7) }, name, { ...font, align: "end" }),
        kit.text({ x: x + out * reach, y: y + down * (reach + 7) }, name, font),
      ]),
    );
    const { left, right, below, above } = places;
    const raised = { ...above, y: above.y - font.size / 2 };
    return [places[nameSides[name] ?? "below"], left, right, below, above, ...corners, raised, close];
  });
  const centres = regions.map(map.centreOf);
  const racks = centres.map((centre) => squareAround(centre, 0.7 * map.radius));
  const inkUnder = inkMeter(map, links);
  const fixed = [...racks, ...obstacles];
  const names = [...kit.labelsThatFit(labels, map.box, fixed)];
  // Each name then moves off the links, but only to a place that is still free, so that no other name is lost.
  for (const [at, name] of [...names.entries()].toReversed()) {
    if (inkUnder(kit.textBox(name)) === 0) continue;
    const taken = [...fixed, ...names.toSpliced(at, 1).map(kit.textBox)];
    const own = labels.findIndex((places) => places.includes(name));
    const rate = (box: kit.Box): number =>
      inkUnder(box) / INK_PER_PLACE + (isNearest(kit.centreOf(box), own, centres) ? 0 : MISLEADING_COST);
    names[at] = kit.labelsThatFit(labels.slice(own, own + 1), map.box, taken, rate)[0] ?? name;
  }
  return names;
}

/** Draws who calls whom on a map. The names avoid the links `atRest`, so they stay put while `links` change. */
export function callMap(map: RegionMap, links: readonly Link[], dots: readonly Dot[], atRest = links): kit.Marks {
  const drawn = atRest.map(({ from, to, share }) => ({ from, to, weight: linkWeight(map, share) }));
  return [map.marks, linkMarks(map, links), replicaMarks(map, dots), kit.onPlates(placeNames(map, dots, drawn))];
}
