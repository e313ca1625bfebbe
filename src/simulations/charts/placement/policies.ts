// Placement policies: by age, by an oracle that knows next week's load, and by online learning.
import { ageWhenLoadBelow } from "./curves";
import { newBlobType, type Volume, volumeTypes } from "./volumes";

export interface Tier {
  readonly id: "hot" | "warm" | "cold";
  readonly kept: number;
  readonly limit: number;
}

/**
 * Each tier's storage overhead, and its limit in reads per second per terabyte. Hot and warm are from the paper (§3,
 * §5.4); cold is an assumption.
 */
export const tiers: readonly Tier[] = [
  { id: "hot", kept: 3.6, limit: Infinity },
  { id: "warm", kept: 2.1, limit: 20 },
  { id: "cold", kept: 1.4, limit: 1 },
];
export const [hot, warm, cold] = tiers as readonly [Tier, Tier, Tier];

/** The penalty added to a week's storage cost if the load exceeds the tier's limit. */
const overloadPenalty = 6;
const weeklyCost = ({ kept, limit }: Tier, load: number): number => kept + (load > limit ? overloadPenalty : 0);

export type Feature = "age" | "type" | "owner" | "reads";
export interface PlacementPolicy {
  place(volume: Volume, age: number): Tier;
  /** Called each week, once the volume's load is known. */
  learn?(volume: Volume, age: number): void;
}

/** One age limit for all types. */
export const ageLimitPolicy = (warmFrom: number): PlacementPolicy => ({
  place: (_, age) => (7 * age >= warmFrom ? warm : hot),
});

const daysUnderLimit = new Map(
  volumeTypes.map((type) => [
    type,
    [cold, warm].map((tier) => ({ tier, day: ageWhenLoadBelow(type === newBlobType ? "photo" : type, tier.limit) })),
  ]),
);

/** An age limit per type, from the measured curves. An unknown type is treated as photos. */
export const perTypeAgePolicy: PlacementPolicy = {
  place: ({ type }, age) => daysUnderLimit.get(type)?.find(({ day }) => 7 * age >= day)?.tier ?? hot,
};

const cheapest = (cost: (tier: Tier) => number): Tier =>
  tiers.reduce((best, tier) => (cost(tier) < cost(best) ? tier : best));

export const oraclePolicy: PlacementPolicy = {
  place: ({ loads }, age) => cheapest((tier) => weeklyCost(tier, loads[age] ?? 0)),
};

/**
 * Two online logistic regressions, one per tier limit, each estimating the probability that next week's load exceeds
 * it.
 */
export function learningPolicy(features: readonly Feature[]): PlacementPolicy {
  const [knowsAge, knowsOwner, knowsReads, knowsType] = (["age", "owner", "reads", "type"] as const).map((one) =>
    features.includes(one) ? 1 : 0,
  );
  // One weight for each of the three numeric features, and one per type.
  const weights = [warm, cold].map(({ limit }) => ({ limit, of: new Float64Array(3 + volumeTypes.length) }));
  const featuresOf = (
    volume: Volume,
    age: number,
  ): readonly [age: number, owner: number, reads: number, type: number] => [
    (knowsAge ?? 0) * (Math.log(age + 1) - 2),
    volume.famous ? (knowsOwner ?? 0) : 0,
    (knowsReads ?? 0) * Math.log10(volume.loads[age - 1] ?? 1),
    3 + (knowsType ?? 0) * volumeTypes.indexOf(volume.type),
  ];
  const predict = (of: Float64Array, [age, owner, reads, type]: ReturnType<typeof featuresOf>): number =>
    1 / (1 + Math.exp(-((of[0] ?? 0) * age + (of[1] ?? 0) * owner + (of[2] ?? 0) * reads + (of[type] ?? 0))));
  return {
    place: (volume, age) => {
      const inputs = featuresOf(volume, age);
      const [beyondWarm = 0, beyondCold = 0] = weights.map(({ of }) => predict(of, inputs));
      return cheapest(
        ({ id, kept }) => kept + overloadPenalty * (id === "hot" ? 0 : id === "warm" ? beyondWarm : beyondCold),
      );
    },
    learn: (volume, age) => {
      const inputs = featuresOf(volume, age);
      for (const { limit, of } of weights) {
        const step = 0.1 * (((volume.loads[age] ?? 0) > limit ? 1 : 0) - predict(of, inputs));
        for (const index of [0, 1, 2] as const) of[index] = (of[index] ?? 0) + step * inputs[index];
        of[inputs[3]] = (of[inputs[3]] ?? 0) + step;
      }
    },
  };
}

export interface PolicyCosts {
  readonly cost: number;
  readonly kept: number;
  readonly late: number;
}

/**
 * Simulates the weeks in order: places each volume, applies its load and trains the policy. Measures the weeks in
 * [`from`, `to`).
 */
export function evaluatePolicy(
  volumes: readonly Volume[],
  policy: PlacementPolicy,
  from: number,
  to: number,
  only?: typeof newBlobType,
): PolicyCosts {
  const sum = { cost: 0, kept: 0, late: 0, weeks: 0 };
  let reads = 0;
  for (let week = 0; week < to; week++) {
    // Volumes fill in hot storage, so there is no decision in their first week.
    const existing = volumes.filter(({ createdWeek }) => createdWeek < week);
    for (const volume of week < from ? [] : existing) {
      if (only !== undefined && volume.type !== only) continue;
      const load = volume.loads[week - volume.createdWeek] ?? 0;
      const tier = policy.place(volume, week - volume.createdWeek);
      sum.cost += weeklyCost(tier, load);
      sum.kept += tier.kept;
      sum.weeks++;
      reads += load;
      if (load > tier.limit) sum.late += load;
    }
    if (policy.learn) for (const volume of existing) policy.learn(volume, week - volume.createdWeek);
  }
  return {
    cost: sum.cost / sum.weeks,
    kept: sum.kept / sum.weeks,
    late: (100 * sum.late) / reads,
  };
}
