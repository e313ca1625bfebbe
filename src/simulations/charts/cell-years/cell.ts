// Simulates the lifetime of an f4 cell: disks fail, singly or in bursts, and their blocks are rebuilt elsewhere.
import { type Choose, sampleExponential, sampleUniform } from "../chart-kit";

/** f4, §6.4: 14 racks, each with 15 hosts of 30 disks. */
export const rackCount = 14;
export const disksPerRack = 15 * 30;
export const diskCount = rackCount * disksPerRack;
/** Blocks per disk: 4 TB disks and 1 GB blocks. A stripe has one block on each rack. */
const blocksPerDisk = 4000;
const stripeCount = disksPerRack * blocksPerDisk;

/** The number of copysets (distinct sets of fourteen disks that hold a stripe) under each placement. */
const copysetCounts = { any: stripeCount, groups: disksPerRack } as const;

export type Settings = Readonly<{
  rate: number;
  rebuild: number;
  outages: number;
  dead: number;
  placement: keyof typeof copysetCounts;
  parity: number;
  years: number;
}>;

interface DiskFailure {
  readonly day: number;
  readonly rack: number;
  /** The disk's index among the rack's working disks. */
  readonly survivor: number;
}

/** One disk's failure, or a power cut. */
export interface FailureEvent {
  readonly day: number;
  readonly isPowerCut: boolean;
  /** The number of disks down just after the event. */
  readonly down: number;
}

export interface LifetimeResult {
  /** P(some stripe is lost), conditional on the sampled disk failures. */
  readonly lossProbability: number;
  /** The expected number of lost stripes. */
  readonly stripes: number;
  readonly failures: number;
  readonly events: readonly FailureEvent[];
  /** Every failure of a working disk, in order of time. */
  readonly failed: readonly DiskFailure[];
}

/**
 * Scratch space for `stripeLossProbability`, which runs twice per disk failure. Long enough for any number of parity
 * blocks.
 */
const scratchProbabilities = new Float64Array(rackCount + 2);

/** Returns P(a random stripe is missing more than `parity` blocks), given the number of failed disks on each rack. */
function stripeLossProbability(failedPerRack: Int32Array, parity: number): number {
  // Indexed by the number of missing blocks. The last entry covers every count above `parity`.
  scratchProbabilities.fill(0, 1, parity + 2);
  scratchProbabilities[0] = 1;
  for (const failedInRack of failedPerRack) {
    if (failedInRack === 0) continue;
    const share = failedInRack / disksPerRack;
    for (let lacking = parity + 1; lacking >= 0; lacking--) {
      const stays = lacking > parity ? 1 : 1 - share;
      scratchProbabilities[lacking] =
        (scratchProbabilities[lacking] as number) * stays +
        (lacking > 0 ? (scratchProbabilities[lacking - 1] as number) * share : 0);
    }
  }
  return scratchProbabilities[parity + 1] as number;
}

const anyStripeLost = (perStripe: number, placement: Settings["placement"]): number =>
  -Math.expm1(-perStripe * copysetCounts[placement]);

/** Returns P(some stripe is lost) while these disks are down. Disks are numbered rack by rack. */
export function lossProbabilityWithout(disks: readonly number[], { parity, placement }: Settings): number {
  const failedPerRack = new Int32Array(rackCount);
  for (const disk of disks) {
    const rack = Math.floor(disk / disksPerRack);
    failedPerRack[rack] = (failedPerRack[rack] as number) + 1;
  }
  return anyStripeLost(stripeLossProbability(failedPerRack, parity), placement);
}

/**
 * Samples the disk failures, then averages stripe loss analytically over all placements. A one-in-a-thousand loss
 * therefore shows up without a thousand runs.
 */
export function simulateLifetime(
  { rate, rebuild, outages, dead, placement, parity, years }: Settings,
  choose: Choose,
): LifetimeResult {
  const end = 365 * years;
  const year = 365;
  const everyRack = Array.from({ length: rackCount }, (_, rack) => rack);
  const failedPerRack = new Int32Array(rackCount);
  const events: FailureEvent[] = [];
  /** Rebuilds all take the same time, so they complete in this order. The disks from index `back` are still down. */
  const failed: DiskFailure[] = [];
  const next = (times: number, of = 1): number =>
    times === 0 ? Infinity : sampleExponential(year / times / of, choose);
  let failure = next(rate / 100, diskCount);
  let outage = next(outages);
  let back = 0;
  let lost = 0;
  let failures = 0;
  let lacking = 0;
  while (Math.min(failure, outage) < end) {
    const day = Math.min(failure, outage);
    for (let one = failed[back]; one !== undefined && one.day + rebuild <= day; one = failed[++back])
      failedPerRack[one.rack] = (failedPerRack[one.rack] as number) - 1;
    const before = lacking === 0 ? 0 : stripeLossProbability(failedPerRack, parity);
    const struck = day === failure ? 1 : Math.round((diskCount * dead) / 100);
    for (let disk = 0; disk < struck; disk++) {
      const rack = choose(everyRack);
      const survivor = Math.floor(sampleUniform(choose) * disksPerRack) - (failedPerRack[rack] as number);
      // Skip a disk that is already down.
      if (survivor < 0) continue;
      failedPerRack[rack] = (failedPerRack[rack] as number) + 1;
      failed.push({ day, rack, survivor });
    }
    lacking = stripeLossProbability(failedPerRack, parity);
    lost += Math.max(0, lacking - before);
    failures += struck;
    events.push({ day, isPowerCut: day !== failure, down: failed.length - back });
    if (day === failure) failure = day + next(rate / 100, diskCount);
    else outage = day + next(outages);
  }
  return {
    lossProbability: anyStripeLost(lost, placement),
    stripes: lost * stripeCount,
    failures,
    events,
    failed,
  };
}
