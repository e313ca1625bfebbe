// One write spreads over the map, above what a reader in each of four regions would be told.
import * as kit from "../chart-kit";
import { formatSeconds, SLIDER_HEIGHT, stopAt, timeSlider } from "./map-parts";
import { type Arrival, hasArrived, lastArrival, recordSpread } from "./race";
import { type DrawnLink, placeNames, type RegionMap, regionMap, replicaMarks, route, wholeWorld } from "./region-map";
import { regionIndex, type Settings } from "./settings";

interface Write {
  readonly arrivals: readonly Arrival[];
}

/** The slider has a stop for each tenth of a second, and rests one second after the write. */
const STOPS_PER_SECOND = 10;

const readerRegions = ["Ireland", "Frankfurt", "Singapore"].map(regionIndex);

const nameOf = (region: number): string => kit.cloudRegions[region]?.name ?? "";

/** Returns the writer's replica, and the first replica of each reader's region. */
function replicasRead(arrivals: readonly Arrival[]): readonly Arrival[] {
  const read = readerRegions.map((region) => arrivals.find((arrival) => arrival.region === region));
  return [...new Set([arrivals[0], ...read])].filter((arrival) => arrival !== undefined);
}

const faces = ["curls", "long hair", "glasses", "short hair"] as const;

/** Draws a phone for each reader, which shows what its local replica holds. */
function phoneRow(arrivals: readonly Arrival[], now: number, size: kit.Size): kit.Marks {
  const phones = replicasRead(arrivals).map((arrival, nth) => {
    const name = nameOf(arrival.region);
    const owner = { name, face: faces[nth] };
    return hasArrived(arrival, now)
      ? kit.board.phone(name, { ...owner, mood: "glad", tint: "tea", screen: { icon: "cart", text: "tea" } })
      : kit.board.phone(name, { ...owner, tint: "old", screen: { icon: "clock", text: "old order" } });
  });
  return kit.boardMarks({ root: kit.board.row(phones) }, size, { tea: "blue", old: "orange" }).marks;
}

interface Hop extends DrawnLink {
  readonly isRecent: boolean;
}

/** Returns the calls that have carried the write between regions. */
const hopsAt = (arrivals: readonly Arrival[], now: number): readonly Hop[] =>
  arrivals.flatMap((arrival) => {
    const from = arrivals[arrival.source]?.region ?? arrival.region;
    if (from === arrival.region || !hasArrived(arrival, now)) return [];
    return { from, to: arrival.region, weight: 1.8, isRecent: now - (arrival.seconds ?? 0) < 0.5 };
  });

/** Draws the hops. Those of the last half second stand out. */
function hopMarks(map: RegionMap, hops: readonly Hop[]): kit.Marks {
  const routes = hops.map(({ from, to, weight, isRecent }) =>
    route(map, from, to, { stroke: "blue", weight, opacity: isRecent ? 0.85 : 0.35 }),
  );
  return kit.group(routes, { clip: map.box });
}

const countAt = (arrivals: readonly Arrival[], now: number): number =>
  arrivals.filter((arrival) => hasArrived(arrival, now)).length;

function draw({ arrivals }: Write, view: kit.PictureView<Write>): kit.Marks {
  const { width, height } = view;
  const { small, large } = kit.fontSizes(view);
  const phonesHeight = kit.clamp(height * 0.32, 110, 170);
  const mapHeight = Math.min(height - phonesHeight - SLIDER_HEIGHT - 12, 1.1 * kit.mapHeight(width, wholeWorld));
  const map = regionMap({ x: 0, y: 0, width, height: mapHeight });
  const stops = Math.max(Math.ceil(lastArrival(arrivals) * STOPS_PER_SECOND), STOPS_PER_SECOND);
  const stop = stopAt(view, STOPS_PER_SECOND);
  const now = stop / STOPS_PER_SECOND;
  const dots = arrivals.map((arrival) => ({ region: arrival.region, isFilled: hasArrived(arrival, now) }));
  const times = Array.from({ length: stops + 1 }, (_, each) => formatSeconds(each / STOPS_PER_SECOND));
  const track = { left: 6 * small, right: width - 14, top: height - SLIDER_HEIGHT };
  const phones = phoneRow(arrivals, now, { width, height: track.top - mapHeight - 8 });
  const foot = { x: width * 0.58, y: mapHeight - large };
  const countStyle = { size: large, bold: true, colour: "blue", halo: true, align: "middle" } as const;
  const countMark = (count: number): kit.TextMark =>
    kit.text(foot, `${count} of ${arrivals.length} replicas know`, countStyle);
  return [
    map.marks,
    hopMarks(map, hopsAt(arrivals, now)),
    replicaMarks(map, dots),
    // The names avoid the hops at the slider's resting time, so they stay put while it moves.
    kit.onPlates(placeNames(map, dots, hopsAt(arrivals, 1), [kit.textBox(countMark(arrivals.length))])),
    countMark(countAt(arrivals, now)),
    kit.group(phones, { y: mapHeight + 6 }),
    kit.text({ x: 0, y: track.top + SLIDER_HEIGHT / 2 }, `After ${formatSeconds(now)}`, { size: small, bold: true }),
    timeSlider("Time since the write", times, stop, track),
  ];
}

const headline = ({ arrivals }: Write): kit.Headline =>
  kit.rich`Each phone reads a local replica. Drag the time until all ${`${arrivals.length}`} know.`;

export const spreadPicture = kit.definePicture<Settings, Write>({
  motion: { opening: 3500 },
  compute: (settings, seed) => ({ arrivals: recordSpread(settings, seed).arrivals }),
  draw,
  headline,
  describe: ({ arrivals }) => {
    const stale = replicasRead(arrivals).filter((arrival) => !hasArrived(arrival, 1));
    const where = kit.joinList(stale.map(({ region }) => nameOf(region))) || "none of the regions shown";
    return `A world map follows one write. After a second, ${countAt(arrivals, 1)} of ${arrivals.length} replicas have it, and readers in ${where} still get the old value. The last replica gets it after ${formatSeconds(lastArrival(arrivals))}.`;
  },
  table: ({ arrivals }) => ({
    columns: ["Replica in", "Gets the write after", "From"],
    rows: arrivals.map(({ region, seconds, source }) => [
      nameOf(region),
      seconds === null ? "never" : formatSeconds(seconds),
      nameOf(arrivals[source]?.region ?? region),
    ]),
  }),
});
