// One write races through two worlds: with random peers, and with the chosen strategy. A map shows who calls whom.
import * as kit from "../chart-kit";
import { formatSeconds, leavingText, reachOf, SLIDER_HEIGHT, stopAt, timeSlider } from "./map-parts";
import { hasArrived, lastArrival, recordSpread, type Spread, spreadAtRandom } from "./race";
import { callMap, labelSize, linkMarks, regionMap, replicaMarks, wholeWorld } from "./region-map";
import type { Settings } from "./settings";

interface Race {
  readonly title: string;
  readonly random: Spread;
  /** Undefined until the reader starts the race. */
  readonly chosen: Spread | undefined;
}

const RANDOM = "Random peers";

function titleOf({ strategy, reward }: Settings): string {
  if (strategy === "uniform") return RANDOM;
  if (strategy === "distance") return "Peers by distance";
  return reward === "any-speed" ? "No bonus for speed" : "Learned peers";
}

const race = (settings: Settings, seed: number, hasStarted: boolean): Race => ({
  title: titleOf(settings),
  chosen: hasStarted ? recordSpread(settings, seed) : undefined,
  random: spreadAtRandom(settings, seed),
});

function headline({ random, chosen }: Race): kit.Headline {
  if (!chosen) return kit.rich`With random peers, writes spread in ${formatSeconds(random.visibility)} on average.`;
  const before = formatSeconds(random.visibility);
  const after = formatSeconds(chosen.visibility);
  if (before === after) return kit.rich`On average, writes spread in ${after} either way.`;
  return chosen.visibility < random.visibility
    ? kit.rich`On average, writes spread in ${kit.blue(after)} instead of ${before}.`
    : kit.rich`On average, writes slow down from ${before} to ${kit.red(after)}.`;
}

const SLIDER_STEPS = 24;

const dotsAt = ({ arrivals }: Spread, now: number) =>
  arrivals.map((arrival) => ({ region: arrival.region, isFilled: hasArrived(arrival, now) }));

const shortLeavingText = ({ links }: Spread): string => `${kit.wholePercent(reachOf(links).crossing)} of calls leave`;

/** Writes a map's title and its share of long calls along its southern edge, where there are no regions. */
function mapTitle(box: kit.Box, title: string, spread: Spread, view: kit.Size): kit.Marks {
  const { small, large } = kit.fontSizes(view);
  const centre = box.x + box.width * 0.6;
  const foot = box.y + box.height - small / 2 - 5;
  const style = { bold: true, halo: true, align: "middle" } as const;
  return [
    kit.text({ x: centre, y: foot - large - 2 }, title, { ...style, size: box.width < 400 ? small : large }),
    kit.text({ x: centre, y: foot }, box.width < 400 ? shortLeavingText(spread) : leavingText(spread.links), {
      ...style,
      size: small,
      colour: "orange",
    }),
  ];
}

/** Draws the random world in miniature, for comparison. */
function baselineMap(box: kit.Box, random: Spread, now: number, view: kit.Size): kit.Marks {
  const map = regionMap({ ...box, y: box.y + 16, height: box.height - 32 });
  return [
    kit.text({ x: box.x, y: box.y + 7 }, RANDOM, { size: labelSize(view), bold: true }),
    map.marks,
    linkMarks(map, random.links),
    replicaMarks(map, dotsAt(random, now)),
    kit.text({ x: box.x, y: box.y + box.height - 7 }, shortLeavingText(random), {
      size: labelSize(view),
      bold: true,
      colour: "orange",
    }),
  ];
}

/** One runner of the race: a bar that grows with time, with a notch for each replica that the write has reached. */
function runner(
  box: kit.Box,
  title: string,
  spread: Spread | undefined,
  now: number,
  end: number,
  size: number,
): kit.Marks {
  const font = { size, bold: true };
  const xOf = kit.linearScale(0, end, box.x, box.x + box.width);
  const bar = { x: box.x, y: box.y + 18, height: kit.clamp(box.height - 24, 10, 22) };
  const track = kit.rect({ ...bar, width: box.width }, { fill: kit.pale("ink", 0.06), radius: 3 });
  const name = kit.text({ x: box.x, y: box.y + 8 }, title, font);
  const corner = { x: box.x + box.width, y: box.y + 8 };
  if (!spread) return [name, track, kit.text(corner, "?", { ...font, align: "end" })];
  const elapsed = Math.min(now, lastArrival(spread.arrivals));
  const reached = spread.arrivals.filter((arrival) => hasArrived(arrival, now));
  const notches = reached.map(({ seconds }) => ({ x: xOf(seconds ?? 0), y: bar.y + bar.height / 2 }));
  const wordings = [
    `${reached.length} of ${spread.arrivals.length} in ${formatSeconds(elapsed)}`,
    formatSeconds(elapsed),
  ];
  const watch = kit.firstFitting(wordings, box.width - kit.measureText(title, font) - 8, font);
  return [
    name,
    track,
    kit.rect({ ...bar, width: xOf(elapsed) - box.x }, { fill: kit.pale("ink", 0.28), radius: 3 }),
    kit.dots(notches, 2.5, "bright"),
    kit.text(corner, watch, { ...font, align: "end" }),
  ];
}

function draw({ title, random, chosen }: Race, view: kit.PictureView<Race>): kit.Marks {
  const { width, height } = view;
  const { small } = kit.fontSizes(view);
  const belowHeight = kit.clamp(height * 0.3, 96, 130);
  const mapHeight = Math.min(height - belowHeight - 8, 1.12 * kit.mapHeight(width, wholeWorld));
  const top = (height - mapHeight - belowHeight - 8) / 2;
  const map = regionMap({ x: 0, y: top, width, height: mapHeight });
  const below = top + mapHeight + 8;
  const shown = chosen ?? random;
  const end = Math.max(lastArrival(random.arrivals), lastArrival(shown.arrivals));
  const stop = chosen ? stopAt(view, SLIDER_STEPS) : SLIDER_STEPS;
  const now = (end * stop) / SLIDER_STEPS;
  const insetWidth = chosen ? Math.min(width * 0.34, 2.06 * (belowHeight - 32)) : -6;
  const left = insetWidth + 18;
  const lane = { x: left, y: below, width: width - left - 12, height: (belowHeight - SLIDER_HEIGHT) / 2 };
  const times = Array.from({ length: SLIDER_STEPS + 1 }, (_, step) => formatSeconds((end * step) / SLIDER_STEPS));
  const track = { left, right: left + lane.width, top: below + 2 * lane.height };
  return [
    callMap(map, shown.links, dotsAt(shown, now)),
    mapTitle(map.box, chosen ? title : RANDOM, shown, view),
    chosen && baselineMap({ x: 0, y: below, width: insetWidth, height: belowHeight }, random, now, view),
    runner(lane, RANDOM, random, now, end, small),
    runner({ ...lane, y: below + lane.height }, title, chosen, now, end, small),
    chosen && timeSlider("Time since the write", times, stop, track),
  ];
}

const summary = (title: string, spread: Spread): string =>
  `${title}: ${leavingText(spread.links)}, and the write spreads in ${formatSeconds(lastArrival(spread.arrivals))}.`;

function arrivalIn({ arrivals }: Spread, region: number): string {
  const own = arrivals.filter((arrival) => arrival.region === region);
  return own.every(({ seconds }) => seconds !== null) ? formatSeconds(lastArrival(own)) : "never";
}

const shared = {
  interim: ({ chosen }: Race) => chosen && "The same write sets off in both worlds. Which will finish first?",
  headline,
  draw,
  describe: ({ title, random, chosen }: Race) =>
    `A world map shows who calls whom, as one typical write spreads to ${random.arrivals.length} replicas. ${summary(RANDOM, random)} ${chosen ? summary(title, chosen) : `${title}: not started.`}`,
  table: ({ random, chosen }: Race) => ({
    columns: ["The write has reached all of", "With random peers", "With chosen peers"],
    rows: [...new Set(random.arrivals.map(({ region }) => region))].map((region) => [
      kit.cloudRegions[region]?.name ?? "",
      arrivalIn(random, region),
      chosen ? arrivalIn(chosen, region) : "not started",
    ]),
  }),
};

export const racePicture = kit.definePicture<Settings, Race>({
  ...shared,
  motion: { opening: 6000, change: 4000 },
  compute: (settings, seed) => race(settings, seed, true),
});

/** The random world alone, at full size. */
export const baselinePicture = kit.definePicture<Settings, Race>({
  ...shared,
  compute: (settings, seed) => race(settings, seed, false),
});

/** The same race, which waits to be started so that the reader can predict it. */
export const heldRacePicture = kit.definePicture<Settings, Race>({
  ...shared,
  motion: { change: 6000 },
  compute: (settings, seed, { text: moves }) => race(settings, seed, moves !== ""),
  next: ({ chosen }) => (chosen ? undefined : { label: "Start the race", move: "." }),
});
