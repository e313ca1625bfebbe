// Elephant's retention policies (Santry et al., “Deciding when to forget in the Elephant file system”, SOSP 1999).

export const retentionPolicies = {
  one: "Keep One: only the newest version",
  safe: "Keep Safe: every version for a limited time",
  landmarks: "Keep Landmarks: the important old versions too",
  all: "Keep All: every version",
} as const;

export type RetentionSettings = {
  readonly policy: keyof typeof retentionPolicies;
  /** The undo period (the paper's second-chance interval), in days. */
  readonly interval: number;
  /** Month-old versions that are this close together count as one. In minutes. */
  readonly window: number;
  /** Whether a version ages from its replacement rather than its creation. */
  readonly successor: boolean;
  /** Whether the last version of a burst is kept rather than the first. */
  readonly newest: boolean;
};

/** Times are in days. The current version is replaced at Infinity. */
export interface VersionLifetime {
  readonly made: number;
  readonly replaced: number;
}

export const minuteInDays = 1 / 1440;
export const paperRetention = { interval: 7, window: 1, successor: true, newest: true } as const;

/** Returns whether the policy retains a version. `versions` is oldest first, and `now` is in days. */
export function isRetained(
  versions: readonly VersionLifetime[],
  index: number,
  { policy, interval, window, successor, newest }: RetentionSettings,
  now: number,
): boolean {
  const { made, replaced } = versions[index] ?? { made: 0, replaced: 0 };
  if (replaced === Infinity || policy === "all") return true;
  if (policy === "one") return false;
  if (now - (successor ? replaced : made) < interval) return true;
  // The window within which versions count as one grows in proportion to their age.
  const neighbour = versions[newest ? index + 1 : index - 1];
  return (
    policy === "landmarks" &&
    (neighbour === undefined || Math.abs(neighbour.made - made) > (window * minuteInDays * (now - made)) / 30)
  );
}
