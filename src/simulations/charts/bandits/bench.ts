// The settings of the closing article's experiment, and their translation into a contender and a changing world.
import {
  choiceOptions,
  cloudRegions,
  type Hue,
  keyedRandom,
  memoizeRecent,
  randomPurpose,
  type StudySpec,
} from "../chart-kit";
import type { Conditions, LinkFault } from "./conditions";
import { type Contender, contenders, frozenWeights, learnerWith, type RewardWeights } from "./contenders";
import { regionIndex } from "./settings";
import { type SurpriseId, surprises } from "./surprises";
import { CHANGE_MS, END_MS, runTrial, trafficUntil, type Trial } from "./trial";

export const contenderNames = {
  random: "Random peers",
  fixed: "Fixed rule",
  stopwatch: "Stopwatch",
  patched: "Patched rule",
  learner: "Learner",
} as const;
export type ContenderId = keyof typeof contenderNames;

export const contenderHues: Readonly<Record<ContenderId, Hue>> = {
  random: "sand",
  fixed: "muted",
  stopwatch: "teal",
  patched: "purple",
  learner: "blue",
};

/** How long each set of congested links lasts, in seconds. The longest is the whole scored period. */
export const periods = ["never", "120", "30", "10", "3", "1", "0.3"] as const;
export type Period = (typeof periods)[number];

export type World = Readonly<{
  /** A region's name, "Atlantic" or "nothing". */
  slow: string;
  /** A region's name, or "everywhere". */
  writers: string;
  period: Period;
  surprise: SurpriseId | "none";
}>;

export type BenchSettings = World & Readonly<RewardWeights> & Readonly<{ contender: ContenderId }>;

export const calmWorld: World = { slow: "nothing", writers: "everywhere", period: "never", surprise: "none" };

const regionOptions = cloudRegions.map(({ name }) => ({ value: name, title: name }));

export const weightRanges = {
  speed: { max: 3, step: 0.25 },
  news: { max: 8, step: 0.5 },
  money: { max: 10, step: 0.5 },
} as const;

const weight = (id: keyof RewardWeights, title: string, help: string) =>
  ({ kind: "number", title, help, min: 0, ...weightRanges[id], initial: frozenWeights[id] }) as const;

export const benchParameters: StudySpec<BenchSettings>["parameters"] = {
  contender: {
    kind: "choice",
    title: "Peer selection",
    help: "The rule whose calls the map shows, and that a chart measures.",
    initial: "learner",
    options: choiceOptions(contenderNames),
  },
  slow: {
    kind: "choice",
    title: "Slow links",
    help: "These links gain a second of delay after the first minute.",
    initial: calmWorld.slow,
    options: [{ value: "nothing", title: "None" }, { value: "Atlantic", title: "The Atlantic" }, ...regionOptions],
  },
  writers: {
    kind: "choice",
    title: "Writers",
    help: "Where the 15 clients are after the first minute.",
    initial: calmWorld.writers,
    options: [{ value: "everywhere", title: "One in each region" }, ...regionOptions],
  },
  period: {
    kind: "choice",
    title: "Time between changes",
    help: "At each change, a new set of 25 links gains a second of delay.",
    initial: calmWorld.period,
    options: periods.map((value) => ({ value, title: value === "never" ? "No congestion" : `${value} s` })),
  },
  surprise: {
    kind: "choice",
    title: "Surprise",
    help: "An incident that the rules were not designed for. It replaces the other changes.",
    initial: calmWorld.surprise,
    options: [
      { value: "none", title: "None" },
      ...Object.entries(surprises).map(([value, { title }]) => ({ value, title })),
    ],
  },
  speed: weight("speed", "Speed", "The learner's fine for each 100 ms that a call takes."),
  news: weight("news", "News", "The learner's pay for each write that a call delivers."),
  money: weight("money", "Money", "The learner's fine for a call between continents."),
};

/** The seed of the figures. Of the stored seeds, it stays closest to the means in the first three experiments. */
export const TYPICAL_SEED = 4;

const DELAY_MS = 1000;
const CONGESTED_LINKS = 25;

const allRegions = cloudRegions.map((_, region) => region);
const continent = (name: string) => ({ regions: allRegions.filter((each) => cloudRegions[each]?.continent === name) });

function slowLinks(slow: string): readonly LinkFault[] {
  if (slow === "nothing") return [];
  if (slow === "Atlantic") return [{ between: continent("North America"), and: continent("Europe"), delay: DELAY_MS }];
  return [{ between: { regions: [regionIndex(slow)] }, delay: DELAY_MS }];
}

const everyLinkCongested = allRegions.flatMap((one) =>
  allRegions
    .slice(one + 1)
    .map((other): LinkFault => ({ between: { regions: [one] }, and: { regions: [other] }, delay: DELAY_MS })),
);

function congestedLinks(seed: number, nthChange: number): readonly LinkFault[] {
  const chosen = new Set<number>();
  for (let draw = 0; chosen.size < CONGESTED_LINKS; draw++)
    chosen.add(Math.floor(keyedRandom(seed, randomPurpose.fault, nthChange, draw) * everyLinkCongested.length));
  return [...chosen].flatMap((link) => everyLinkCongested[link] ?? []);
}

export function changesIn({ slow, writers, period, surprise }: World, seed: number): readonly Conditions[] {
  if (surprise !== "none") return surprises[surprise].phases;
  const lasting = { faults: slowLinks(slow), ...(writers !== "everywhere" && { writers: [regionIndex(writers)] }) };
  if (period === "never") return [{ from: CHANGE_MS, ...lasting }];
  const periodMs = Math.round(1000 * Number(period));
  return Array.from({ length: (END_MS - CHANGE_MS) / periodMs }, (_, nth) => ({
    ...lasting,
    from: CHANGE_MS + nth * periodMs,
    faults: [...lasting.faults, ...congestedLinks(seed, nth)],
  }));
}

export const worldOf = ({ slow, writers, period, surprise }: World): World => ({ slow, writers, period, surprise });

function ruleOf({
  contender,
  speed,
  news,
  money,
}: RewardWeights & Pick<BenchSettings, "contender">): Contender | undefined {
  if (contender === "random") return undefined;
  return contender === "learner" ? learnerWith({ speed, news, money }) : contenders[contender];
}

const cachedTrial = memoizeRecent(
  (rule: Contender | undefined, world: World, seed: number) => runTrial(rule, changesIn(world, seed), seed),
  100,
);

export const trialOf = (settings: BenchSettings, seed: number): Trial =>
  cachedTrial(ruleOf(settings), worldOf(settings), seed);

/** Returns a frozen contender's calls up to a surprise's peak. */
export const trafficToPeak = memoizeRecent((surprise: SurpriseId, contender: ContenderId, seed: number) => {
  const { phases, peak } = surprises[surprise];
  return trafficUntil(ruleOf({ ...frozenWeights, contender }), phases, seed, peak);
}, 25);
