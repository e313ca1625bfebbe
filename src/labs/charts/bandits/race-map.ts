// Draws a write's progress on a world map: a dot for each replica, the hops that it has made, and a stopwatch.
import * as kit from "../chart-kit";
import { type Arrival, lastArrival, type Spread } from "./race";

/** Offsets, in degrees north and east, that move crowded regions apart so that their dots do not overlap. */
const displaced: Readonly<Record<string, readonly [latitude: number, longitude: number]>> = {
  Oregon: [49, -119],
  California: [34, -122],
  Ohio: [41, -90],
  Virginia: [34, -76],
  Canada: [50, -74],
  Ireland: [53, -16],
  London: [58, -1],
  Paris: [42, -2],
  Frankfurt: [50, 13],
  Seoul: [39, 124],
};

export const formatSeconds = (seconds: number): string => `${seconds.toFixed(1)} s`;
export const leavingText = ({ crossing }: Spread): string =>
  `${kit.wholePercent(crossing)} of calls leave their continent`;

const continentOf = (arrival: Arrival | undefined) => kit.cloudRegions[arrival?.region ?? -1]?.continent;

/** Draws the map as it is `now` seconds after the write. Without a time, it shows only the writer, and no result. */
export function raceMap(box: kit.Box, view: kit.Size, title: string, spread: Spread, time?: number): kit.Marks {
  const { arrivals } = spread;
  const now = time ?? 0;
  const hasStarted = time !== undefined;
  const { small, large } = kit.fontSizes(view);
  const heading = large + 8;
  const area = { ...box, y: box.y + heading, height: box.height - heading };
  const { marks: land, locate } = kit.worldMap(area, { west: -138, east: 166, south: -50, north: 70 });
  const radius = kit.clamp(Math.min(area.height / 42, area.width / 110), 2.5, 5.5);
  const places = arrivals.map(({ region }, replica): kit.Point => {
    const { name = "", latitude = 0, longitude = 0 } = kit.cloudRegions[region] ?? {};
    const [north, east] = displaced[name] ?? [latitude, longitude];
    const { x, y } = locate({ latitude: north, longitude: east });
    const angle = 2.1 * (replica - arrivals.findIndex((other) => other.region === region));
    return { x: x + 1.2 * radius * Math.sin(angle), y: y - 1.2 * radius * Math.cos(angle) };
  });
  const hasIt = ({ seconds }: Arrival): boolean => seconds !== null && seconds <= now;
  const hops = arrivals.map((arrival, replica) => {
    const from = places[arrival.source];
    const to = places[replica];
    if (!from || !to || !hasIt(arrival)) return undefined;
    const isFar = continentOf(arrival) !== continentOf(arrivals[arrival.source]);
    return kit.line(from, to, { stroke: isFar ? "orange" : "blue", weight: 1.2, opacity: isFar ? 0.6 : 0.9 });
  });
  const dots = arrivals.map((arrival, replica) =>
    kit.circle(
      places[replica] ?? area,
      radius,
      hasIt(arrival) ? { fill: "blue", stroke: "paper" } : { fill: "paper", stroke: "muted" },
    ),
  );
  const end = lastArrival(arrivals);
  const y = box.y + large / 2 + 1;
  const writer = places[0];
  const watch = `${arrivals.filter(hasIt).length} of ${arrivals.length} in ${formatSeconds(Math.min(now, end))}`;
  const note = { size: small, halo: true, bold: true } as const;
  const origin = kit.cloudRegions[arrivals[0]?.region ?? -1]?.name ?? "";
  const margin = kit.measureText(origin, note) / 2 + 1;
  return [
    kit.text({ x: box.x, y }, title, { size: large, bold: true }),
    kit.text({ x: box.x + box.width, y }, hasStarted ? watch : "?", {
      size: large + 3,
      bold: true,
      align: "end",
      colour: now < end ? "muted" : "blue",
    }),
    kit.rect(area, { fill: kit.pale("ink", 0.03), radius: 4 }),
    land,
    hops,
    dots,
    writer &&
      kit.text(
        { x: kit.clamp(writer.x, box.x + margin, box.x + box.width - margin), y: writer.y - radius - 9 },
        origin,
        {
          ...note,
          align: "middle",
        },
      ),
    hasStarted &&
      kit.text({ x: box.x + box.width / 2, y: box.y + box.height - small / 2 - 2 }, leavingText(spread), {
        ...note,
        colour: "orange",
        align: "middle",
      }),
  ];
}
