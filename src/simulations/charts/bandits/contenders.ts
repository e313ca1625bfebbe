// The peer-selection rules that the closing article compares. Each replica ranks the regions and calls the first few
// most often; the rules differ only in how they rank.
//
// These rules and their constants were fixed before the surprises in `surprises.ts` were invented. Changing them would
// invalidate that experiment.
import { cloudRegions, crossesContinents, exp, ln, roundTripsMs } from "../chart-kit";

/** The weights of the learner's reward for a call. */
export interface RewardWeights {
  /** The fine for each 100 ms that the call took. */
  readonly speed: number;
  /** The pay for each write that the call delivered, in either direction. */
  readonly news: number;
  /** The fine for a call between continents. */
  readonly money: number;
}

export type Contender = {
  /** The kth region in the ranking is called in proportion to 1 / k^skew. */
  readonly skew: number;
} & (
  | { readonly ranksBy: "table" }
  | {
      readonly ranksBy: "stopwatch";
      /** The weight of the latest call in the moving average. */
      readonly step: number;
      /** The share of calls that go to a region from which the last few writes all came. */
      readonly follows: number;
    }
  | { readonly ranksBy: "reward"; readonly step: number; readonly weights: RewardWeights }
);

export const frozenWeights: RewardWeights = { speed: 1, news: 2, money: 0 };

export const learnerWith = (weights: RewardWeights): Contender => ({
  ranksBy: "reward",
  skew: 1.9,
  step: 0.2,
  weights,
});

export const contenders = {
  fixed: { ranksBy: "table", skew: 1.7 },
  stopwatch: { ranksBy: "stopwatch", skew: 1.7, step: 0.5, follows: 0 },
  patched: { ranksBy: "stopwatch", skew: 1.7, step: 0.5, follows: 0.2 },
  learner: learnerWith(frozenWeights),
} as const satisfies Readonly<Record<string, Contender>>;

/** What a caller observes of one call. */
export interface CallOutcome {
  /** The peer's region. */
  readonly region: number;
  /** The measured round trip or, for a failed call, the time until it failed. In milliseconds. */
  readonly roundTrip: number;
  readonly duration: number;
  readonly delivered: number;
}

/** The number of consecutive writes from one region after which the patch follows it. */
const STREAK = 3;

/** One replica's ranking of the regions. Regions are indices into `cloudRegions`. */
export class Ranking {
  private readonly scores: Float64Array;
  private readonly tries = new Uint32Array(cloudRegions.length);
  /** From best to worst. */
  private readonly order: number[];
  private readonly cumulativeOdds: Float64Array;
  private lastOrigin = -1;
  private streak = 0;

  /** `chance` returns a uniform sample from [0, 1). The learner starts with no scores, in a random order. */
  constructor(
    private readonly rule: Contender,
    private readonly home: number,
    regions: readonly number[],
    private readonly chance: () => number,
  ) {
    const scores = Float64Array.from(roundTripsMs[home] ?? [], (ms) => (rule.ranksBy === "reward" ? 0 : -ms));
    this.scores = scores;
    this.order = regions
      .map((region) => ({ region, score: scores[region] ?? 0, tie: chance() }))
      .sort((one, other) => other.score - one.score || one.tie - other.tie)
      .map(({ region }) => region);
    let total = 0;
    const sums = Float64Array.from(regions, (_, rank) => (total += exp(-rule.skew * ln(rank + 1))));
    this.cumulativeOdds = sums.map((sum) => sum / total);
  }

  /** Returns the region to call next. */
  choose(): number {
    const { rule, cumulativeOdds, order } = this;
    const hasLead = this.streak >= STREAK && this.lastOrigin !== this.home;
    if (rule.ranksBy === "stopwatch" && rule.follows > 0 && hasLead && this.chance() < rule.follows)
      return this.lastOrigin;
    const sample = this.chance();
    let rank = 0;
    while (sample >= (cumulativeOdds[rank] ?? Infinity)) rank++;
    return order[rank] ?? this.home;
  }

  /** Records the region in which a newly received write was made. */
  receive(origin: number): void {
    this.streak = origin === this.lastOrigin ? this.streak + 1 : 1;
    this.lastOrigin = origin;
  }

  learn({ region, roundTrip, duration, delivered }: CallOutcome): void {
    const { rule, tries } = this;
    if (rule.ranksBy === "table") return;
    if (rule.ranksBy === "stopwatch") return this.update(region, -roundTrip, rule.step);
    const { speed, news, money } = rule.weights;
    const crosses = crossesContinents(region, this.home);
    const reward = news * delivered - (speed * duration) / 100 - (crosses ? money : 0);
    const nth = (tries[region] ?? 0) + 1;
    tries[region] = nth;
    this.update(region, reward, Math.max(rule.step, 1 / nth));
  }

  /** Moves a region's score towards `value`, and restores the order by insertion. */
  private update(region: number, value: number, step: number): void {
    const { scores, order } = this;
    const before = scores[region] ?? 0;
    const score = before + step * (value - before);
    scores[region] = score;
    let rank = order.indexOf(region);
    for (; rank > 0 && (scores[order[rank - 1] ?? 0] ?? 0) < score; rank--) order[rank] = order[rank - 1] ?? 0;
    for (; rank < order.length - 1 && (scores[order[rank + 1] ?? 0] ?? 0) > score; rank++)
      order[rank] = order[rank + 1] ?? 0;
    order[rank] = region;
  }
}
