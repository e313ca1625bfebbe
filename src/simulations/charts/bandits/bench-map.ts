// The map above the closing article's figures: one contender's calls, the faults, and where the writers are.
import * as kit from "../chart-kit";
import { type ContenderId, contenderHues, contenderNames } from "./bench";
import type { Conditions, LinkFault } from "./conditions";
import type { Link } from "./race";
import {
  alongArc,
  labelSize,
  placeNames,
  type RegionMap,
  regionMap,
  replicaMarks,
  route,
  wholeWorld,
} from "./region-map";
import { windowMs } from "./simulation";
import type { Trial } from "./trial";

const GAP = 8;
/** The panel takes spare height up to this multiple of its own. */
const PANEL_STRETCH_MAX = 1.5;

/** Each leaves room for the names above Europe, and for the key. */
const extents = {
  world: { ...wholeWorld, north: 73, south: -47 },
  atlantic: { west: -135, east: 42, north: 69, south: 2 },
} as const;
export type MapExtent = keyof typeof extents;

/** Divides a figure into its map and a panel below that is at least `panelHeight` high. */
export function benchLayout(
  { width, height }: kit.Size,
  panelHeight: number,
  extent: MapExtent = "world",
): { map: RegionMap; panel: kit.Box } {
  const bounds = extents[extent];
  const mapHeight = Math.min(height - panelHeight - GAP, kit.mapHeight(width, bounds));
  const below = Math.min(height - mapHeight - GAP, PANEL_STRETCH_MAX * panelHeight);
  const top = (height - mapHeight - GAP - below) / 2;
  const map = regionMap({ x: 0, y: top, width, height: mapHeight }, bounds);
  return { map, panel: { x: 0, y: top + mapHeight + GAP, width, height: below } };
}

/** Returns whether a region lies on the map. */
function isOnMap({ box, centreOf, radius }: RegionMap, region: number): boolean {
  const { x, y } = centreOf(region);
  return x > box.x && x < box.x + box.width - radius && y < box.y + box.height - radius;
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

interface MapScene {
  readonly contender: ContenderId;
  readonly calls: readonly Link[];
  /** The time from which `calls` were counted, in milliseconds. */
  readonly since: number;
  readonly conditions: Conditions;
  /** The fixed rule's calls in the same period, for comparison. */
  readonly baseline?: readonly Link[] | undefined;
  /** Keeps a faulty link visible even if it carries hardly any calls. */
  readonly tracesFaults?: true;
}

/** A fault that affects only one replica of each region is drawn on that replica instead. */
function isOnLink({ between, and }: LinkFault, { from, to }: Link): boolean {
  const joins = (near: number, far: number): boolean =>
    between.regions.includes(near) && (and ? and.regions.includes(far) : !between.regions.includes(far));
  return between.replica === undefined && (joins(from, to) || joins(to, from));
}

const isFaulty = ({ faults = [] }: Conditions, link: Link): boolean => faults.some((fault) => isOnLink(fault, link));

const touchesWriters = ({ writers = [] }: Conditions, { from, to }: Link): boolean =>
  from !== to && (writers.includes(from) || writers.includes(to));

const hasBadLinks = ({ faults = [] }: Conditions): boolean =>
  faults.some(({ between }) => between.replica === undefined);

/** Returns whether a link is drawn in full. After a change, only the links that it affects are. */
const isInFocus = (conditions: Conditions, link: Link): boolean =>
  isFaulty(conditions, link) || (conditions.writers ? touchesWriters(conditions, link) : !hasBadLinks(conditions));

/** Bad links carry few calls, so they are drawn this many times as thick as others. */
const FAULT_SCALE = 2;

/** The thickness of a link that carried every call, in degrees of longitude, so that it scales with the map. */
const ALL_CALLS_DEGREES = 130;
/** The thinnest line, in pixels. */
const HAIRLINE = 0.4;
/** A link's opacity grows with its share of the calls, within limits. */
const opacities = {
  healthy: { perShare: 110, least: 0.08, most: 0.85 },
  faulty: { perShare: 300, least: 0.15, most: 0.8 },
  traced: { perShare: 300, least: 0.55, most: 0.8 },
} as const;

function opacityOf({ share }: Link, kind: keyof typeof opacities): number {
  const { perShare, least, most } = opacities[kind];
  return kit.clamp(perShare * share, least, most);
}

function linkStyle(link: Link, map: RegionMap, { contender, conditions, tracesFaults }: MapScene): kit.MarkStyle {
  const weight = Math.max(ALL_CALLS_DEGREES * map.perDegree * link.share, HAIRLINE);
  if (!isInFocus(conditions, link)) return { stroke: "muted", weight, opacity: 0.45 };
  if (!isFaulty(conditions, link))
    return { stroke: contenderHues[contender], weight, opacity: opacityOf(link, "healthy") };
  // A thicker line would hide the regions at its ends.
  const thickest = 0.7 * map.radius;
  const opacity = opacityOf(link, tracesFaults ? "traced" : "faulty");
  return { stroke: "red", weight: Math.min(FAULT_SCALE * weight, thickest), opacity };
}

function callMarks(map: RegionMap, scene: MapScene): kit.Marks {
  const { calls, conditions } = scene;
  const links = calls.filter(({ from, to }) => from !== to).toSorted((one, other) => one.share - other.share);
  const context = links.filter((link) => !isInFocus(conditions, link) && link.share >= BUSY_SHARE);
  const focus = links.filter((link) => isInFocus(conditions, link));
  const lines = [...context, ...focus].map((link) => route(map, link.from, link.to, linkStyle(link, map, scene)));
  return kit.group(lines, { clip: map.box });
}

/** The least share of all calls for which a link shows traffic in motion. */
const BUSY_SHARE = 0.004;

/** The number of times that a dot crosses its link during one animation. */
const trips = { healthy: 6, faulty: 1.5 } as const;

/** Staggers the dots, so that they do not all set out together. Any two unrelated fractions would do. */
const headStartOf = ({ from, to }: Link): number => 0.37 * from + 0.61 * to;

/** Moves a dot along each busy link while the animation plays, and more slowly along a faulty one. */
function packetMarks(map: RegionMap, { contender, calls, conditions }: MapScene, progress: number): kit.Marks {
  if (progress >= 1) return undefined;
  return calls.map((link) => {
    const start = map.centreOf(link.from);
    const end = map.centreOf(link.to);
    const length = Math.abs(end.x - start.x);
    if (!isInFocus(conditions, link) || ![link.from, link.to].every((end) => isOnMap(map, end))) return undefined;
    const isTooShort = length < 3 * map.radius;
    const wrapsRound = length > 180 * map.perDegree;
    if (link.share < BUSY_SHARE || isTooShort || wrapsRound) return undefined;
    const isSlow = isFaulty(conditions, link);
    const share = ((isSlow ? trips.faulty : trips.healthy) * progress + headStartOf(link)) % 1;
    const fill = isSlow ? "red" : contenderHues[contender];
    return kit.circle(alongArc(start, end, share), 0.35 * map.radius, { fill, stroke: "paper", weight: 0.5 });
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
    kit.circle(map.centreOf(region), map.radius + 2.5, { stroke: "orange", weight: 2 * map.perDegree }),
  );

/** Says how many calls the change affects, and how many of the fixed rule's. */
function changeKey({ calls, baseline, conditions, since }: MapScene): readonly kit.RichText[] {
  const { faults = [], writers } = conditions;
  const shares = (isAffected: typeof isFaulty, colour: kit.Hue, words: string): readonly kit.RichText[] => {
    const shareOf = (links: readonly Link[]): string =>
      kit.wholePercent(100 * kit.sum(links.filter((link) => isAffected(conditions, link)).map(({ share }) => share)));
    const own = kit.styled(`${shareOf(calls)} of calls ${words}`, { colour, bold: true });
    return baseline ? [own, `${contenderNames.fixed}: ${shareOf(baseline)}`] : [own];
  };
  // Calls made before the latest change met other conditions, so their share would be misleading.
  const isSettled = since >= conditions.from;
  const writerKey = writers ? [kit.orange("○ writers")] : [];
  if (faults.some(({ between }) => between.replica !== undefined)) return [...writerKey, kit.red("■ faulty replica")];
  if (faults.length === 0)
    return writers && isSettled ? shares(touchesWriters, "orange", "on writers’ links") : writerKey;
  return [...writerKey, ...(isSettled ? shares(isFaulty, "red", "on bad links") : [kit.red("— bad links")])];
}

/** The positions to try for the hint, as shares of the map's width. */
const HINT_POSITIONS = [0.6, 0.64, 0.7, 0.76];

/** Names the contender and the change's effect in the south-west corner, with a hint in the south-east. */
function keyMarks({ box }: RegionMap, scene: MapScene, hint: string): readonly kit.TextMark[] {
  const size = labelSize(box);
  const name = kit.styled(contenderNames[scene.contender], { colour: contenderHues[scene.contender], bold: true });
  const foot = box.y + box.height - size / 2 - 4;
  const keys = [name, ...changeKey(scene)].toReversed();
  const rows = keys.map((key, row) => [kit.text({ x: box.x + 6, y: foot - row * (size + 3) }, key, { size })]);
  const hints = HINT_POSITIONS.map((share) =>
    kit.text({ x: box.x + share * box.width, y: foot }, hint, { size, colour: "muted", align: "middle" }),
  );
  return kit.labelsThatFit([...rows, hints], box);
}

export function benchMap(
  map: RegionMap,
  scene: MapScene,
  progress: number,
  hint: string,
  clicks?: RegionClicks,
): kit.Marks {
  const dots = dotsIn(scene.conditions).filter(({ region }) => isOnMap(map, region));
  const key = keyMarks(map, scene, hint);
  const keyWithMargin = key.map(kit.textBox).map((box) => ({ ...box, y: box.y - 5, height: box.height + 5 }));
  const names = placeNames(map, dots, [], keyWithMargin);
  return [
    map.marks,
    callMarks(map, scene),
    packetMarks(map, scene, progress),
    writerMarks(map, scene.conditions),
    kit.onPlates(key),
    replicaMarks(map, dots),
    kit.onPlates(names),
    clicks && regionTargets(map, names, clicks),
  ];
}

/** What a click on a region does. A second click on the same region sets `parameter` back to `undo`. */
export interface RegionTool {
  readonly parameter: "slow" | "writers";
  readonly undo: string;
}

export const toolHints = { slow: "Click a region to slow it", writers: "Click to move the writers" } as const;

interface RegionClicks {
  readonly tool: RegionTool;
  /** The value of the tool's parameter. */
  readonly current: string;
  /** The id of the target under the pointer. */
  readonly pointed: string | undefined;
}

/** Makes each region's icon and its name clickable. */
function regionTargets(
  map: RegionMap,
  names: readonly kit.TextMark[],
  { tool, current, pointed }: RegionClicks,
): kit.Marks {
  const reach = Math.max(map.radius + 2, 9);
  return kit.cloudRegions.map(({ name }, region) => {
    if (!isOnMap(map, region)) return undefined;
    const centre = map.centreOf(region);
    const box = { x: centre.x - reach, y: centre.y - reach, width: 2 * reach, height: 2 * reach };
    const undoSlow = tool.undo === "nothing" ? `Repair ${name}` : `Slow the ${tool.undo} down instead of ${name}`;
    const actions = {
      slow: name === current ? undoSlow : `Slow ${name} down`,
      writers: name === current ? `Move the writers out of ${name}` : `Move the writers to ${name}`,
    };
    const sets = { [tool.parameter]: name === current ? tool.undo : name };
    const label = names.find(({ text }) => text === name);
    const labelId = `${name} name`;
    return [
      (pointed === name || pointed === labelId) && kit.circle(centre, map.radius + 3, { stroke: "bright", weight: 2 }),
      kit.settingTarget(name, box, actions[tool.parameter], sets),
      label && kit.settingTarget(labelId, kit.textBox(label), name, sets),
    ];
  });
}
