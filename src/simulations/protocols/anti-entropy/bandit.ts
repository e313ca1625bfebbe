// Peer selection as a multi-armed bandit: each peer is an arm, valued by its rewards (authors' code, bandit.go).
import { ln } from "../lab-kit";

export const strategies = {
  uniform: "Random peer",
  "epsilon-1": "Epsilon-greedy, 0.1",
  "epsilon-2": "Epsilon-greedy, 0.2",
  "epsilon-5": "Epsilon-greedy, 0.5",
  annealing: "Annealing",
  ucb: "Upper confidence bound (not in the authors' code)",
  thompson: "Thompson sampling (not in the authors' code)",
  distance: "Distance-based (1987)",
} as const;
export type Strategy = keyof typeof strategies;

/** A one-line explanation of each strategy. */
export const strategyDescriptions: Readonly<Record<Strategy, string>> = {
  uniform: "All peers are equally likely.",
  "epsilon-1": "One session in ten is with a random peer, the others with the best one.",
  "epsilon-2": "One session in five is with a random peer, the others with the best one.",
  "epsilon-5": "Every other session is with a random peer, the others with the best one.",
  annealing: "Random peers at first, then more and more often the best one so far.",
  ucb: "The best peer, with a bonus for peers that were rarely called.",
  thompson: "The peer with the best random estimate. The less is known about a peer, the more its estimate varies.",
  distance: "Nearby peers are called more often. Nothing is learned.",
};

/** One replica's estimates and pull counts, indexed by arm. */
export interface ArmEstimates {
  readonly values: ArrayLike<number>;
  readonly counts: ArrayLike<number>;
  readonly pulls: number;
}

/** A source of randomness: Bernoulli trials and uniform integers. */
export interface RandomSource {
  happens(probability: number): boolean;
  below(size: number): number;
}

/** Returns the probability of exploring on the next pull. Annealing uses 1 / ln t, with t counted from 1. */
function explorationRate(strategy: Strategy, { pulls }: ArmEstimates): number {
  switch (strategy) {
    case "epsilon-1":
      return 0.1;
    case "epsilon-2":
      return 0.2;
    case "epsilon-5":
      return 0.5;
    case "annealing":
      return 1 / ln(pulls + 1 + 1e-7);
    case "uniform":
      return 1;
    case "ucb":
    case "thompson":
    case "distance":
      return 0;
  }
}

/** Returns the arm with the highest score. Ties go to the first arm or, given `random`, to a random one. */
export function bestArm(size: number, score: (arm: number) => number, random: RandomSource | undefined): number {
  let found = 0;
  let greatest = -Infinity;
  let equals = 1;
  for (let arm = 0; arm < size; arm++) {
    const scored = score(arm);
    if (scored > greatest) {
      found = arm;
      greatest = scored;
      equals = 1;
    } else if (random && scored === greatest && random.below(++equals) === 0) found = arm;
  }
  return found;
}

/** Chooses the next arm. The chart adds Thompson sampling and distance-based selection. */
export function selectArm(strategy: Strategy, arms: ArmEstimates, randomTies: boolean, random: RandomSource): number {
  const { values, counts, pulls } = arms;
  const tie = randomTies ? random : undefined;
  if (strategy === "ucb") {
    const log = 2 * ln(pulls + 1);
    const bound = (arm: number): number =>
      counts[arm] === 0 ? Infinity : (values[arm] ?? 0) + 0.25 * Math.sqrt(log / (counts[arm] ?? 1));
    return bestArm(values.length, bound, tie);
  }
  return random.happens(explorationRate(strategy, arms))
    ? random.below(values.length)
    : bestArm(values.length, (arm) => values[arm] ?? 0, tie);
}

/** Updates an arm's estimate with its nth reward: a sample average or, given `step`, a constant learning rate. */
export const updatedEstimate = (value: number, reward: number, nth: number, step: number | undefined): number =>
  value + (reward - value) * (step ?? 1 / nth);

// The initiator's reward for a session (authors' code, entropy.go), and the alternatives that the reading group
// proposed.

/** One phase of a productive session: the pull or the push. */
interface SessionPhase {
  /** The round-trip time, in milliseconds. */
  readonly took: number;
  readonly items: number;
}

export interface SessionResult {
  readonly pull: SessionPhase;
  readonly push: SessionPhase | undefined;
  /** Whether the session is intercontinental, where traffic costs money. */
  readonly crosses: boolean;
  /** The mean age of the pulled writes, in milliseconds, which is how stale local reads were. */
  readonly age: number;
  /** Whether both objects of a pair that was edited together arrived in this session. */
  readonly pair: boolean;
}

export const rewardOptions = {
  authors: "The authors' reward",
  "any-speed": "Without the speed term",
  "speed-only": "Speed only",
  "any-number": "Without the term for several items",
  money: "Lower for intercontinental sessions",
  fresh: "Higher for recent writes",
  items: "Higher for every item",
  pairs: "Higher for objects edited together",
} as const;
export type RewardId = keyof typeof rewardOptions;

const speedBonus = ({ took }: SessionPhase): number => (took < 5 ? 0.2 : took <= 100 ? 0.1 : 0);

/** Returns the reward for a session that exchanged something. Any other session earns 0. */
export function computeReward(by: RewardId, session: SessionResult): number {
  const halves = session.push ? [session.pull, session.push] : [session.pull];
  const sum = (of: (half: SessionPhase) => number): number => halves.reduce((total, half) => total + of(half), 0);
  const noveltyBonus = halves.length * 0.25;
  const speed = sum(speedBonus);
  const batchBonus = sum(({ items }) => (items > 1 ? 0.05 : 0));
  switch (by) {
    case "authors":
      return noveltyBonus + speed + batchBonus;
    case "any-speed":
      return noveltyBonus + batchBonus;
    case "speed-only":
      return speed;
    case "any-number":
      return noveltyBonus + speed;
    case "money":
      return noveltyBonus + speed + batchBonus - (session.crosses ? 0.4 : 0);
    case "fresh":
      return noveltyBonus + speed + batchBonus + 0.5 * Math.max(0, 1 - session.age / 2000);
    case "items":
      return noveltyBonus + speed + sum(({ items }) => items * 0.05);
    case "pairs":
      return noveltyBonus + speed + batchBonus + (session.pair ? 0.5 : 0);
  }
}
