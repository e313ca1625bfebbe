// Follows one volume of photos through its first year under a policy.
import { cold, evaluatePolicy, oraclePolicy, type PlacementPolicy, type Tier, warm } from "./policies";
import { simulatedWeeks, usualLoads, type Volume, warmUpWeeks } from "./volumes";

export const weeksFollowed = 52;

export interface Placement {
  /** The volume's tier by age in weeks. */
  readonly tiers: readonly Tier["id"][];
}

/**
 * Returns a photo volume whose first year falls within the measured weeks. Prefers a celebrity's volume, and then one
 * that becomes popular again when it is old.
 */
export function volumeToFollow(volumes: readonly Volume[]): Volume {
  const photos = volumes.filter(
    ({ type, createdWeek }) =>
      type === "photo" && createdWeek >= warmUpWeeks && createdWeek + weeksFollowed <= simulatedWeeks,
  );
  const isRevived = ({ loads }: Volume): boolean =>
    loads.some((load, age) => age > weeksFollowed / 2 && age < weeksFollowed && load > (loads[age - 1] ?? load));
  const chosen = photos.find(({ famous }) => famous) ?? photos.find(isRevived) ?? photos[0];
  if (!chosen) throw new Error("No volume of photos was created in the second year.");
  return chosen;
}

export const ordinaryPhotoLoads = (usualLoads.get("photo") ?? []).slice(0, weeksFollowed);

/** Runs `policy` on all volumes, and records where it puts `followed`. */
export function followVolume(volumes: readonly Volume[], followed: Volume, policy: PlacementPolicy): Placement {
  // A volume starts in hot storage while it is being filled.
  const tiers: Tier["id"][] = ["hot"];
  const recording: PlacementPolicy = {
    ...policy,
    place: (volume, age) => {
      const tier = policy.place(volume, age);
      if (volume === followed && age < weeksFollowed) tiers[age] = tier.id;
      return tier;
    },
  };
  evaluatePolicy(volumes, recording, warmUpWeeks, simulatedWeeks);
  return { tiers };
}

/** Returns a policy's cost, in per cent above the oracle's for the same volumes. */
export function regretOf(volumes: readonly Volume[], policy: PlacementPolicy): number {
  const cost = (of: PlacementPolicy): number => evaluatePolicy(volumes, of, warmUpWeeks, simulatedWeeks).cost;
  return 100 * (cost(policy) / cost(oraclePolicy) - 1);
}

export const limitOf = (tier: Tier["id"] | undefined): number =>
  [warm, cold].find(({ id }) => id === tier)?.limit ?? Infinity;

export const overloadedWeeks = (loads: readonly number[], { tiers }: Placement): number =>
  loads.filter((load, age) => load > limitOf(tiers[age])).length;
