// Plays many conflicts and counts what happened to each region's writes.
import { cloudRegions, memoizeRun, seededChoose } from "../chart-kit";
import { type ConflictRule, type ReplicaNumbering, simulateConflict, type Write } from "./conflict";

export type Settings = Readonly<{
  rule: ConflictRule;
  numbering: ReplicaNumbering;
  writers: number;
  within: number;
  cheat: boolean;
  where: string;
}>;

export const conflictCount = 600;

export interface RegionTally {
  readonly kept: number;
  readonly stomped: number;
  /**
   * How many of the overwritten ("stomped") writes lost to a higher version number, and so never came to a tie-break.
   */
  readonly superseded: number;
}

export interface Tally {
  /** Indexed like `cloudRegions`. */
  readonly regions: readonly RegionTally[];
  /** The percentages of conflicts that the tie-break decided, and after which the replicas disagree. */
  readonly tied: number;
  readonly apart: number;
  /** A conflict that the least successful region lost, preferably in a tie and to the most successful one. */
  readonly example: { readonly stomped: Write; readonly kept: Write } | undefined;
}

/** Returns the percentage of a region's writes that survived. */
export const shareKept = ({ kept, stomped }: RegionTally): number => (100 * kept) / Math.max(1, kept + stomped);

const cachedTally = memoizeRun((settings: Settings, seed: number): Tally => {
  const cheat = settings.cheat ? cloudRegions.findIndex(({ name }) => name === settings.where) : undefined;
  const terms = { ...settings, cheat };
  const choose = seededChoose(seed);
  const conflicts = Array.from({ length: conflictCount }, () => simulateConflict(terms, choose));
  const losses = conflicts.flatMap(({ writes, winner }) =>
    writes.filter((write) => write !== winner).map((stomped) => ({ stomped, kept: winner })),
  );
  const regions = cloudRegions.map((_, region): RegionTally => {
    const lost = losses.filter(({ stomped }) => stomped.region === region);
    return {
      kept: conflicts.filter(({ winner }) => winner.region === region).length,
      stomped: lost.length,
      superseded: lost.filter(({ stomped, kept }) => kept.count > stomped.count).length,
    };
  });
  const rates = regions.map(shareKept);
  const worst = rates.indexOf(Math.min(...rates));
  const best = rates.indexOf(Math.max(...rates));
  const ofWorst = losses.filter(({ stomped }) => stomped.region === worst);
  const toBest = ofWorst.filter(({ kept }) => kept.region === best);
  return {
    regions,
    tied: (100 * conflicts.filter(({ tied }) => tied).length) / conflictCount,
    apart: (100 * conflicts.filter(({ agreed }) => !agreed).length) / conflictCount,
    example: toBest.find(({ stomped, kept }) => stomped.count === kept.count) ?? toBest[0] ?? ofWorst[0],
  };
});

/** The chosen region affects the conflicts only if it cheats, so one tally usually serves every region. */
export const tallyOf = (settings: Settings, seed: number): Tally =>
  cachedTally({ ...settings, where: settings.cheat ? settings.where : "" }, seed);
