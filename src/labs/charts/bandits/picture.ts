// One write races across two maps: with random peers, and with the chosen strategy.
import * as kit from "../chart-kit";
import { lastArrival, recordSpread, type Spread } from "./race";
import { formatSeconds, leavingText, raceMap } from "./race-map";
import type { Settings } from "./settings";

interface Race {
  readonly title: string;
  readonly random: Spread;
  /** Undefined until the reader starts the race. */
  readonly chosen: Spread | undefined;
}

function titleOf({ strategy, reward }: Settings): string {
  if (strategy === "uniform") return "Random peers";
  if (strategy === "distance") return "Peers by distance";
  return reward === "any-speed" ? "No bonus for speed" : "Learned peers";
}

function race(settings: Settings, seed: number, hasStarted: boolean): Race {
  const chosen = hasStarted ? recordSpread(settings, seed) : undefined;
  // Random peer selection does not learn, so one run with the shortest learning time is the baseline for every reward
  // function.
  const baseline = { ...settings, strategy: "uniform", reward: "authors", learning: 1 } as const;
  const random = recordSpread(settings.strategy === "uniform" ? settings : baseline, seed);
  return { title: titleOf(settings), chosen, random };
}

function headline({ random, chosen }: Race): kit.Headline {
  if (!chosen) return kit.rich`With random peers, writes spread in ${formatSeconds(random.visibility)} on average.`;
  const before = formatSeconds(random.visibility);
  const after = formatSeconds(chosen.visibility);
  const note = "Each map follows a typical one.";
  if (before === after) return kit.rich`On average, writes spread in ${after} on both maps. ${note}`;
  return chosen.visibility < random.visibility
    ? kit.rich`On average, writes spread in ${kit.blue(after)} instead of ${before}. ${note}`
    : kit.rich`On average, writes slow down from ${before} to ${kit.red(after)}. ${note}`;
}

const sliderHeight = 24;
const sliderSteps = 24;

function draw({ title, random, chosen }: Race, view: kit.PictureView<Race>): kit.Marks {
  const { width, height, progress, cursor } = view;
  const upper = { x: 0, y: 0, width, height: (height - sliderHeight) / 2 - 4 };
  const lower = { ...upper, y: upper.height + 6 };
  const end = Math.max(lastArrival(random.arrivals), lastArrival(chosen?.arrivals ?? []));
  if (!chosen) return [raceMap(upper, view, "Random peers", random, end), raceMap(lower, view, title, random)];
  const picked = typeof cursor === "number" ? cursor : sliderSteps;
  const now = end * (progress < 1 ? progress : picked / sliderSteps);
  const xOf = kit.linearScale(0, sliderSteps, 52, width - 14);
  const track = height - sliderHeight / 2;
  const stops = Array.from({ length: sliderSteps + 1 }, (_, value) => ({
    value,
    x: xOf(value),
    text: formatSeconds((end * value) / sliderSteps),
  }));
  const value = progress < 1 ? Math.round(progress * sliderSteps) : picked;
  return [
    raceMap(upper, view, "Random peers", random, now),
    raceMap(lower, view, title, chosen, now),
    kit.text({ x: 0, y: track }, "Time", { size: kit.fontSizes(view).small, bold: true }),
    kit.slider(
      { x: 40, y: height - sliderHeight, width: width - 40, height: sliderHeight },
      { label: "Time since the write", stops, value, track },
    ),
  ];
}

const summary = (title: string, spread: Spread): string =>
  `${title}: ${leavingText(spread)}, and the write spreads in ${formatSeconds(lastArrival(spread.arrivals))}.`;

function arrivalIn({ arrivals }: Spread, region: number): string {
  const own = arrivals.filter((arrival) => arrival.region === region);
  return own.every(({ seconds }) => seconds !== null) ? formatSeconds(lastArrival(own)) : "never";
}

const shared = {
  headline,
  draw,
  describe: ({ title, random, chosen }: Race) =>
    `Two world maps follow one write to ${random.arrivals.length} replicas. ${summary("Random peers", random)} ${chosen ? summary(title, chosen) : `${title}: not started.`}`,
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

/** The same race, which waits to be started so that the reader can predict it. */
export const heldRacePicture = kit.definePicture<Settings, Race>({
  ...shared,
  motion: { change: 6000 },
  compute: (settings, seed, { text: moves }) => race(settings, seed, moves !== ""),
  next: ({ chosen }) => (chosen ? undefined : { label: "Start the race", move: "." }),
});
