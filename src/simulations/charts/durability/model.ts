// Loss probabilities and storage overhead of each scheme, from a Markov chain of disk failures and rebuilds.
import { sum } from "../chart-kit";

export const redundancySchemes = {
  copies: "Three copies",
  coded: "Erasure coding",
  haystack: "Haystack (3 copies on RAID 6)",
  double: "Erasure coding in 2 datacentres",
  xor: "Erasure coding with XOR in 3 datacentres",
} as const;
export type Settings = {
  readonly scheme: keyof typeof redundancySchemes;
  readonly data: number;
  readonly parity: number;
  readonly life: number;
  readonly rebuild: number;
  readonly years: number;
  readonly shared: number;
  readonly by: "batch" | "rack";
  readonly batch: number;
  readonly repair: "one" | "all";
  readonly keys: number;
};
type Disks = Pick<Settings, "life" | "rebuild" | "shared" | "by" | "batch" | "repair">;

/** Returns the binomial distribution of the number of blocks hit, each with probability `share`. */
function binomial(blocks: number, share: number): readonly number[] {
  const chances = [(1 - share) ** blocks];
  for (let hit = 1; hit <= blocks; hit++)
    chances.push(((chances[hit - 1] ?? 0) * (blocks - hit + 1) * share) / (hit * (1 - share)));
  return chances;
}

/**
 * Returns a stripe's state distribution after the given days: `down[i]` is the probability that i blocks are missing,
 * and the last entry is data loss. Uses uniformisation: events occur at the maximum rate, and some change nothing. A
 * batch failure hits each block with probability equal to the batch's share of all disks. A rack failure hits one block
 * per stripe, so for a stripe it is just an independent failure.
 */
function stripeDistribution(
  blocks: number,
  needed: number,
  { life, rebuild, shared, by, batch, repair }: Disks,
  days: number,
): readonly number[] {
  const last = blocks - needed + 1;
  const share = batch / 100;
  const correlatedShare = by === "batch" ? shared / 100 : 0;
  const single = (1 - correlatedShare) / life;
  const common = correlatedShare / life / share;
  const repairRate = (missing: number): number =>
    missing === 0 || missing === last ? 0 : (repair === "all" ? missing : 1) / rebuild;
  const rate = blocks * single + common + last / rebuild;
  const moves = Array.from({ length: last }, (_, missing) => {
    const to: number[] = Array.from({ length: last + 1 }, () => 0);
    const add = (state: number, probability: number): void => {
      to[Math.min(state, last)] = (to[Math.min(state, last)] ?? 0) + probability / rate;
    };
    add(missing + 1, (blocks - missing) * single);
    if (common > 0)
      binomial(blocks - missing, share).forEach((probability, hit) => add(missing + hit, probability * common));
    if (missing > 0) add(missing - 1, repairRate(missing));
    to[missing] = (to[missing] ?? 0) + 1 - to.reduce((sum, probability) => sum + probability, 0);
    return to;
  });
  const events = rate * days;
  let down: readonly number[] = Array.from({ length: last + 1 }, (_, missing) => (missing === 0 ? 1 : 0));
  const result: number[] = down.map(() => 0);
  for (
    let event = 0, logWeight = -events;
    event < events + 12 * Math.sqrt(events) + 50;
    event++, logWeight += Math.log(events / event)
  ) {
    const weight = Math.exp(logWeight);
    down.forEach((probability, missing) => {
      result[missing] = (result[missing] ?? 0) + weight * probability;
    });
    const next: number[] = down.map((_, state) => (state === last ? (down[last] ?? 0) : 0));
    moves.forEach((to, missing) =>
      to.forEach((probability, state) => {
        next[state] = (next[state] ?? 0) + probability * (down[missing] ?? 0);
      }),
    );
    down = next;
  }
  return result;
}

const daysPerYear = 365;

/**
 * Returns the cumulative hazard of losing a stripe, −ln P(survival). Near-certain loss is computed from the surviving
 * states, because 1 − P(loss) is then only rounding error.
 */
function cumulativeHazard(blocks: number, needed: number, disks: Disks, days: number): number {
  const states = stripeDistribution(blocks, needed, disks, days);
  const failed = states.at(-1) ?? 0;
  const survival = states.slice(0, -1).reduce((sum, probability) => sum + probability, 0);
  return failed < 0.5 ? -Math.log1p(-failed) : -Math.log(Math.max(survival, 1e-300));
}

const stripeLossProbability = (blocks: number, needed: number, disks: Disks, days: number): number =>
  -Math.expm1(-cumulativeHazard(blocks, needed, disks, days));

/**
 * Returns P(data loss within the time span). A stripe that one datacentre cannot repair is restored from the others
 * within the rebuild time, unless they have lost it too.
 */
export function lossProbability({ scheme, data, parity, years, ...disks }: Settings): number {
  const days = years * daysPerYear;
  /** The average number of stripe losses per day. */
  const daily = (blocks: number, needed: number): number => cumulativeHazard(blocks, needed, disks, days) / days;
  const probabilityWithin = (rate: number): number => -Math.expm1(-rate * days);
  switch (scheme) {
    case "copies":
      return stripeLossProbability(3, 1, disks, days);
    case "coded":
      return stripeLossProbability(data + parity, data, disks, days);
    // The copies are far apart, so failures are not correlated across them.
    case "haystack":
      return stripeLossProbability(3, 1, { ...disks, life: 1 / Math.max(daily(12, 10), 1e-300), shared: 0 }, days);
    // One datacentre loses the stripe, and a second does before it is restored. With XOR, either of two others can be
    // the second.
    case "double":
      return probabilityWithin(2 * daily(data + parity, data) ** 2 * disks.rebuild);
    case "xor":
      return probabilityWithin(4 * daily(data + parity, data) ** 2 * disks.rebuild);
  }
}

/**
 * BLOBs are encrypted, so losing every copy of a key loses the data too. Keys are replicated on disks with the same
 * failure model.
 */
export const dataOrKeyLossProbability = (settings: Settings): number => {
  const data = lossProbability(settings);
  const keys = stripeLossProbability(settings.keys, 1, settings, settings.years * daysPerYear);
  return data + keys - data * keys;
};

export function storageOverhead({ scheme, data, parity }: Settings): number {
  const cell = (data + parity) / data;
  return { copies: 3, coded: cell, haystack: 3 * 1.2, double: 2 * cell, xor: (3 * cell) / 2 }[scheme];
}

/**
 * Returns the steady-state percentage of degraded stripes that are missing at least the given number of blocks.
 */
export function percentMissingAtLeast({ data, parity, ...disks }: Settings, minMissing: number): number {
  const damaged = stripeDistribution(data + parity, data, disks, 20 * disks.rebuild).slice(1);
  return (100 * sum(damaged.slice(minMissing - 1))) / sum(damaged);
}
