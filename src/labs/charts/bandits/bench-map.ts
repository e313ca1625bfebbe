// The map above each of the closing article's figures: one contender's calls, the faults, and where the writers are.
import * as kit from "../chart-kit";
import { type ContenderId, contenderHues, contenderNames } from "./bench";
import type { Conditions, LinkFault } from "./conditions";
import type { Link } from "./race";
import {
  alongArc,
  labelSize,
  nameMarks,
  type RegionMap,
  regionMap,
  replicaMarks,
  route,
  wholeWorld,
} from "./region-map";
import { windowMs } from "./simulation";
import type { Trial } from "./trial";

const GAP = 8;

/** Leaves room for the names above Europe. */
const bounds = { ...wholeWorld, north: 73, south: -47 };

/** Divides a figure into its map and a panel below that is at least `panelHeight` high. */
export function benchLayout({ width, height }: kit.Size, panelHeight: number): { map: RegionMap; panel: kit.Box } {
  const mapHeight = Math.min(height - panelHeight - GAP, kit.mapHeight(width, bounds));
  const below = Math.min(height - mapHeight - GAP, 1.5 * panelHeight);
  const top = (height - mapHeight - GAP - below) / 2;
  return {
    map: regionMap({ x: 0, y: top, width, height: mapHeight }, bounds),
    panel: { x: 0, y: top + mapHeight + GAP, width, height: below },
  };
}

/** Returns the calls made between two times, in milliseconds. */
export function callsBetween(traffic: Trial["traffic"], start: number, end: number): readonly Link[] {
  const from = Math.max(start, 0);
  const to = Math.max(end, windowMs);
  const total = new Map<number, Link>();
  for (const [nth, links] of traffic.entries()) {
    const overlap = Math.min(to, (nth + 1) * windowMs) - Math.max(from, nth * windowMs);
    if (overlap <= 0) continue;
    for (const link of links) {
      const key = link.from * kit.cloudRegions.length + link.to;
      total.set(key, { ...link, share: (total.get(key)?.share ?? 0) + (link.share * overlap) / (to - from) });
    }
  }
  return [...total.values()];
}

export const conditionsAt = (changes: readonly Conditions[], now: number): Conditions =>
  changes.findLast(({ from }) => from <= now) ?? { from: 0 };

export interface MapScene {
  readonly contender: ContenderId;
  readonly calls: readonly Link[];
  /** The time from which `calls` were counted, in milliseconds. */
  readonly since: number;
  readonly conditions: Conditions;
  /** Keeps a faulty link visible even if it carries hardly any calls. */
  readonly tracesFaults?: true;
}

/** A fault that affects only one replica of each region is drawn on that replica instead. */
function isOnLink({ between, and }: LinkFault, { from, to }: Link): boolean {
  const joins = (near: number, far: number): boolean =>
    between.regions.includes(near) && (and ? and.regions.includes(far) : !between.regions.includes(far));
  return between.replica === undefined && (joins(from, to) || joins(to, from));
}

export const isFaulty = ({ faults = [] }: Conditions, link: Link): boolean =>
  faults.some((fault) => isOnLink(fault, link));

/** The percentage of calls that use a faulty link. */
const faultyShare = ({ calls, conditions }: MapScene): number =>
  100 * kit.sum(calls.filter((link) => isFaulty(conditions, link)).map(({ share }) => share));

function callMarks(map: RegionMap, { contender, calls, conditions, tracesFaults }: MapScene): kit.Marks {
  const hue = contenderHues[contender];
  const marks = calls
    .toSorted((one, other) => one.share - other.share)
    .map((link) => {
      const { from, to, share } = link;
      if (from === to)
        return kit.circle(map.centreOf(from), map.radius + 60 * map.perDegree * share, { fill: hue, opacity: 0.3 });
      const weight = Math.max(130 * map.perDegree * share, 0.4);
      const opacity = kit.clamp(90 * share, 0.1, 0.85);
      if (!isFaulty(conditions, link)) return route(map, from, to, { stroke: hue, weight, opacity });
      return route(map, from, to, {
        stroke: "red",
        weight: weight + 0.3,
        opacity: kit.clamp(220 * share - 0.15, tracesFaults ? 0.5 : 0.1, 1),
      });
    });
  return kit.group(marks, { clip: map.box });
}

/** The least share of all calls for which a link shows traffic in motion. */
const BUSY_SHARE = 0.004;

/** Moves a dot along each busy link while the animation plays, and more slowly along a faulty one. */
function packetMarks(map: RegionMap, { contender, calls, conditions }: MapScene, progress: number): kit.Marks {
  if (progress >= 1) return undefined;
  return calls.map((link) => {
    const start = map.centreOf(link.from);
    const end = map.centreOf(link.to);
    const length = Math.abs(end.x - start.x);
    if (link.share < BUSY_SHARE || length < 3 * map.radius || length > 180 * map.perDegree) return undefined;
    const isSlow = isFaulty(conditions, link);
    const share = ((isSlow ? 1.5 : 6) * progress + 0.37 * link.from + 0.61 * link.to) % 1;
    const fill = isSlow ? "red" : contenderHues[contender];
    return kit.circle(alongArc(start, end, share), 1.7 * map.perDegree, { fill, stroke: "paper", weight: 0.5 });
  });
}

const REPLICAS = [0, 1, 2];

function dotsIn({ faults = [] }: Conditions) {
  const isSick = (region: number, nth: number): boolean =>
    faults.some(({ between, and }) => !and && between.regions.includes(region) && (between.replica ?? nth) === nth);
  return kit.cloudRegions.flatMap((_, region) =>
    REPLICAS.map((nth) => ({ region, isFilled: true, colour: isSick(region, nth) ? "red" : "grey" }) as const),
  );
}

const writerMarks = (map: RegionMap, { writers = [] }: Conditions): kit.Marks =>
  [...new Set(writers)].map((region) =>
    kit.circle(map.centreOf(region), map.radius + 1.5, { stroke: "orange", weight: 2.6 * map.perDegree }),
  );

function faultKey(scene: MapScene, isCramped: boolean): kit.RichText | undefined {
  const { faults = [] } = scene.conditions;
  if (faults.length === 0) return undefined;
  if (faults.some(({ between }) => between.replica !== undefined)) return kit.red("● faulty replica");
  // Calls made before the latest change met other faults, so their share would be misleading.
  if (scene.since < scene.conditions.from) return kit.red("— bad links");
  return kit.red(`${kit.wholePercent(faultyShare(scene))} ${isCramped ? "on" : "of calls on"} bad links`);
}

/** Names the contender and explains the colours in the empty South Pacific, with a hint along the southern edge. */
function keyMarks({ box }: RegionMap, scene: MapScene, hint: string): readonly kit.TextMark[] {
  const { contender, conditions } = scene;
  const size = labelSize(box);
  const name = kit.styled(contenderNames[contender], { colour: contenderHues[contender], bold: true });
  const keys = [name, conditions.writers && kit.orange("○ writers"), faultKey(scene, box.width < 420)];
  const foot = box.y + box.height - size / 2 - 4;
  const rows = keys
    .filter((key) => key !== undefined)
    .toReversed()
    .map((key, row) => [kit.text({ x: box.x + 6, y: foot - row * (size + 2) }, key, { size, halo: true })]);
  const hints = [0.6, 0.66].map((share) =>
    kit.text({ x: box.x + share * box.width, y: foot }, hint, { size, halo: true, align: "middle" }),
  );
  return kit.labelsThatFit([...rows, hints], box);
}

export function benchMap(map: RegionMap, scene: MapScene, progress: number, hint: string): kit.Marks {
  const dots = dotsIn(scene.conditions);
  const key = keyMarks(map, scene, hint);
  return [
    map.marks,
    callMarks(map, scene),
    packetMarks(map, scene, progress),
    writerMarks(map, scene.conditions),
    replicaMarks(map, dots),
    nameMarks(map, dots, 1.5 * map.perDegree, key.map(kit.textBox)),
    key,
  ];
}

/** What a click on a region does. A second click on the same region sets `parameter` back to `undo`. */
export interface RegionTool {
  readonly parameter: "slow" | "writers";
  readonly undo: string;
}

export const toolHints = { slow: "Click a region to slow it", writers: "Click to move the writers" } as const;

export function regionTargets(map: RegionMap, tool: RegionTool, current: string, pointed?: string): kit.Marks {
  const reach = Math.max(map.radius + 2, 9);
  return kit.cloudRegions.map(({ name }, region) => {
    const centre = map.centreOf(region);
    const box = { x: centre.x - reach, y: centre.y - reach, width: 2 * reach, height: 2 * reach };
    const undoSlow = tool.undo === "nothing" ? `Repair ${name}` : `Slow the ${tool.undo} down instead of ${name}`;
    const actions = {
      slow: name === current ? undoSlow : `Slow ${name} down`,
      writers: name === current ? `Move the writers out of ${name}` : `Move the writers to ${name}`,
    };
    return [
      pointed === name && kit.circle(centre, map.radius + 3, { stroke: "bright", weight: 2 }),
      kit.settingTarget(name, box, actions[tool.parameter], { [tool.parameter]: name === current ? tool.undo : name }),
    ];
  });
}
